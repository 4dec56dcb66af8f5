import { useMemo } from 'react';
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { isSameNodeSet } from '../../../../teaching/explain/members/node-sets.js';
import type { VoterChange } from '../../../../teaching/explain/members/voter-change.js';
import { newestVoterSet } from '../../../../core/raft/configuration.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useApp, useWorldIgnoringTimers, useWords } from '../../../ui/app-context.js';
import { placeholderServersForDraft } from '../members/draft-plan.js';
import {
  toggleSelectedMember,
  useMemberSelection,
  type MemberSelection,
} from '../members/member-selection.js';
import { visibleMembershipChange, useMembershipChangeWords } from '../members/hooks.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { useVoterSetGroups } from '../members/voter-set-groups.js';
import { ClusterDiagram } from '../../../diagrams/stage/cluster-diagram.js';
import { membershipDecoration, capabilityDecoration } from './node-decoration.js';
import { shownReadIndexes } from './shown-read-indexes.js';
import { MajorityPairStage } from '../members/majority-pair-quiz.js';

/** The change of voters to draw. A single server's view shows none. */
function changeToDraw(state: AppState, choice: MemberSelection): VoterChange | null {
  if (state.viewpoint !== null) return null;
  if (choice === null) return visibleMembershipChange(state);
  if (choice.kind === 'guess') return choice.question.change;
  if (choice.kind === 'majorities') return null;
  const old = newestVoterSet(displayedConfiguration(state.moment.world));
  const { voters } = choice.wanted;
  return voters.length === 0 || isSameNodeSet(old, voters) ? null : [old, voters];
}

/** The cluster diagram with the decorations and the sets of voters that capabilities add. */
export function CapabilityStage() {
  const { raftarium } = useApp();
  const capabilityWords = useWords().capabilityLabels;
  const words = useMembershipChangeWords();
  const world = useWorldIgnoringTimers();
  const selection = useMemberSelection();
  const choice = selection?.isRunning ? null : selection;
  const change = useDeepEqualSlice((state) => changeToDraw(state, choice));
  const voterSets = useVoterSetGroups(change, choice);
  const pageWords = useWords();
  const readIndexes = useDeepEqualSlice(({ moment }) => shownReadIndexes(moment.world));
  const runSize = world.servers.length;
  const size = choice?.kind === 'draft' ? choice.size : runSize;
  const draftServers = useMemo(() => placeholderServersForDraft(runSize, size), [runSize, size]);
  if (choice?.kind === 'majorities') return <MajorityPairStage pair={choice} />;
  const scene = { world, members: displayedConfiguration(world), change, choice };
  return (
    <ClusterDiagram
      draftServers={draftServers}
      decorationOf={(server) => ({
        ...membershipDecoration(server, scene, words),
        ...(choice === null &&
          capabilityDecoration(world, server, capabilityWords, pageWords, readIndexes[server.id])),
      })}
      voterSets={voterSets}
      onNodePress={choice ? (id) => toggleSelectedMember(raftarium, id) : undefined}
    />
  );
}

import { useMemo } from 'react';
import {
  displayedConfiguration,
  isSameNodeSet,
  type VoterChange,
} from '../../../../teaching/explain/members/voter-change.js';
import { capabilityLabelWords } from '../../../../i18n/catalogs/capability-labels.js';
import { newestVoterSet } from '../../../../core/raft/configuration.js';
import type { AppState } from '../../../store/app-state.js';
import { useApp, useWorldIgnoringTimers, useCatalogWords } from '../../../ui/app-context.js';
import { placeholderServersForDraft } from '../../members/draft-plan.js';
import {
  toggleSelectedMember,
  useMemberSelection,
  type MemberSelection,
} from '../../members/member-selection.js';
import {
  visibleMembershipChange,
  useDeepEqualSlice,
  useMembershipChangeWords,
} from '../../members/hooks.js';
import { VoterSetHighlights } from '../../members/voter-set-highlights.js';
import { ClusterDiagram } from '../../../diagrams/stage/cluster-diagram.js';
import { membershipDecoration, capabilityDecoration } from './node-decoration.js';
import './capability-stage.css';

/** The change of voters to draw. A single server's view shows none. */
function changeToDraw(state: AppState, choice: MemberSelection): VoterChange | null {
  if (state.viewpoint !== null) return null;
  if (choice === null) return visibleMembershipChange(state);
  if (choice.kind === 'guess') return choice.question.change;
  const old = newestVoterSet(displayedConfiguration(state.moment.world));
  const { voters } = choice.wanted;
  return voters.length === 0 || isSameNodeSet(old, voters) ? null : [old, voters];
}

/** The cluster diagram with the decorations and the sets of voters that capabilities add. */
export function CapabilityStage() {
  const { raftarium } = useApp();
  const [capabilityWords, words] = [
    useCatalogWords(capabilityLabelWords),
    useMembershipChangeWords(),
  ];
  const world = useWorldIgnoringTimers();
  const selection = useMemberSelection();
  const choice = selection?.isRunning ? null : selection;
  const change = useDeepEqualSlice((state) => changeToDraw(state, choice));
  const runSize = world.servers.length;
  const size = choice?.kind === 'draft' ? choice.size : runSize;
  const draftServers = useMemo(() => placeholderServersForDraft(runSize, size), [runSize, size]);
  const scene = { world, members: displayedConfiguration(world), change, choice };
  return (
    <ClusterDiagram
      draftServers={draftServers}
      decorationOf={(server) => ({
        ...membershipDecoration(server, scene, words),
        ...(choice === null && capabilityDecoration(world, server, capabilityWords)),
      })}
      renderUnder={(geometry) => change && <VoterSetHighlights {...{ geometry, change, choice }} />}
      onNodePress={choice ? (id) => toggleSelectedMember(raftarium, id) : undefined}
    />
  );
}

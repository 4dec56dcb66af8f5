import { useCallback, type ReactNode } from 'react';
import {
  displayedConfiguration,
  membershipRoleOf,
  type VoterChange,
} from '../../../../teaching/explain/members/voter-change.js';
import { capabilityLabelWords } from '../../../../i18n/catalogs/capability-labels.js';
import { newestVoterSet } from '../../../../core/raft/configuration.js';
import type { Server } from '../../../../core/server/server.js';
import { rulesOf, findServer } from '../../../../core/simulation/world.js';
import type { AppState } from '../../../store/app-state.js';
import {
  useApp,
  useAppState,
  useWorldIgnoringTimers,
  useCatalogWords,
} from '../../../ui/app-context.js';
import {
  layOutMembership,
  type MembershipLayout,
  type ServerGrouping,
} from '../../members/membership-layout.js';
import {
  toggleSelectedMember,
  useMemberSelection,
  type MemberSelection,
} from '../../members/member-selection.js';
import { useNodeMoveAnimationRef } from '../../members/use-position-animation.js';
import { visibleMembershipChange, useDeepEqualSlice, useMemberWords } from '../../members/hooks.js';
import { MemberLabels, type MembershipScene } from '../../members/member-labels.js';
import { VoterSetOutlines } from '../../members/voter-set-outlines.js';
import { ClusterDiagram } from '../../../diagrams/stage/cluster-diagram.js';
import type { ClientSpaceByNode, NodePlacement } from '../../../diagrams/stage/geometry.js';
import type { layOutStage } from '../../../diagrams/stage/stage-layout.js';
import type { NodeDecoration } from '../../../diagrams/stage/node-disc.js';
import { membershipDecoration, capabilityDecoration } from './node-decoration.js';
import './capability-stage.css';

/** The membership change to show, and the servers outside the cluster. A single node's view shows neither. */
function groupServers(state: AppState, choice: MemberSelection): ServerGrouping {
  if (state.viewpoint !== null) return { change: null, outsiders: [], isCompact: false };
  const { world } = state.moment;
  const members = displayedConfiguration(world);
  const change: VoterChange | null =
    choice === null
      ? visibleMembershipChange(state)
      : choice.kind === 'guess'
        ? choice.question.change
        : [newestVoterSet(members), choice.wanted.voters];
  // A removed server stays on the ring as long as it can disturb the others.
  const isAside = ({ id, node }: Server) =>
    change === null
      ? membershipRoleOf(members, id) === 'outsider' && !node.electionTimer && !node.leadership
      : !change.flat().includes(id);
  return {
    change,
    outsiders: world.servers.filter(isAside).map(({ id }) => id),
    isCompact: choice !== null,
  };
}

/** The cluster diagram with the decorations and membership layout that capabilities add. */
export function CapabilityStage() {
  const { raftarium } = useApp();
  const [capabilityWords, words] = [useCatalogWords(capabilityLabelWords), useMemberWords()];
  const world = useWorldIgnoringTimers();
  const showsWholeCluster = useAppState(({ viewpoint }) => viewpoint === null);
  const currentChoice = useMemberSelection();
  const choice = currentChoice?.isRunning ? null : currentChoice;
  const grouping = useDeepEqualSlice((state) => groupServers(state, choice));
  const { change } = grouping;
  const arranged = useCallback(
    (...args: Parameters<typeof layOutStage>) => layOutMembership(...args, grouping),
    [grouping],
  );
  const scene: MembershipScene = {
    members: displayedConfiguration(world),
    change,
    choice,
    hasFixedVoters: rulesOf(world).changesVoters() === null,
  };
  const onPress = (id: string) => toggleSelectedMember(raftarium, id);

  function decorationOf(
    server: Server,
    spot: NodePlacement,
    geometry: MembershipLayout,
  ): NodeDecoration {
    const placed = { world, server, spot, geometry };
    return {
      ...membershipDecoration(placed, scene, words),
      ...capabilityDecoration(placed, capabilityWords),
    };
  }
  const drawUnder = (layout: MembershipLayout) =>
    change && <VoterSetOutlines {...{ layout, change, choice }} />;
  const drawOver = (layout: MembershipLayout, asked: ClientSpaceByNode) =>
    showsWholeCluster && (
      <LabelOverlay layout={layout} choice={choice}>
        {layout.spots.map((spot) => {
          const server = findServer(world, spot.id);
          return (
            server && (
              <MemberLabels key={spot.id} {...{ server, spot, layout, scene, asked, onPress }} />
            )
          );
        })}
      </LabelOverlay>
    );
  return (
    <ClusterDiagram
      arrange={arranged}
      {...{ decorationOf, renderUnder: drawUnder, renderOver: drawOver }}
      onNodePress={choice ? onPress : undefined}
    />
  );
}

function LabelOverlay({
  layout,
  choice,
  children,
}: {
  readonly layout: MembershipLayout;
  readonly choice: MemberSelection;
  readonly children: ReactNode;
}) {
  return (
    <div
      className={`member-labels ${choice ? `choosing ${choice.kind}` : ''}`}
      ref={useNodeMoveAnimationRef(layout)}
      aria-hidden="true"
    >
      {children}
    </div>
  );
}

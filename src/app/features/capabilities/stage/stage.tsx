import { useCallback, type ReactNode } from 'react';
import { membersIn, partIn, type Change } from '../../../../teaching/explain/members/change.js';
import { operationWords } from '../../../../i18n/catalogs/operations.js';
import { newVoters } from '../../../../core/raft/configuration.js';
import type { Server } from '../../../../core/server/server.js';
import { rulesOf, serverOf } from '../../../../core/simulation/world.js';
import type { State } from '../../../store/state.js';
import { useApp, useSlice, useStill, useWordsOf } from '../../../ui/app-context.js';
import { arrange, type Arranged, type Grouping } from '../../members/arrange.js';
import { press, useChoice, type Choice } from '../../members/choice.js';
import { useGlide } from '../../members/glide.js';
import { changeIn, useData, useMemberWords } from '../../members/hooks.js';
import { Labels, type Scene } from '../../members/labels.js';
import { Sets } from '../../members/sets.js';
import { Cluster } from '../../../diagrams/stage/cluster.js';
import type { Asked, Spot } from '../../../diagrams/stage/geometry.js';
import type { layOut } from '../../../diagrams/stage/lay-out.js';
import type { Guise } from '../../../diagrams/stage/node.js';
import { guiseAsMember, guiseAtWork } from './node-decoration.js';
import './stage.css';

/** The membership change to show, and the servers outside the cluster. A single node's view shows neither. */
function groupingOf(state: State, choice: Choice): Grouping {
  if (state.lens !== null) return { change: null, aside: [], isBare: false };
  const { world } = state.moment;
  const members = membersIn(world);
  const change: Change | null =
    choice === null
      ? changeIn(state)
      : choice.kind === 'guess'
        ? choice.question.change
        : [newVoters(members), choice.wanted.voters];
  // A removed server stays on the ring as long as it can disturb the others.
  const isAside = ({ id, node }: Server) =>
    change === null
      ? partIn(members, id) === 'outsider' && !node.electionTimer && !node.leadership
      : !change.flat().includes(id);
  return {
    change,
    aside: world.servers.filter(isAside).map(({ id }) => id),
    isBare: choice !== null,
  };
}

/** The cluster diagram with the decorations and membership layout that capabilities add. */
export function StageBeyond() {
  const { raftarium } = useApp();
  const [operations, words] = [useWordsOf(operationWords), useMemberWords()];
  const world = useStill();
  const isWhole = useSlice(({ lens }) => lens === null);
  const chosen = useChoice();
  const choice = chosen?.isRunning ? null : chosen;
  const grouping = useData((state) => groupingOf(state, choice));
  const { change } = grouping;
  const arranged = useCallback(
    (...room: Parameters<typeof layOut>) => arrange(...room, grouping),
    [grouping],
  );
  const scene: Scene = {
    members: membersIn(world),
    change,
    choice,
    hasFixedVoters: rulesOf(world).changesVoters() === null,
  };
  const onPress = (id: string) => press(raftarium, id);

  function guiseOf(server: Server, spot: Spot, geometry: Arranged): Guise {
    const seated = { world, server, spot, geometry };
    return { ...guiseAsMember(seated, scene, words), ...guiseAtWork(seated, operations) };
  }
  const under = (layout: Arranged) => change && <Sets {...{ layout, change, choice }} />;
  const over = (layout: Arranged, asked: Asked) =>
    isWhole && (
      <Overlay layout={layout} choice={choice}>
        {layout.spots.map((spot) => {
          const server = serverOf(world, spot.id);
          return (
            server && <Labels key={spot.id} {...{ server, spot, layout, scene, asked, onPress }} />
          );
        })}
      </Overlay>
    );
  return (
    <Cluster
      arrange={arranged}
      {...{ guiseOf, under, over }}
      onPress={choice ? onPress : undefined}
    />
  );
}

function Overlay({
  layout,
  choice,
  children,
}: {
  readonly layout: Arranged;
  readonly choice: Choice;
  readonly children: ReactNode;
}) {
  return (
    <div
      className={`member-labels ${choice ? `choosing ${choice.kind}` : ''}`}
      ref={useGlide(layout)}
      aria-hidden="true"
    >
      {children}
    </div>
  );
}

import type { Moment } from '../../../core/history/moment.js';
import { configurationOf, lastLogTerm, type NodeId } from '../../../core/raft/node.js';
import { hasQuorum, tallyVoterSet } from '../../../core/raft/quorum.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { findLeader, findServer, type World } from '../../../core/simulation/world.js';
import { withoutNodes, type NodeIds } from './node-sets.js';
import type { VoterChange } from './voter-change.js';
import { indexAwaitingCommit } from './quorum-progress.js';

/** "Which servers are enough to commit this entry?", about a leader that needs two majorities. */
export interface QuorumQuiz {
  readonly leader: NodeId;
  readonly term: number;
  readonly index: number;
  readonly change: VoterChange;
}

/** Returns a quiz if a leader with a joint configuration has an uncommitted entry from its term, and otherwise null. */
export function findQuorumQuiz(world: World): QuorumQuiz | null {
  const leader = findLeader(world);
  if (leader?.status !== 'up') return null;
  const { id, commitIndex, currentTerm: term } = leader.node;
  const [old = [], next] = configurationOf(leader.node).voters;
  if (next === undefined) return null;
  const index = indexAwaitingCommit(leader.node);
  if (index === null || index <= commitIndex) return null;
  return { leader: id, term, index, change: [old, next] };
}

export const allVotersOfChange = (change: VoterChange): NodeIds =>
  [...new Set(change.flat())].toSorted();

function combinations(ids: NodeIds, size: number): readonly NodeIds[] {
  if (size <= 0) return [[]];
  return ids.flatMap((id, i) =>
    combinations(ids.slice(i + 1), size - 1).map((rest) => [id, ...rest]),
  );
}

const MAX_EXAMPLES = 6;

/**
 * Returns example answers: groups that include the leader and are a bare majority of all voters combined. If possible,
 * it mixes groups that satisfy both majorities with groups that do not.
 */
export function quizExampleGroups({ leader, change }: QuorumQuiz): readonly NodeIds[] {
  const all = allVotersOfChange(change);
  const groups = combinations(withoutNodes(all, [leader]), tallyVoterSet(all, []).needed - 1).map(
    (ids) => [leader, ...ids],
  );
  const sufficient = groups.filter((ids) => hasQuorum(change, ids));
  const insufficient = groups.filter((ids) => !sufficient.includes(ids));
  const half = MAX_EXAMPLES / 2;
  const shown = [
    ...new Set([...insufficient.slice(0, half), ...sufficient, ...insufficient]),
  ].slice(0, MAX_EXAMPLES);
  return groups.filter((ids) => shown.includes(ids));
}

/**
 * Returns the number of the event in which the leader appended the quiz's entry: either the configuration, or the no-op
 * after its election. No follower has the entry at that point.
 */
export function quizStartEvent({ leader }: QuorumQuiz, { feed, world }: Moment): number {
  for (let i = feed.length; i > 0; i--) {
    const { fact, event } = feed.at(i);
    if ((fact.kind === 'configured' || fact.kind === 'became-leader') && fact.node === leader)
      return event;
  }
  return world.events;
}

/** The commands that let the leader reach exactly the selected servers. */
export function commandsToTryQuizAnswer(
  selected: NodeIds,
  world: World,
): readonly SimulationCommand[] {
  const restarts = selected.flatMap((node): readonly SimulationCommand[] => {
    const status = findServer(world, node)?.status;
    return status === 'up' ? [] : [{ do: status === 'paused' ? 'thaw' : 'restart', node }];
  });
  // Redeliver lost requests between the selected servers, because the leader would take two heartbeats to resend them.
  const redeliveries = world.exchanges
    .filter(
      ({ phase, lost, from, to }) =>
        phase === 'request' && lost && withoutNodes([from, to], selected).length === 0,
    )
    .map(({ id }): SimulationCommand => ({ do: 'deliver', exchange: id }));
  const isEveryone = selected.length === world.servers.length;
  return [
    isEveryone ? { do: 'heal-all' } : { do: 'partition', groups: [selected] },
    ...restarts,
    ...redeliveries,
  ];
}

/**
 * Returns the result of trying an answer. `stuck`: all selected servers have the entry, but it is uncommitted.
 * `helped`: it was committed, but other servers received it too.
 */
export function quizOutcome(
  { leader, term, index, change }: QuorumQuiz,
  selected: NodeIds,
  world: World,
): 'committed' | 'helped' | 'stuck' | 'open' | 'deposed' {
  const node = findServer(world, leader)?.node;
  if (node?.currentTerm !== term) return 'deposed';
  if (node.commitIndex >= index) {
    const others = withoutNodes(allVotersOfChange(change), selected).flatMap(
      (id) => findServer(world, id) ?? [],
    );
    const isHelped = others.some(
      ({ node: { log } }) => log.length >= index && lastLogTerm(log) === term,
    );
    return isHelped ? 'helped' : 'committed';
  }
  const matches = node.leadership?.matchIndex;
  if (matches === undefined) return 'deposed';
  const isReplicated =
    node.log.has(index) &&
    withoutNodes(selected, [leader]).every((id) => (matches[id] ?? 0) >= index);
  return isReplicated ? 'stuck' : 'open';
}

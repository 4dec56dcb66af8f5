import type { Moment } from '../../../core/history/moment.js';
import { configurationOf, lastLogTerm, type NodeId } from '../../../core/raft/node.js';
import { hasQuorum, tallyIn } from '../../../core/raft/quorum.js';
import type { Command } from '../../../core/simulation/command.js';
import { leaderOf, serverOf, type World } from '../../../core/simulation/world.js';
import { without, type Change, type Ids } from './change.js';
import { awaitedIndex } from './counting.js';

/** "Which servers are enough to commit this entry?", about a leader that needs two majorities. */
export interface Question {
  readonly leader: NodeId;
  readonly term: number;
  readonly index: number;
  readonly change: Change;
}

/** Null unless a leader with a joint configuration waits for an entry of its term. */
export function questionIn(world: World): Question | null {
  const leader = leaderOf(world);
  if (leader?.status !== 'up') return null;
  const { id, log, commitIndex, currentTerm: term } = leader.node;
  const [old = [], next] = configurationOf(leader.node).voters;
  if (next === undefined) return null;
  const index = awaitedIndex(leader.node);
  if (index <= commitIndex || !log.has(index) || log.at(index).term !== term) return null;
  return { leader: id, term, index, change: [old, next] };
}

export const everyoneIn = (change: Change): Ids => [...new Set(change.flat())].toSorted();

function groupsOf(ids: Ids, size: number): readonly Ids[] {
  if (size <= 0) return [[]];
  return ids.flatMap((id, i) => groupsOf(ids.slice(i + 1), size - 1).map((rest) => [id, ...rest]));
}

const MOST_EXAMPLES = 6;

/** Groups with the leader that would just be a majority if both sets were one. If possible, some are enough and some not. */
export function examplesFor({ leader, change }: Question): readonly Ids[] {
  const all = everyoneIn(change);
  const groups = groupsOf(without(all, [leader]), tallyIn(all, []).needed - 1).map((ids) => [
    leader,
    ...ids,
  ]);
  const enough = groups.filter((ids) => hasQuorum(change, ids));
  const few = groups.filter((ids) => !enough.includes(ids));
  const half = MOST_EXAMPLES / 2;
  const shown = [...new Set([...few.slice(0, half), ...enough, ...few])].slice(0, MOST_EXAMPLES);
  return groups.filter((ids) => shown.includes(ids));
}

/** The event after which only the leader had the entry: it appended the configuration, or its no-op when it won. */
export function startOf({ leader }: Question, { feed, world }: Moment): number {
  for (let i = feed.length; i > 0; i--) {
    const { fact, event } = feed.at(i);
    if ((fact.kind === 'configured' || fact.kind === 'became-leader') && fact.node === leader)
      return event;
  }
  return world.events;
}

/** The commands that let the leader reach exactly the selected servers. */
export function trialOf(chosen: Ids, world: World): readonly Command[] {
  const revived = chosen.flatMap((node): readonly Command[] => {
    const status = serverOf(world, node)?.status;
    return status === 'up' ? [] : [{ do: status === 'paused' ? 'thaw' : 'restart', node }];
  });
  // The leader would only send a lost entry again after two heartbeats.
  const rescued = world.exchanges
    .filter(
      ({ phase, lost, from, to }) =>
        phase === 'request' && lost && without([from, to], chosen).length === 0,
    )
    .map(({ id }): Command => ({ do: 'deliver', exchange: id }));
  const isEveryone = chosen.length === world.servers.length;
  return [
    isEveryone ? { do: 'heal-all' } : { do: 'partition', groups: [chosen] },
    ...revived,
    ...rescued,
  ];
}

/**
 * `stuck` means that all selected servers have the entry and it is still uncommitted; `helped`, that other servers got
 * it too.
 */
export function outcomeOf(
  { leader, term, index, change }: Question,
  chosen: Ids,
  world: World,
): 'committed' | 'helped' | 'stuck' | 'open' | 'deposed' {
  const node = serverOf(world, leader)?.node;
  if (node?.currentTerm !== term) return 'deposed';
  if (node.commitIndex >= index) {
    const others = without(everyoneIn(change), chosen).flatMap((id) => serverOf(world, id) ?? []);
    const isHelped = others.some(
      ({ node: { log } }) => log.length >= index && lastLogTerm(log) === term,
    );
    return isHelped ? 'helped' : 'committed';
  }
  const matches = node.leadership?.matchIndex;
  if (matches === undefined) return 'deposed';
  const isThere =
    node.log.has(index) && without(chosen, [leader]).every((id) => (matches[id] ?? 0) >= index);
  return isThere ? 'stuck' : 'open';
}

/* Says what an action in a lesson's goal led to, and why. The run's headlines would need the words of later lessons. */
import type { NodeId } from '../../core/raft/node.js';
import { nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import { findLeader, rulesOf } from '../../core/simulation/world.js';
import {
  listElectionNews,
  listWaitingCandidates,
  type ElectionNews,
} from './goal-election-news.js';
import { listLogNews, type LogNews } from './goal-log-news.js';
import { endOfTurn, type GoalTurn } from '../scenarios/goal-turn.js';

/** How many servers could form a majority. `count` of them are connected to `leader`, or are running if it is null. */
interface ClusterNews {
  readonly kind: 'cluster';
  readonly leader: NodeId | null;
  readonly count: number;
  readonly needed: number;
  readonly total: number;
}

export type TurnNews = ElectionNews | LogNews | ClusterNews;

/**
 * The kinds that can be left out to keep the text short, the least important first, with the number of items above which they
 * go. The reason for a refusal or a stuck write always stays.
 */
const OPTIONAL_KINDS: readonly (readonly [kind: TurnNews['kind'], maxItems: number])[] = [
  ['steppedDown', 2],
  ['applied', 2],
  ['copied', 2],
  ['unawareLeader', 2],
  ['campaigns', 2],
  ['copiedOlder', 3],
  ['deleted', 3],
];

/** Lists the results of a turn, and what stands in the way of an election or a write. The list is never empty. */
export function listTurnNews(turn: GoalTurn): readonly TurnNews[] {
  const [start, end] = [turn.moments[0], endOfTurn(turn)];
  const news = OPTIONAL_KINDS.reduce<readonly TurnNews[]>(
    (kept, [optional, maxItems]) =>
      kept.length > maxItems ? kept.filter(({ kind }) => kind !== optional) : kept,
    [...listElectionNews(start, end), ...listLogNews(start, end)],
  );
  if (news.length > 0) return news;
  const { world } = end;
  const leader = findLeader(world)?.id ?? null;
  const waiting = listWaitingCandidates(end);
  if (waiting.length > 0) return waiting;
  const running = world.servers.filter(({ status }) => status === 'up');
  const count = (leader === null ? running : nodesConnectedTo(world, leader)).length;
  const total = world.servers.length;
  return [{ kind: 'cluster', leader, count, total, needed: rulesOf(world).majority(total) }];
}

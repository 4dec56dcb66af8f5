/* Finds how a candidate came to its term, for stops that show only the end of an election. */
import type { Moment } from '../../core/history/moment.js';
import { roleOf, type NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { recentFacts } from '../explain/recent-facts.js';

/** A server started one election for each term after `from`, up to `to`, and won none before the last. */
export interface TimeoutsNote {
  readonly kind: 'timeouts';
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

/** Returns the consecutive timeouts that took a server to a term. Returns null if it got there in another way. */
function findTimeouts(moment: Moment, node: NodeId, term: number): TimeoutsNote | null {
  let first: FactOfKind<'election-started'> | null = null;
  for (const { fact } of recentFacts(moment)) {
    if (!('node' in fact) || fact.node !== node) continue;
    if (first !== null && (fact.kind === 'became-leader' || fact.kind === 'leader-recognised'))
      break;
    if (fact.kind !== 'election-started') continue;
    const isPrevious: boolean =
      fact.term === (first?.before ?? term) && fact.term === fact.before + 1;
    if (!isPrevious || fact.rule === 'transfer') break;
    first = fact;
  }
  return first && { kind: 'timeouts', node, from: first.before, to: term };
}

/** Lists the running candidates that have timed out several times in a row. */
export const listRepeatedTimeouts = (moment: Moment): readonly TimeoutsNote[] =>
  moment.world.servers
    .filter(({ status, node }) => status === 'up' && roleOf(node) === 'candidate')
    .flatMap(({ id, node }) => findTimeouts(moment, id, node.currentTerm) ?? [])
    .filter(({ from, to }) => to - from > 1);

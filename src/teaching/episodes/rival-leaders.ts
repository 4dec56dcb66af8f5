import { isFaultOrRepair } from '../../core/history/fault-facts.js';
import { majorityOutlookOf } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { findAllLeaders } from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { findLastFact, isAction } from '../explain/recent-facts.js';

/**
 * If several servers act as leader, returns the one that can get a majority for a new write, if any.
 * Returns null if that is not certain, because the servers are real or do not follow Raft.
 */
export function findRivalLeaders(moment: Moment): { readonly able: NodeId | null } | null {
  const { world } = moment;
  const leaders = findAllLeaders(world);
  if (leaders.length < 2 || moment.isObserved || !followsCorrectRules(moment)) return null;
  const able = leaders.filter(
    ({ id, node }) => majorityOutlookOf(world, id, { index: node.log.length + 1 }) === 'possible',
  );
  return able.length > 1 ? null : { able: able[0]?.id ?? null };
}

/** True from a win until the next action, and after a fault that leaves no leader `able` to commit. */
export function areRivalsNews(moment: Moment, able: NodeId | null): boolean {
  const last = findLastFact(
    moment,
    (fact, timed) => fact.kind === 'became-leader' || isAction(timed),
  )?.fact;
  if (last === undefined) return false;
  return last.kind === 'became-leader' || (able === null && isFaultOrRepair(last));
}

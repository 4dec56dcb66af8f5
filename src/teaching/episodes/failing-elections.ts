import { isFaultOrRepair } from '../../core/history/fault-facts.js';
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import type { World } from '../../core/simulation/world.js';
import { outcomesSince, type RunRecord } from '../../core/history/record/run-record.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { findCurrentSplit } from '../explain/current-split.js';
import { findSettingCausingElections } from './election-cause.js';
import { isViableElectionStart } from './latest-action.js';
import { isChallenge } from './leader-cycle.js';
import { findActiveDeviatingBug } from './recent-deviation.js';

/** A series of elections without a winner. `nodes` are the servers that start them. */
export interface FailingElections {
  readonly kind: 'failing-elections';
  readonly nodes: readonly NodeId[];
  /** One of them that spreads its term, but gets too few replies. */
  readonly unanswered: NodeId | null;
}

/** After this many failed attempts by one server, the page stops asking who wins. */
const MAX_FAILURES = 2;

/**
 * Returns the series that is under way. If a setting, a link or a bug explains the failures, the series is named when a
 * server begins its third attempt. Otherwise it is bad luck: that takes one more attempt, and each split vote is still told.
 */
export function findFailingElections(moment: Moment): FailingElections | null {
  const { world, record } = moment;
  const attempts = itemsSince(record.elections, findSeriesStart(record)).flatMap(({ fact }) =>
    startsAttempt(world, fact) ? fact.node : [],
  );
  const nodes = [...new Set(attempts)].toSorted();
  const failures = Math.max(
    0,
    ...nodes.map((id) => attempts.filter((one) => one === id).length - 1),
  );
  if (failures < MAX_FAILURES) return null;
  const unanswered = nodes.find((id) => !isConnectedToMajority(world, id)) ?? null;
  const hasCause =
    unanswered !== null ||
    findSettingCausingElections(moment) !== null ||
    findActiveDeviatingBug(moment) !== null;
  if (!hasCause && (failures === MAX_FAILURES || findCurrentSplit(moment) !== null)) return null;
  return { kind: 'failing-elections', nodes, unanswered };
}

/** Returns the event of the latest win, fault or repair, after which the count of attempts restarts. */
function findSeriesStart(record: RunRecord): number {
  const fault = itemsSince(record.actions, 0).find(
    ({ fact }) =>
      ['transfer-given-up', 'cluster-begun'].includes(fact.kind) || isFaultOrRepair(fact),
  );
  const since = fault?.event ?? 0;
  return outcomesSince(record, since).find(({ kind }) => kind === 'won-election')?.event ?? since;
}

/** An election after a pre-vote belongs to the same attempt. */
const startsAttempt = (world: World, fact: Fact): boolean =>
  (isChallenge(world, fact) && fact.rule !== 'pre-vote') || isViableElectionStart(world, fact);

import { isFaultOrRepair } from '../../core/history/fault-facts.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findCurrentSplit } from '../explain/current-split.js';
import { findLastFact, isAction, recentFacts } from '../explain/recent-facts.js';
import { findSettingCausingElections } from './election-cause.js';
import { electionFactsAfter } from './election-forecast.js';
import { isViableElectionStart } from './latest-action.js';
import { findActiveDeviatingBug } from './recent-deviation.js';
import { isChallenge } from './timeout-cause.js';

/** A series of elections without a winner. `nodes` are the servers that start them. */
export interface FailingElections {
  readonly kind: 'failing-elections';
  readonly nodes: readonly NodeId[];
  /** True if one of them spreads its term, but gets too few replies. */
  readonly hasUnansweredCandidate: boolean;
}

/** After this many attempts by one server, the page stops asking who wins. */
const MAX_ATTEMPTS = 3;

const isWin = ({ fact }: TimedFact): boolean => fact.kind === 'became-leader';

/**
 * Returns the series that is under way. If a setting, a link or a bug explains the failures, the series is named as soon as a server tries
 * again and is bound to keep failing. Otherwise it is bad luck, and each split vote is still told.
 */
export function findFailingElections(moment: Moment): FailingElections | null {
  const start = findLastFact(
    moment,
    (fact, timed) => isWin(timed) || fact.kind === 'transfer-given-up' || isFaultOrRepair(fact),
  );
  const past = candidatesIn(moment, [...recentFacts(moment, start?.event)]);
  if (countMostAttempts(past) < 2) return null;
  const hasUnansweredCandidate = past.some((id) => !isConnectedToMajority(moment.world, id));
  const hasCause =
    hasUnansweredCandidate ||
    findSettingCausingElections(moment) !== null ||
    findActiveDeviatingBug(moment) !== null;
  const attempts = hasCause
    ? [...past, ...candidatesIn(moment, comingFactsUntilWin(moment))]
    : past;
  if (countMostAttempts(attempts) <= MAX_ATTEMPTS) return null;
  if (!hasCause && findCurrentSplit(moment) !== null) return null;
  return {
    kind: 'failing-elections',
    nodes: [...new Set(attempts)].toSorted(),
    hasUnansweredCandidate,
  };
}

function comingFactsUntilWin(moment: Moment): readonly TimedFact[] {
  const last = findLastFact(moment, (_, timed) => isWin(timed) || isAction(timed));
  const start = last ?? [...recentFacts(moment)].at(-1)!;
  const coming = electionFactsAfter(moment, start).filter(
    ({ event }) => event > moment.world.events,
  );
  const win = coming.findIndex(isWin);
  return win < 0 ? coming : coming.slice(0, win);
}

const candidatesIn = ({ world }: Moment, facts: readonly TimedFact[]): readonly NodeId[] =>
  facts.flatMap(({ fact }) =>
    isViableElectionStart(world, fact) || isChallenge(world, fact) ? fact.node : [],
  );

const countMostAttempts = (candidates: readonly NodeId[]): number =>
  Math.max(
    0,
    ...[...new Set(candidates)].map((id) => candidates.filter((one) => one === id).length),
  );

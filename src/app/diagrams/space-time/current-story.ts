import { factTrait } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import type { TimedFact } from '../../../core/history/timed-fact.js';
import { startsElection } from '../../../core/history/news.js';
import { keyReadBy } from '../../../core/history/read-results.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { TimeWindow } from '../../store/state/app-state.js';

/** A story with more facts than this does not fit into the picture anyway. */
const MAX_FACTS_SEARCHED = 300;

/** Returns the position at which the latest election, write or repair began, or null if none is near. */
export function currentStoryStart(
  feed: Moment['feed'],
  axis: RunAxis,
  position: number,
): number | null {
  const positionOf = ({ at, event }: TimedFact): number => axis.positionOf(at, event);
  const reached = binarySearch(0, feed.length, (i) => positionOf(feed.at(i + 1)) > position);
  const starts = feed.slice(Math.max(1, reached - MAX_FACTS_SEARCHED), reached).filter(startsStory);
  const latest = starts.at(-1);
  if (latest === undefined) return null;
  // The rivals in a term, and their pre-votes, belong to one election.
  const term = startsElection(latest.fact) ? latest.fact.term : null;
  const other = starts.findLastIndex(({ fact }) => !startsElection(fact) || fact.term !== term);
  return positionOf(starts[other + 1] ?? latest);
}

const NEARBY_ELECTIONS = 40;

/** By this multiple of the longest latency, most votes have reached their candidate. */
const VOTING_LATENCIES = 1.6;

/**
 * Returns the ranges of positions in which the elections near a position collect their votes. Elections that the user
 * runs by hand are left out, because each of their events has its own room.
 */
export function electionsAround(
  { elections }: Moment['record'],
  axis: RunAxis,
  position: number,
  latencyMs: number,
): readonly TimeWindow[] {
  const reached = binarySearch(
    0,
    elections.length,
    (i) => axis.positionOf(elections.at(i + 1).at) > position,
  );
  return elections
    .slice(Math.max(1, reached - NEARBY_ELECTIONS), reached + NEARBY_ELECTIONS)
    .filter(({ event }) => !axis.hasSlot(event + 1))
    .map(({ at, event }) => axis.positionOf(at, event))
    .map((from) => [from, from + VOTING_LATENCIES * latencyMs]);
}

/** A repair begins when a server or a link comes back. A read belongs to the story of the write before it. */
function startsStory({ fact, isAutomatic }: TimedFact): boolean {
  if (fact.kind === 'client-asked') return !isAutomatic && keyReadBy(fact.command) === null;
  const kind = factTrait(fact, 'story');
  return startsElection(fact) || kind === 'restart' || kind === 'resume' || kind === 'heal';
}

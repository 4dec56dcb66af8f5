import type { Moment } from '../../../../core/history/moment.js';
import type { TimedFact } from '../../../../core/history/timed-fact.js';

/** Counts since the run began, so that an embedding page need not count events itself. */
export interface RunEventCounts {
  readonly elections: number;
  /** Elections that were won. */
  readonly wins: number;
  /** The highest term so far. */
  readonly term: number;
  /** The number of committed entries. */
  readonly commits: number;
}

const ZERO_TOTALS: RunEventCounts = { elections: 0, wins: 0, term: 0, commits: 0 };

/**
 * Returns a function that computes the run's totals up to a moment. If the moment continues the history of the previous
 * call, only the new facts are counted.
 */
export function createRunEventCounter(): (moment: Moment) => RunEventCounts {
  let factsCounted = 0;
  let lastCounted: TimedFact | undefined;
  let totals = ZERO_TOTALS;
  return ({ feed, world }) => {
    const continuesLastCount =
      factsCounted === 0 || (feed.length >= factsCounted && feed.at(factsCounted) === lastCounted);
    if (!continuesLastCount) [factsCounted, totals] = [0, ZERO_TOTALS];
    while (factsCounted < feed.length) totals = withFact(totals, feed.at(++factsCounted).fact);
    lastCounted = feed.last();
    const nodes = world.servers.map(({ node }) => node);
    return {
      ...totals,
      term: Math.max(totals.term, ...nodes.map(({ currentTerm }) => currentTerm)),
      commits: Math.max(totals.commits, ...nodes.map(({ commitIndex }) => commitIndex)),
    };
  };
}

function withFact(totals: RunEventCounts, fact: TimedFact['fact']): RunEventCounts {
  switch (fact.kind) {
    case 'election-started':
      return { ...totals, elections: totals.elections + 1, term: Math.max(totals.term, fact.term) };
    case 'became-leader':
      return { ...totals, wins: totals.wins + 1 };
    case 'committed':
      return { ...totals, commits: Math.max(totals.commits, fact.to) };
    case 'cluster-begun':
      return ZERO_TOTALS;
    default:
      return totals;
  }
}

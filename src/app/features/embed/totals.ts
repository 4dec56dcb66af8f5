import type { Moment, Told } from '../../../core/history/moment.js';

/** Counts since the run began, so that an embedding page need not count events itself. */
export interface Totals {
  readonly elections: number;
  /** Elections that were won. */
  readonly wins: number;
  /** The highest term so far. */
  readonly term: number;
  /** The number of committed entries. */
  readonly commits: number;
}

const NONE: Totals = { elections: 0, wins: 0, term: 0, commits: 0 };

/**
 * Returns a function that counts up to a moment. It continues its last count if the moment extends the previous one.
 */
export function counting(): (moment: Moment) => Totals {
  let length = 0;
  let last: Told | undefined;
  let totals = NONE;
  return ({ feed, world }) => {
    const goesOn = length === 0 || (feed.length >= length && feed.at(length) === last);
    if (!goesOn) [length, totals] = [0, NONE];
    while (length < feed.length) totals = withFact(totals, feed.at(++length).fact);
    last = feed.last();
    const nodes = world.servers.map(({ node }) => node);
    return {
      ...totals,
      term: Math.max(totals.term, ...nodes.map(({ currentTerm }) => currentTerm)),
      commits: Math.max(totals.commits, ...nodes.map(({ commitIndex }) => commitIndex)),
    };
  };
}

function withFact(totals: Totals, fact: Told['fact']): Totals {
  switch (fact.kind) {
    case 'election-started':
      return { ...totals, elections: totals.elections + 1, term: Math.max(totals.term, fact.term) };
    case 'became-leader':
      return { ...totals, wins: totals.wins + 1 };
    case 'committed':
      return { ...totals, commits: Math.max(totals.commits, fact.to) };
    case 'cluster-begun':
      return NONE;
    default:
      return totals;
  }
}

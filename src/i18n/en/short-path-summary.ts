import type { ShortPathLessonName } from '../../teaching/scenarios/short-path.js';

/** What one lesson of the short path has taught. */
interface SummaryPoint {
  readonly topic: string;
  readonly text: string;
}

const points: Readonly<Record<ShortPathLessonName, SummaryPoint>> = {
  majority: {
    topic: 'A majority',
    text: 'A write is confirmed once more than half of all servers have it. Three servers can therefore carry on while one is down.',
  },
  leader: {
    topic: 'An election',
    text: 'A follower that hears no heartbeats starts a new term and asks for votes. Each server has one vote per term, so a term has at most one leader.',
  },
  write: {
    topic: 'A write',
    text: 'The leader adds an entry to its log. Once it has copied the entry to a majority, in the same term, the entry is committed, and the leader replies.',
  },
  'leader-dies': {
    topic: 'A crash',
    text: 'A server refuses to vote for a candidate whose log is behind its own. So every new leader has all the committed entries.',
  },
  'two-leaders': {
    topic: 'A leader that is cut off',
    text: 'A leader without a majority cannot commit new entries. It steps down when it hears of a higher term.',
  },
  'five-logs': {
    topic: 'A repair',
    text: 'The leader goes back until a follower’s log matches its own, and replaces the entries after that point. Committed entries are never replaced.',
  },
};

/** The last screen of the short path. */
export const enShortPathSummary = {
  title: 'You now know the core of Raft.',
  points,
  leftOut:
    'The full course adds what a server must keep on disk, why entries from older terms need care, and the names in the Raft paper. The test asks about those, too.',
  course: 'See the full course',
  freePlay: 'Play with a cluster',
  test: 'Take the test',
};

export type ShortPathSummaryWords = typeof enShortPathSummary;

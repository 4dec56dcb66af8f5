import type {
  ReplyProgress,
  RequestProgress,
} from '../../teaching/replication/followed-message.js';

/** A number, or a question mark if a recording does not have it. */
type Shown = number | '?';

type Sentences<Progress extends string> = Readonly<Record<Progress, (server: string) => string>>;

const range = (from: Shown, to: Shown): string =>
  from === to ? `entry ${to}` : `entries ${from}–${to}`;

export const enReplication = {
  termsAlone: 'Terms only',
  strip: 'The message under discussion',
  attempt: (attempt: number) => `attempt ${attempt}`,
  forwarded: 'Client request',
  term: (term: Shown) => `term ${term}`,
  check: 'check',
  lastEntry: 'last entry',
  carries: (from: Shown, to: Shown) => `${range(from, to)} to store`,
  range,
  checkedTerm: (term: number) => `term ${term}?`,
  noEntries: 'no entries',
  /** Follows `noEntries`, and says why prevLogIndex is not just before nextIndex. */
  nextInSnapshot: (nextIndex: number) => `: the next one, ${nextIndex}, is in the snapshot`,
  snapshot: (to: Shown) => `snapshot of ${range(1, to)}`,
  /** These replace the paper's names in a lesson that has not taught them. */
  plain: {
    request: 'Request',
    index: 'index',
    term: 'term',
    nextIndex: 'next',
    matchIndex: 'match',
  },
  accepts: 'accepts',
  rejects: 'rejects',
  /** For a decision after which the receiver's log has changed. */
  past: {
    accepted: 'accepted',
    rejected: 'rejected',
    votedYes: 'voted yes',
    votedNo: 'voted no',
    mismatch: (index: number) => `it had no matching entry ${index} at the time`,
    logHasChanged: 'its log has changed since then',
  },
  separator: '; ',
  returnsResult: 'replies with the result',
  returnsError: 'replies with an error',
  termIsOver: (sender: string) => `${sender}’s term is over`,
  needsNoSnapshot: 'does not need the snapshot',
  startsElection: 'starts an election',
  ignoresReply: 'ignores the late reply',
  earlierAttempt: 'it answers an earlier attempt',
  restraints: {
    commitLimited: (leaderCommit: number, end: number) =>
      `commits less than ${leaderCommit}: ${end === 0 ? 'no match is proven' : `the match is proven only up to ${end}`}`,
    entriesKept: (first: number, last: number) => `keeps ${range(first, last)}: no conflict`,
    commitKept: (commitIndex: number) => `commitIndex stays at ${commitIndex}`,
    matchKept: (follower: string, index: number) =>
      `${follower} has already confirmed entry ${index}`,
    olderTerm: (index: number) => `no commit: entry ${index} is from an older term`,
  },
  countsVotes: (votes: number, needed: number) => `has ${votes} of the ${needed} votes it needs`,
  /** What has become of the request, as long as the receiver has not decided. */
  request: {
    sent: (to) => `The request has not reached ${to} yet.`,
    held: (to) => `The request waits, because ${to} is frozen.`,
    down: (to) => `The request is on its way, but ${to} is down.`,
    lost: (to) => `The request is lost on its way to ${to}.`,
    'was-down': (to) => `${to} was down, and did not reply.`,
    crashed: (to) => `${to} crashed before it replied.`,
    received: (to) => `${to} got the request.`,
    unknown: (to) => `It is not known whether ${to} got the request.`,
  } satisfies Sentences<RequestProgress>,
  /** What has become of the reply, as long as the sender has drawn no conclusion. */
  reply: {
    sent: (from) => `${from} has not got the reply yet.`,
    held: (from) => `The reply waits, because ${from} is frozen.`,
    lost: (from) => `The reply is lost on its way to ${from}.`,
    crashed: (from) => `${from} crashed, so it never gets the reply.`,
    'gave-up': (from) => `${from} has stopped waiting for the reply.`,
    received: (from) => `${from} got the reply.`,
    unknown: (from) => `It is not known whether ${from} got the reply.`,
  } satisfies Sentences<ReplyProgress>,
  records: (leader: string) => `${leader}’s records`,
  recordsInWords: (leader: string, follower: string, values: readonly string[]) =>
    `${leader}’s records for ${follower}: ${values.join(', ')}`,
  voteInWords: (candidate: string, voter: string, vote: string) =>
    `${candidate} has counted ${voter}’s vote: ${vote}`,
  votesOf: (candidate: string) => `${candidate}’s count`,
  noLeader: 'No leader',
  vote: 'vote',
  yes: 'yes',
  no: 'no',
  timeLeft: 'ms left',
  ownLog: 'own',
  trail: (name: string, follower: string) => `${name} for ${follower}`,
  trailInWords: (indexes: readonly number[]) => `went back from ${indexes.join(' to ')}`,
  link: (a: string, b: string) => `Link between ${a} and ${b}`,
  cut: 'cut',
  group: (group: number) => `group ${group}`,
  client: (server: string) => `Client of ${server}:`,
};

export type ReplicationWords = typeof enReplication;

import type { MessageProgress } from '../../teaching/replication/followed-message.js';

/** A number, or a question mark if a recording does not have it. */
type Shown = number | '?';

const range = (from: Shown, to: Shown): string =>
  from === to ? `entry ${to}` : `entries ${from}–${to}`;

export const enReplication = {
  termsAlone: 'Terms only',
  strip: 'The message under discussion',
  noMessage: 'When a server sends entries or asks for votes, its message appears here.',
  attempt: (attempt: number) => `attempt ${attempt}`,
  term: (term: Shown) => `term ${term}`,
  check: 'check',
  lastEntry: 'last entry',
  carries: (from: Shown, to: Shown) => `${range(from, to)} to store`,
  noEntries: 'no entries',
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
  separator: '; ',
  /** What has happened at the receiver, as long as it has not decided. */
  atReceiver: {
    sent: (to: string) => `The request has not reached ${to} yet.`,
    held: (to: string) => `The request waits, because ${to} is frozen.`,
    lost: (to: string) => `The request is lost on its way to ${to}.`,
    'receiver-down': (to: string) => `${to} was down, and did not reply.`,
  } as Partial<Record<MessageProgress, (to: string) => string>>,
  atSender: {
    replied: (from: string) => `${from} has not got the reply yet.`,
    'reply-missed': (from: string) => `${from} does not get this reply.`,
    answered: (from: string) => `${from} got the reply.`,
  } as Partial<Record<MessageProgress, (from: string) => string>>,
  records: (leader: string) => `${leader}’s records`,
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

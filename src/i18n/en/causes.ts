import type { CausalStateKind } from '../../teaching/explain/causes/cause-searcher.js';
import type { ChainEndReason } from '../../teaching/explain/causes/causal-chain.js';
import { formatMs } from '../format-ms.js';
import { formatList } from './grammar.js';

type Ids = readonly string[];

/** Events that the user chooses by hand share one millisecond. */
const formatDelay = (ms: number): string =>
  ms === 0 ? 'in the same millisecond' : `${formatMs(ms)} ms later`;

const wereRefusedForLog = (rivals: Ids): string =>
  rivals.length === 1
    ? 'was refused a vote because its log was behind'
    : 'were refused votes because their logs were behind';

/** The panel that traces an event back to its causes. */
export const enCauses = {
  summary: (steps: number, ms: string) =>
    steps === 0
      ? 'This event has no earlier cause, because it came from outside the cluster.'
      : steps === 1
        ? `One event led to this one. It happened ${ms} ms earlier.`
        : `${steps} events led to this one. The first happened ${ms} ms earlier.`,
  initialEntry: (node: string, index: number) =>
    `${node} already had entry ${index} when the run started.`,
  untracedEntry: (node: string, index: number) =>
    `How ${node} got entry ${index} is too far back, or was not recorded.`,
  stored: 'How it got there',
  previous: 'Previous cause',
  next: 'Next effect',
  place: (at: number, of: number) => `${at} of ${of}`,
  close: 'Hide the causes',
  list: 'Its causes, newest first',
  /** Separates the headlines of one event. */
  between: ' ',
  start: 'The run starts.',
  /** These say how an event led to a later one. `to` is the later event's number in the list. */
  rpc: (name: string, to: number, ms: number) => `${name} led to event ${to}, ${formatDelay(ms)}.`,
  forwarded: (to: number, ms: number) =>
    `The forwarded request led to event ${to}, ${formatDelay(ms)}.`,
  reply: (to: number, ms: number) => `The reply led to event ${to}, ${formatDelay(ms)}.`,
  timer: (to: number, ms: number) => `The timer ran out ${formatDelay(ms)}, causing event ${to}.`,
  causeKinds: {
    act: (to: number) => `This action caused event ${to}.`,
    candidacy: (to: number) => `Event ${to} is part of this election.`,
    vote: (to: number) => `This is one of the votes behind event ${to}.`,
    copy: (to: number) => `This is one of the copies that the leader counts in event ${to}.`,
    entry: (to: number) => `Event ${to} is about this entry.`,
    commit: (to: number) => `Event ${to} relies on this commit.`,
    leader: (to: number) => `Event ${to} relies on the election of this leader.`,
    'next-index': (to: number) =>
      `Event ${to} uses the leader’s guess at the next entry to send, which was set here.`,
    'term-in-the-way': (to: number) => `This higher term decides the outcome of event ${to}.`,
    'vote-in-the-way': (to: number) => `This earlier vote decides the outcome of event ${to}.`,
    'entry-in-the-way': (to: number) => `This existing entry is in the way in event ${to}.`,
    'election-over': (to: number) => `This ends the election before event ${to}.`,
    'last-contact': (to: number) =>
      `This is the last known or assumed contact with a leader before event ${to}.`,
    contact: (to: number) => `This is the last contact with this follower before event ${to}.`,
    'old-contact': (to: number) =>
      `This contact is too old to count in event ${to}: the request was sent an election timeout ago or more.`,
    support: (to: number) => `This is one of the pre-votes behind event ${to}.`,
    read: (to: number) => `Event ${to} is about this read.`,
    snapshot: (to: number) => `This snapshot replaced the entry that event ${to} is about.`,
    session: (to: number) =>
      `Here the session recorded the sequence number that event ${to} checks.`,
    'first-try': (to: number) =>
      `This entry has the first attempt, which was executed before event ${to}.`,
    configuration: (to: number) => `This configuration lists the voters for event ${to}.`,
    'catch-up': (to: number) => `The learners began to catch up here, which led to event ${to}.`,
    transfer: (to: number) => `This request for a leadership transfer led to event ${to}.`,
    down: (to: number) => `That is why the server is down in event ${to}.`,
    paused: (to: number) => `That is why the server is frozen in event ${to}.`,
    loss: (to: number) => `That is why the message is lost in event ${to}.`,
  } satisfies Record<CausalStateKind, (to: number) => string>,
  /** These say why one server won an election and the others did not. */
  win: {
    onlyVoter: (id: string) => `${id} is the only voter, so its own vote is a majority.`,
    transfer: (id: string) =>
      `The previous leader chose ${id}, so ${id} did not wait for its election timer.`,
    forced: (id: string) =>
      `${id} asked for votes because its election timer was forced to expire.`,
    timedOutFirst: (id: string, others: Ids) => `${id} timed out before ${formatList(others)}.`,
    thenTimedOutFirst: (id: string, others: Ids) =>
      `Then ${id} timed out before ${formatList(others)}.`,
    shortestTimeout: (ms: number, rival: string, rivalMs: number, others: number) =>
      `Its random election timeout was ${others === 1 ? 'shorter' : 'the shortest'}: ${formatMs(ms)} ms, compared with ${formatMs(rivalMs)} ms for ${rival}.`,
    earlierTimer: (ms: number, rival: string, rivalMs: number) =>
      `Its timeout (${formatMs(ms)} ms) was not shorter than ${rival}’s (${formatMs(rivalMs)} ms), but its timer had started earlier.`,
    termSplit: (term: number) => `The vote in term ${term} was split.`,
    termNotWon: (term: number) => `Nobody won term ${term}.`,
    earlierRivalsBehind: (rivals: Ids) =>
      `${formatList(rivals)} tried earlier, but ${wereRefusedForLog(rivals)}.`,
    rivalsBehind: (rivals: Ids) =>
      `${formatList(rivals)} also asked for votes, but ${wereRefusedForLog(rivals)}.`,
    rivalsWithoutMajority: (rivals: Ids) =>
      `${formatList(rivals)} also asked for votes, but could not exchange messages with a majority.`,
    askedFirst: (id: string, rivals: Ids, voters: Ids) =>
      `${formatList(rivals)} also asked for votes, but ${id}’s request reached ${formatList(voters)} first.`,
  },
  ends: {
    outside: 'This came from outside the cluster.',
    start: 'The timers are set for the first time.',
    timer: 'The timer was set here. Earlier causes are not shown.',
    routine: 'Earlier causes are not shown.',
    far: 'Earlier causes are not known.',
  } satisfies Record<ChainEndReason, string>,
};

export type CausesWords = typeof enCauses;

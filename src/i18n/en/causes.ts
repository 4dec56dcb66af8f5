import type { CausalStateKind } from '../../teaching/explain/causes/cause-searcher.js';
import type { ChainEndReason } from '../../teaching/explain/causes/causal-chain.js';
import { formatMs } from '../format-ms.js';

/** The panel that traces an event back to its causes. */
export const enCauses = {
  summary: (steps: number, ms: string) =>
    steps === 0
      ? 'It has no earlier cause: it came from outside the cluster.'
      : steps === 1
        ? `It had 1 cause, ${ms} ms earlier.`
        : `It had ${steps} causes, going back ${ms} ms.`,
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
  rpc: (name: string, ms: number) => `via ${name}, ${formatMs(ms)} ms`,
  forwarded: (ms: number) => `forwarded, ${formatMs(ms)} ms`,
  reply: (ms: number) => `via the reply, ${formatMs(ms)} ms`,
  timer: (ms: number) => `its timer ran out, ${formatMs(ms)} ms`,
  causeKinds: {
    act: 'the action that caused it',
    candidacy: 'it started asking for votes',
    vote: 'one of the votes',
    copy: 'one of the copies that the leader counts',
    entry: 'the entry in question',
    commit: 'the commit it relies on',
    leader: 'the election of that leader',
    'next-index': 'the leader’s guess at the next entry to send',
    'term-in-the-way': 'a higher term prevented it',
    'vote-in-the-way': 'an earlier vote prevented it',
    'entry-in-the-way': 'an existing entry was in the way',
    'election-over': 'so that round of voting is over by then',
    'last-contact': 'its last known or assumed contact with a leader',
    contact: 'the last contact with this follower',
    'old-contact': 'too old to count: the request was sent an election timeout ago or more',
    support: 'one yes in the pre-vote',
    read: 'the read in question',
    snapshot: 'the snapshot that replaced the entry',
    session: 'when the session recorded the sequence number',
    'first-try': 'the entry with the first attempt, which was executed',
    configuration: 'the configuration that lists the voters',
    'catch-up': 'the learners began to catch up',
    transfer: 'a leadership transfer was requested',
    down: 'so the server is down by then',
    paused: 'so the server is frozen by then',
    loss: 'so the message is lost',
  } satisfies Record<CausalStateKind, string>,
  ends: {
    outside: 'This came from outside the cluster.',
    start: 'The timers are set for the first time.',
    timer: 'The timer was set here. Earlier causes are not shown.',
    routine: 'Earlier causes are not shown.',
    far: 'Earlier causes are not known.',
  } satisfies Record<ChainEndReason, string>,
};

export type CausesWords = typeof enCauses;

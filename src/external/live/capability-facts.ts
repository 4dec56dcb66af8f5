import type { BeyondFact } from '../../core/raft/capability-facts.js';
import {
  anyOf,
  isCount,
  isFlag,
  isNumber,
  isText,
  isTrue,
  oneOf,
  orNothing,
  orNull,
  type Check,
} from './checks.js';
import { isConfiguration, isNames, LAST_INCLUDED, NUMBERED } from './reading-log.js';
import { JOINT, told, type Of } from './fact-check.js';

type PreVoteRefused<Reason> = Extract<Of<'pre-vote-refused'>, { reason: Reason }>;

type SteppedDown<Rule> = Extract<Of<'stepped-down'>, { rule: Rule }>;

const OFFERED = {
  rule: oneOf('snapshots'),
  leader: isText,
  term: isCount,
  lastIncludedIndex: isCount,
};

/** The fields of each kind of fact that only capabilities cause. */
export const BEYOND: { readonly [K in BeyondFact['kind']]: Check<Of<K>> } = {
  'pre-vote-started': told({
    rule: oneOf('pre-vote'),
    term: isCount,
    currentTerm: isCount,
    waited: isNumber,
    asked: isCount,
  }),
  'pre-vote-granted': told({
    rule: oneOf('pre-vote'),
    candidate: isText,
    term: isCount,
    resetsTimer: orNothing(isTrue),
  }),
  'pre-vote-refused': anyOf<Of<'pre-vote-refused'>>(
    told<PreVoteRefused<'stale-term'>>({
      rule: oneOf('pre-vote'),
      reason: oneOf('stale-term'),
      candidate: isText,
      term: isCount,
      currentTerm: isCount,
    }),
    told<PreVoteRefused<'has-leader'>>({
      rule: oneOf('pre-vote'),
      reason: oneOf('has-leader'),
      candidate: isText,
      term: isCount,
      leader: orNull(isText),
      ago: isNumber,
    }),
    told<PreVoteRefused<'log-behind'>>({
      rule: oneOf('pre-vote'),
      reason: oneOf('log-behind'),
      candidate: isText,
      term: isCount,
      lastLogIndex: isCount,
      lastLogTerm: isCount,
      ownLastLogIndex: isCount,
      ownLastLogTerm: isCount,
    }),
  ),
  'pre-vote-counted': told({
    ...JOINT,
    rule: oneOf('pre-vote'),
    voter: isText,
    granted: isFlag,
    term: isCount,
    votes: isCount,
    needed: isCount,
    despite: orNothing(oneOf('as-vote')),
  }),
  'stepped-down': anyOf<Of<'stepped-down'>>(
    told<SteppedDown<'members'>>({ rule: oneOf('members'), term: isCount }),
    told<SteppedDown<'check-quorum'>>({
      ...JOINT,
      rule: oneOf('check-quorum'),
      term: isCount,
      heard: isCount,
      clusterSize: isCount,
      within: isNumber,
    }),
  ),
  'transfer-started': told({
    rule: oneOf('transfer'),
    to: isText,
    term: isCount,
    missing: isCount,
  }),
  'timeout-now-sent': told({
    rule: oneOf('transfer'),
    to: isText,
    term: isCount,
    despite: orNothing(oneOf('behind')),
  }),
  'timeout-now-ignored': told({
    rule: oneOf('transfer'),
    leader: isText,
    term: isCount,
    currentTerm: isCount,
  }),
  'transfer-given-up': told({ rule: oneOf('transfer'), to: isText, waited: isNumber }),
  'read-taken': told({
    rule: oneOf('read-index'),
    command: isText,
    readIndex: isCount,
    asked: isCount,
  }),
  'read-waits': told({ rule: oneOf('read-index'), command: isText, term: isCount }),
  'read-confirmed': told({
    ...JOINT,
    rule: oneOf('read-index'),
    command: isText,
    readIndex: isCount,
    heard: isCount,
    clusterSize: isCount,
    despite: orNothing(oneOf('no-commit-in-term', 'too-few')),
  }),
  'read-by-lease': told({
    rule: oneOf('lease-reads'),
    command: isText,
    readIndex: isCount,
    left: isNumber,
    despite: orNothing(oneOf('no-commit-in-term', 'has-yielded', 'expired')),
  }),
  'read-locally': told({ rule: oneOf('read-index'), command: isText, lastApplied: isCount }),
  'snapshot-taken': told({ rule: oneOf('snapshots'), ...LAST_INCLUDED, entries: isCount }),
  'snapshot-sent': told({
    rule: oneOf('snapshots'),
    ...LAST_INCLUDED,
    follower: isText,
    nextIndex: isCount,
  }),
  'snapshot-refused': told({ ...OFFERED, currentTerm: isCount }),
  'snapshot-ignored': told({ ...OFFERED, commitIndex: isCount }),
  'snapshot-installed': told({
    ...OFFERED,
    lastIncludedTerm: isCount,
    kept: isCount,
    discarded: isCount,
    despite: orNothing(oneOf('old', 'tail-kept', 'tail-deleted')),
  }),
  'snapshot-acknowledged': told({
    rule: oneOf('snapshots'),
    follower: isText,
    matchIndex: isCount,
    before: isCount,
  }),
  'client-registered': told({ rule: oneOf('sessions'), ...NUMBERED, index: isCount }),
  'duplicate-skipped': told({
    rule: oneOf('sessions'),
    ...NUMBERED,
    index: isCount,
    command: isText,
    first: orNull(isCount),
  }),
  configured: told({
    rule: oneOf('members'),
    how: oneOf('appended', 'received', 'fell-back', 'applied', 'reported'),
    index: isCount,
    configuration: isConfiguration,
    before: isConfiguration,
  }),
  'configuration-refused': told({
    rule: oneOf('members'),
    reason: oneOf(
      'not-leader',
      'no-voters',
      'named-twice',
      'no-learners',
      'fixed-voters',
      'transferring',
      'under-way',
      'unchanged',
      'too-many',
      'no-commit-in-term',
    ),
  }),
  'catch-up-started': told({ rule: oneOf('learners'), learners: isNames }),
  'caught-up': told({ rule: oneOf('learners'), learners: isNames, rounds: isCount }),
  'catch-up-failed': told({
    rule: oneOf('learners'),
    reason: oneOf('silent', 'too-slow'),
    learners: isNames,
    rounds: isCount,
  }),
};

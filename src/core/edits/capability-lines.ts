import { lineOf } from './line.js';

const noOp = lineOf('no-op');
const backup = lineOf('fast-backup');
const preVote = lineOf('pre-vote');
const quorum = lineOf('check-quorum');
const transfer = lineOf('transfer');
const reads = lineOf('read-index');
const lease = lineOf('lease-reads');
const snapshots = lineOf('snapshots');
const sessions = lineOf('sessions');
const learners = lineOf('learners');
const joint = lineOf('joint-consensus');
const single = lineOf('single-server');

const timeout = { electionTimeout: 'number' } as const;
const committed = { committedTerm: 'number', currentTerm: 'number' } as const;

/** The decisions that capabilities add to Figure 2. `rules-beyond.ts` says what each is asked for. */
export const linesBeyond = {
  /** The term of the empty entry with which a leader begins. */
  'first-entry': noOp('number', 'currentTerm', { currentTerm: 'number', lastLogTerm: 'number' }),
  'skips-no-op': noOp('truth', 'true'),

  'too-short': backup('truth', 'prevLogIndex > lastLogIndex', {
    prevLogIndex: 'number',
    lastLogIndex: 'number',
  }),
  'tells-conflict': backup('truth', 'true'),
  /** `hint` is the next index to try, judging by what the follower said about its log. */
  'after-hint': backup('number', 'min(nextIndex - 1, hint)', {
    nextIndex: 'number',
    hint: 'number',
  }),
  /** `since` is the time at which the leader began to send from nextIndex. */
  'late-rejection': backup('truth', 'sentAt < since or prevLogIndex ≠ nextIndex - 1', {
    prevLogIndex: 'number',
    sentAt: 'number',
    nextIndex: 'number',
    since: 'number',
  }),

  'pre-vote-answer': preVote('truth', 'isPreVote = isAsking', {
    isPreVote: 'truth',
    isAsking: 'truth',
  }),
  'pre-vote-resets-timer': preVote('truth', 'false'),
  'newer-pre-vote': preVote('truth', 'term > currentTerm', {
    term: 'number',
    currentTerm: 'number',
  }),

  /** Pre-vote asks this line too. */
  'hears-leader': quorum('truth', 'ago < electionTimeout', { ago: 'number', ...timeout }),
  'adopts-ignored-term': quorum('truth', 'false'),
  'checks-quorum': quorum('truth', 'true'),
  'leader-contact': quorum('number', 'sentAt', { sentAt: 'number', arrivedAt: 'number' }),

  'caught-up': transfer('truth', 'matchIndex = lastLogIndex', {
    matchIndex: 'number',
    lastLogIndex: 'number',
  }),
  'commands-in-transfer': transfer('truth', 'false'),
  'transfer-fails': transfer('truth', 'waited ≥ electionTimeout', { waited: 'number', ...timeout }),

  'knows-committed': reads('truth', 'committedTerm = currentTerm', committed),
  'confirms-read': reads('truth', 'heardAt ≥ askedAt', { heardAt: 'number', askedAt: 'number' }),

  lease: lease('number', '0.8 * electionTimeout', timeout),
  'lease-after-restart': lease('truth', 'true'),
  'lease-in-transfer': lineOf('lease-reads', 'transfer')('truth', 'false'),

  'snapshot-state': snapshots('number', 'lastIncludedIndex', {
    lastIncludedIndex: 'number',
    lastApplied: 'number',
  }),
  'old-snapshot': snapshots('truth', 'lastIncludedIndex ≤ commitIndex', {
    lastIncludedIndex: 'number',
    commitIndex: 'number',
  }),
  'keeps-entries': snapshots('truth', 'hasLastEntry', { hasLastEntry: 'truth' }),
  'loads-snapshot': snapshots('truth', 'true'),

  duplicate: sessions('truth', 'sequence ≤ lastSequence', {
    sequence: 'number',
    lastSequence: 'number',
  }),
  'records-session': sessions('truth', 'true', { isLeader: 'truth' }),
  'snapshot-sessions': lineOf('sessions', 'snapshots')('truth', 'true'),

  'counts-learners': learners('truth', 'false'),
  'learner-election': learners('truth', 'false'),
  'considers-vote': learners('truth', 'true', { isVoter: 'truth', isCandidateVoter: 'truth' }),

  /** `changed` is the number of voters that are added or removed. */
  'needs-joint': joint('truth', 'true', { changed: 'number' }),
  'both-majorities': joint('truth', 'true'),
  /** Both ways to change the voters ask this line and the next. */
  'outsider-counts': joint('truth', 'false'),
  'change-open': single('truth', 'isChanging', { isChanging: 'truth' }),
  'small-change': single('truth', 'changed ≤ 1', { changed: 'number' }),
  'ready-to-change': single('truth', 'committedTerm = currentTerm', committed),
} as const;

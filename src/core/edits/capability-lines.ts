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

/** The decisions that capabilities add to Figure 2. `compile-capability-rules.ts` turns them into rules. */
export const linesBeyond = {
  /** The term of the empty entry with which a leader begins. */
  'first-entry': noOp('the first entry’s term ←', 'number', 'currentTerm', {
    currentTerm: 'number',
    lastLogTerm: 'number',
  }),
  'skips-no-op': noOp('the state machine skips the empty entry if', 'truth', 'true'),

  'too-short': backup('reply with the log’s length if', 'truth', 'prevLogIndex > lastLogIndex', {
    prevLogIndex: 'number',
    lastLogIndex: 'number',
  }),
  'tells-conflict': backup('tell the leader where its term begins if', 'truth', 'true'),
  /** `hint` is the next index to try, judging by what the follower said about its log. */
  'after-hint': backup('after a hint: nextIndex ←', 'number', 'min(nextIndex - 1, hint)', {
    nextIndex: 'number',
    hint: 'number',
  }),
  /** `since` is the time at which the leader began to send from nextIndex. */
  'late-rejection': backup(
    'ignore the rejection if',
    'truth',
    'sentAt < since or prevLogIndex ≠ nextIndex - 1',
    {
      prevLogIndex: 'number',
      sentAt: 'number',
      nextIndex: 'number',
      since: 'number',
    },
  ),

  'pre-vote-answer': preVote('count the answer if', 'truth', 'isPreVote = isAsking', {
    isPreVote: 'truth',
    isAsking: 'truth',
  }),
  'pre-vote-resets-timer': preVote('reset election timer if', 'truth', 'false'),
  'newer-pre-vote': preVote(
    'on an answer to a pre-vote, adopt its term if',
    'truth',
    'term > currentTerm',
    {
      term: 'number',
      currentTerm: 'number',
    },
  ),

  /** Pre-vote uses this line too. */
  'hears-leader': quorum('a leader was heard lately if', 'truth', 'ago < electionTimeout', {
    ago: 'number',
    ...timeout,
  }),
  'adopts-ignored-term': quorum('adopt the term of an ignored request if', 'truth', 'false'),
  'checks-quorum': quorum('step down without a majority if', 'truth', 'true'),
  'leader-contact': quorum('a reply shows contact at', 'number', 'sentAt', {
    sentAt: 'number',
    arrivedAt: 'number',
  }),

  'caught-up': transfer('its log is complete if', 'truth', 'matchIndex = lastLogIndex', {
    matchIndex: 'number',
    lastLogIndex: 'number',
  }),
  'commands-in-transfer': transfer('take commands during a transfer if', 'truth', 'false'),
  'transfer-fails': transfer('give up the transfer if', 'truth', 'waited ≥ electionTimeout', {
    waited: 'number',
    ...timeout,
  }),

  'knows-committed': reads(
    'everything committed is known if',
    'truth',
    'committedTerm = currentTerm',
    committed,
  ),
  'confirms-read': reads('a follower confirms the read if', 'truth', 'heardAt ≥ askedAt', {
    heardAt: 'number',
    askedAt: 'number',
  }),

  lease: lease('the lease lasts for', 'number', '0.8 * electionTimeout', timeout),
  'lease-after-restart': lease('a restart counts as hearing a leader if', 'truth', 'true'),
  'lease-in-transfer': lineOf('lease-reads', 'transfer')(
    'keep the lease during a transfer if',
    'truth',
    'false',
  ),

  'snapshot-state': snapshots('save the state as of index', 'number', 'lastIncludedIndex', {
    lastIncludedIndex: 'number',
    lastApplied: 'number',
  }),
  'old-snapshot': snapshots('ignore the snapshot if', 'truth', 'lastIncludedIndex ≤ commitIndex', {
    lastIncludedIndex: 'number',
    commitIndex: 'number',
  }),
  'keeps-entries': snapshots('keep the entries after the snapshot if', 'truth', 'hasLastEntry', {
    hasLastEntry: 'truth',
  }),
  'loads-snapshot': snapshots('after a crash: load the snapshot’s state if', 'truth', 'true'),

  duplicate: sessions('skip the command if', 'truth', 'sequence ≤ lastSequence', {
    sequence: 'number',
    lastSequence: 'number',
  }),
  'records-session': sessions('remember the number and the result if', 'truth', 'true', {
    isLeader: 'truth',
  }),
  'snapshot-sessions': lineOf('sessions', 'snapshots')(
    'put the sessions into snapshots if',
    'truth',
    'true',
  ),

  'counts-learners': learners('count learners in majorities if', 'truth', 'false'),
  'learner-election': learners('a learner starts elections if', 'truth', 'false'),
  'considers-vote': learners('consider a RequestVote if', 'truth', 'true', {
    isVoter: 'truth',
    isCandidateVoter: 'truth',
  }),

  /** `changed` is the number of voters that are added or removed. */
  'needs-joint': joint('go through a joint configuration if', 'truth', 'true', {
    changed: 'number',
  }),
  'both-majorities': joint('old and new voters each need a majority if', 'truth', 'true'),
  /** Both ways to change the voters use this line and the next. */
  'outsider-counts': joint('a leader outside a set counts itself in it if', 'truth', 'false'),
  'change-open': single('refuse another change if', 'truth', 'isChanging', { isChanging: 'truth' }),
  'small-change': single('allow the change only if', 'truth', 'changed ≤ 1', { changed: 'number' }),
  'ready-to-change': single(
    'start a change only if',
    'truth',
    'committedTerm = currentTerm',
    committed,
  ),
} as const;

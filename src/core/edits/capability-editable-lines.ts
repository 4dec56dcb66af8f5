import { createEditableLineFactory } from './define-editable-line.js';

const noOpLine = createEditableLineFactory('no-op');
const fastBackupLine = createEditableLineFactory('fast-backup');
const preVoteLine = createEditableLineFactory('pre-vote');
const checkQuorumLine = createEditableLineFactory('check-quorum');
const transferLine = createEditableLineFactory('transfer');
const readIndexLine = createEditableLineFactory('read-index');
const leaseLine = createEditableLineFactory('lease-reads');
const snapshotLine = createEditableLineFactory('snapshots');
const sessionLine = createEditableLineFactory('sessions');
const learnerLine = createEditableLineFactory('learners');
const jointConsensusLine = createEditableLineFactory('joint-consensus');
const singleServerLine = createEditableLineFactory('single-server');

const timeoutScope = { electionTimeout: 'number' } as const;
const compactionScope = { lastIncludedIndex: 'number', lastApplied: 'number' } as const;
const sessionScope = { sequence: 'number', lastSequence: 'number', isLeader: 'boolean' } as const;
const commitTermScope = { committedTerm: 'number', currentTerm: 'number' } as const;

/** The decisions that capabilities add to Figure 2. `compile-capability-rules.ts` turns them into rules. */
export const CAPABILITY_EDITABLE_LINES = {
  /** The term of the empty entry with which a leader begins. */
  'first-entry': noOpLine('the first entry’s term ←', 'number', 'currentTerm', {
    handler: 'elected',
    usual: ['currentTerm', 'lastLogTerm'],
  }),
  'skips-no-op': noOpLine('the state machine skips the empty entry if', 'boolean', 'true'),

  'too-short': fastBackupLine(
    'reply with the log’s length if',
    'boolean',
    'prevLogIndex > lastLogIndex',
    { handler: 'append-entries', usual: ['prevLogIndex', 'lastLogIndex'] },
  ),
  'tells-conflict': fastBackupLine('tell the leader where its term begins if', 'boolean', 'true', {
    handler: 'append-entries',
  }),
  /** `hint` is the next index to try, judging by what the follower said about its log. */
  'after-hint': fastBackupLine('after a hint: nextIndex ←', 'number', 'min(nextIndex - 1, hint)', {
    own: { nextIndex: 'number', hint: 'number' },
    handler: 'append-reply',
  }),
  /** `since` is the time at which the leader began to send from nextIndex. */
  'late-rejection': fastBackupLine(
    'ignore the rejection if',
    'boolean',
    'sentAt < since or prevLogIndex ≠ nextIndex - 1',
    { handler: 'append-reply', usual: ['prevLogIndex', 'sentAt', 'nextIndex', 'since'] },
  ),

  'pre-vote-answer': preVoteLine('count the answer if', 'boolean', 'isPreVote = isAsking', {
    handler: 'vote-reply',
    usual: ['isPreVote', 'isAsking'],
  }),
  'pre-vote-resets-timer': preVoteLine('reset election timer if', 'boolean', 'false', {
    handler: 'request-vote',
  }),
  'newer-pre-vote': preVoteLine(
    'on an answer to a pre-vote, adopt its term if',
    'boolean',
    'term > currentTerm',
    { handler: 'vote-reply', usual: ['term', 'currentTerm'] },
  ),

  'hears-leader': {
    ...checkQuorumLine('a leader was heard lately if', 'boolean', 'ago < electionTimeout', {
      own: { ago: 'number', ...timeoutScope },
      handler: 'request-vote',
    }),
    alsoUsedBy: 'pre-vote' as const,
  },
  'adopts-ignored-term': checkQuorumLine(
    'adopt the term of an ignored request if',
    'boolean',
    'false',
    { handler: 'request-vote' },
  ),
  'checks-quorum': checkQuorumLine('step down without a majority if', 'boolean', 'true'),
  'leader-contact': checkQuorumLine('a reply shows contact at', 'number', 'sentAt', {
    own: { sentAt: 'number', arrivedAt: 'number' },
  }),

  'caught-up': transferLine('its log is complete if', 'boolean', 'matchIndex = lastLogIndex', {
    own: { matchIndex: 'number', lastLogIndex: 'number' },
  }),
  'commands-in-transfer': transferLine('take commands during a transfer if', 'boolean', 'false'),
  'transfer-fails': transferLine('give up the transfer if', 'boolean', 'waited ≥ electionTimeout', {
    own: { waited: 'number', ...timeoutScope },
  }),

  'knows-committed': readIndexLine(
    'everything committed is known if',
    'boolean',
    'committedTerm = currentTerm',
    { own: commitTermScope },
  ),
  'confirms-read': readIndexLine(
    'a follower confirms the read if',
    'boolean',
    'heardRound ≥ readRound',
    {
      own: { heardRound: 'number', readRound: 'number', heardAt: 'number', askedAt: 'number' },
    },
  ),

  lease: leaseLine('the lease lasts for', 'number', '0.8 * electionTimeout', { own: timeoutScope }),
  'lease-after-restart': leaseLine('a restart counts as hearing a leader if', 'boolean', 'true'),
  'lease-in-transfer': createEditableLineFactory('lease-reads', 'transfer')(
    'keep the lease during a transfer if',
    'boolean',
    'false',
  ),

  'snapshot-state': snapshotLine('save the state as of index', 'number', 'lastIncludedIndex', {
    own: compactionScope,
  }),
  'old-snapshot': snapshotLine(
    'ignore the snapshot if',
    'boolean',
    'lastIncludedIndex ≤ commitIndex',
    { handler: 'install-snapshot', usual: ['lastIncludedIndex', 'commitIndex'] },
  ),
  'keeps-entries': snapshotLine(
    'keep the entries after the snapshot if',
    'boolean',
    'hasLastEntry',
    { handler: 'install-snapshot', usual: ['hasLastEntry'] },
  ),
  'loads-snapshot': snapshotLine('after a crash: load the snapshot’s state if', 'boolean', 'true'),

  duplicate: sessionLine('skip the command if', 'boolean', 'sequence ≤ lastSequence', {
    own: sessionScope,
  }),
  'records-session': sessionLine('remember the number and the result if', 'boolean', 'true', {
    own: sessionScope,
  }),
  'snapshot-sessions': createEditableLineFactory('sessions', 'snapshots')(
    'put the sessions into snapshots if',
    'boolean',
    'true',
    { own: compactionScope },
  ),

  'counts-learners': learnerLine('count learners in majorities if', 'boolean', 'false'),
  'learner-election': learnerLine('a learner starts elections if', 'boolean', 'false'),
  'considers-vote': learnerLine('consider a RequestVote if', 'boolean', 'true', {
    handler: 'request-vote',
    usual: ['isVoter', 'isCandidateVoter'],
  }),

  /** `changed` is the number of voters that are added or removed. */
  'needs-joint': jointConsensusLine('go through a joint configuration if', 'boolean', 'true', {
    own: { changed: 'number' },
  }),
  'both-majorities': jointConsensusLine(
    'old and new voters each need a majority if',
    'boolean',
    'true',
  ),
  /** Both ways to change the voters use this line and the next. */
  'outsider-counts': jointConsensusLine(
    'a leader outside a set counts itself in it if',
    'boolean',
    'false',
  ),
  'change-open': singleServerLine('refuse another change if', 'boolean', 'isChanging', {
    handler: 'change-members',
    usual: ['isChanging'],
  }),
  'small-change': singleServerLine('allow the change only if', 'boolean', 'changed ≤ 1', {
    handler: 'change-members',
    usual: ['changed'],
  }),
  'ready-to-change': singleServerLine(
    'start a change only if',
    'boolean',
    'committedTerm = currentTerm',
    { handler: 'change-members', usual: ['committedTerm', 'currentTerm'] },
  ),
} as const;

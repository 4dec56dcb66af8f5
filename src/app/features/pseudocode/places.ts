import type { LineName } from '../../../core/edits/lines.js';
import type { ProcedureId } from '../../../teaching/explain/pseudocode.js';

/** The lines that can be edited, by the pseudocode that they belong to. */
export const PLACES: Readonly<
  Partial<Record<ProcedureId, Readonly<Record<string, readonly LineName[]>>>>
> = {
  election: {
    'currentTerm ← currentTerm + 1': ['election-term'],
    'save both to disk': ['disk-term', 'disk-vote'],
    'reset election timer': ['election-timeout'],
  },
  'request-vote': {
    'if term < currentTerm:': ['stale'],
    'if votedFor ∉ {null, candidateId}:': ['vote'],
    'if (lastLogTerm, lastLogIndex) < own last:': ['up-to-date'],
    'reset election timer': ['vote-resets-timer'],
  },
  'vote-reply': {
    'if voteGranted for the first time: votes ← votes + 1': ['count-vote'],
    'if votes ≥ majority: become leader': ['majority'],
  },
  'pre-vote': {
    'if a majority says yes: start election': ['pre-vote-answer', 'newer-pre-vote'],
    'if a leader was heard lately: return no': ['hears-leader'],
    'return yes; keep term, vote and timer': ['pre-vote-resets-timer'],
  },
  'check-quorum': {
    'if no majority replied within an election timeout: convert to follower': [
      'checks-quorum',
      'leader-contact',
    ],
    'if a leader was heard lately: ignore the request': ['hears-leader', 'adopts-ignored-term'],
  },
  transfer: {
    'take no commands; send it all missing entries': ['commands-in-transfer'],
    'when its log is complete: send TimeoutNow': ['caught-up'],
    'after an election timeout: take commands again': ['transfer-fails'],
  },
  reads: {
    'wait until an entry of this term is committed': ['knows-committed'],
    'when a majority has replied: return the value': ['confirms-read'],
    'while the lease lasts: return the value at once': [
      'lease',
      'lease-after-restart',
      'lease-in-transfer',
    ],
  },
  leader: {
    'append an empty entry of this term': ['first-entry', 'skips-no-op'],
    'matchIndex[i] ← 0': ['first-match'],
    'every heartbeat interval:': ['heartbeat-interval', 'leader-timer', 'heartbeat-entries'],
  },
  'append-entries': {
    'if term < currentTerm:': ['stale'],
    'reset election timer': ['append-resets-timer'],
    'leader ← leaderId; convert to follower': ['vote-after-yielding', 'log-after-leading'],
    'if log[prevLogIndex].term ≠ prevLogTerm:': ['log-matches', 'checked', 'tells-length'],
    'with the term of that entry and the first index of the term': ['too-short', 'tells-conflict'],
    'if an entry conflicts with a new one:': ['conflict'],
    'delete it and all that follow': ['delete-to'],
    'append entries not already in the log': ['append', 'disk-log'],
    'raise commitIndex to min(leaderCommit, last new index)': ['follower-commit'],
  },
  'append-reply': {
    'if success:': ['success'],
    'raise matchIndex to prevLogIndex + |entries|': ['match-index'],
    'decrement nextIndex': ['next-index'],
    'or skip what the reply rules out': ['after-hint', 'late-rejection'],
  },
  commit: {
    'log[N].term = currentTerm:': ['commit'],
  },
  terms: {
    'if term > currentTerm:': ['newer-request', 'newer-reply'],
    'if reply to a request from an older term:': ['vote-reply', 'append-reply'],
  },
  snapshots: {
    'save the state as of lastIncludedIndex, with its configuration': ['snapshot-state'],
    'after a restart: load the state from the snapshot': ['loads-snapshot'],
  },
  'install-snapshot': {
    'if lastIncludedIndex ≤ commitIndex: return': ['old-snapshot'],
    'keep later entries only if the log has the last included one': ['keeps-entries'],
  },
  sessions: {
    'if sequence ≤ last sequence of the client: skip it': ['duplicate'],
    'else: execute it; save sequence and reply in the session': ['records-session'],
    'sessions are part of the state, also in snapshots': ['snapshot-sessions'],
  },
  members: {
    'if another change is under way: refuse': ['change-open'],
    'if more than one voter changes: refuse': ['small-change'],
    'if no entry of this term is committed: refuse': ['ready-to-change'],
    'append old + new voters; wait until that is committed': ['needs-joint'],
    'votes and commits need a majority of each set': ['both-majorities'],
    'a leader that is not a voter does not count itself': ['outsider-counts'],
    'consider every RequestVote, voter or not': ['considers-vote'],
  },
  learners: {
    'a learner counts in no majority': ['counts-learners'],
    'a learner starts no election': ['learner-election'],
  },
};

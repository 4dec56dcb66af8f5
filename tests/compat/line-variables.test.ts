import { expect, it } from 'vitest';
import {
  EDITABLE_LINES,
  variablesOfEditableLine,
  type EditableLineName,
} from '../../src/core/edits/editable-lines.js';
import { fileVersionOfVariables } from '../../src/core/edits/edit-requirements.js';

/** The variables other than `n` that each line has in releases of file version 6. */
const RELEASED: Partial<Record<EditableLineName, string>> = {
  'election-term': 'currentTerm',
  vote: 'candidateId votedFor',
  'up-to-date': 'commitIndex currentTerm lastLogIndex lastLogTerm myLastIndex myLastTerm term',
  'count-vote': 'voter votes',
  'vote-reply': 'currentTerm requestTerm term',
  'vote-after-yielding': 'votedFor',
  stale: 'currentTerm term',
  'newer-request': 'currentTerm term',
  'newer-reply': 'currentTerm term',
  'vote-resets-timer': 'voteGranted',
  'append-resets-timer': 'currentTerm entries term',
  'election-timeout': 'heartbeatInterval random',
  'heartbeat-interval': 'electionTimeout heartbeatInterval',
  checked: 'entries',
  'log-matches': 'lastLogIndex log prevLogIndex prevLogTerm',
  conflict: 'i lastLogIndex lastNewIndex log new',
  'delete-to': 'i lastLogIndex',
  append: 'i lastLogIndex',
  'follower-commit': 'commitIndex entries lastLogIndex leaderCommit prevLogIndex',
  'match-index': 'entries lastLogIndex matchIndex nextIndex prevLogIndex',
  success: 'currentTerm success term',
  'append-reply': 'currentTerm requestTerm term',
  'next-index': 'lastLogIndex nextIndex',
  'heartbeat-entries': 'missing',
  commit: 'N commitIndex currentTerm log majority matchIndex',
  'first-match': 'commitIndex lastLogIndex nextIndex oldMatchIndex',
  'log-after-leading': 'commitIndex lastLogIndex',
  'disk-term': 'currentTerm',
  'disk-vote': 'votedFor',
  'disk-log': 'commitIndex lastLogIndex',
  'first-entry': 'currentTerm lastLogTerm',
  'too-short': 'lastLogIndex prevLogIndex',
  'after-hint': 'hint nextIndex',
  'late-rejection': 'nextIndex prevLogIndex sentAt since',
  'pre-vote-answer': 'isAsking isPreVote',
  'newer-pre-vote': 'currentTerm term',
  'hears-leader': 'ago electionTimeout',
  'leader-contact': 'arrivedAt sentAt',
  'caught-up': 'lastLogIndex matchIndex',
  'transfer-fails': 'electionTimeout waited',
  'knows-committed': 'committedTerm currentTerm',
  'confirms-read': 'askedAt heardAt heardRound readRound',
  lease: 'electionTimeout',
  'snapshot-state': 'lastApplied lastIncludedIndex',
  'old-snapshot': 'commitIndex lastIncludedIndex',
  'keeps-entries': 'hasLastEntry',
  duplicate: 'lastSequence sequence',
  'records-session': 'isLeader',
  'considers-vote': 'isCandidateVoter isVoter',
  'needs-joint': 'changed',
  'change-open': 'isChanging',
  'small-change': 'changed',
  'ready-to-change': 'committedTerm currentTerm',
};

it.each(Object.keys(EDITABLE_LINES) as EditableLineName[])(
  'saves exactly the released variables of %s for version 6',
  (line) => {
    const names = variablesOfEditableLine(line)
      .map(([name]) => name)
      .filter((name) => name !== 'n' && fileVersionOfVariables({ [line]: name }) <= 6);
    expect(names.toSorted().join(' ')).toBe(RELEASED[line] ?? '');
  },
);

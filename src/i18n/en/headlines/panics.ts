/** Texts about a server that crashes because of a bug or an edited rule. */
export const enPanicHeadlines = {
  'panics-on-empty-log': '{node} crashed: it tried to read entry {index}, but its log was empty.',
  'panics-past-end':
    '{node} crashed: it tried to read entry {index}, but its log ended at index {lastLogIndex}.',
  'panics-past-new-end':
    '{node} crashed: it tried to read entry {index}, but that step would have left its last index at {lastLogIndex}.',
  'panics-in-snapshot':
    '{node} crashed: it tried to read entry {index}, which its snapshot had replaced.',
  'panics-on-bad-index':
    '{node} crashed: it tried to read entry {index}, but entries are numbered 1, 2, 3 and so on.',
  'panics-outside-request':
    '{node} crashed: it tried to read new entry {index}, which was not in the request.',
  'panics-on-no-op': '{node} crashed: it tried to execute entry {index}, which has no command.',
  'was-checking-request': '{leader}’s AppendEntries has prevLogIndex {prevLogIndex}.',
  'was-finding-conflicts': 'It was checking its log for conflicts with an AppendEntries request.',
  'was-committing': 'It was deciding which entries to commit.',
  'was-applying': 'It set commitIndex to {commitIndex} and tried to apply entry {index}.',
  'was-sending':
    'Its nextIndex for {follower} is {nextIndex}, so its AppendEntries needs the term of entry {index}.',
  'raft-checks-length':
    'In Raft, a follower first checks that its log reaches prevLogIndex. If not, it rejects the request, so that the leader can retry from an earlier entry.',
  'raft-checks-previous': 'In Raft, this check reads only the term just before the new entries.',
  'raft-compares-shared':
    'Raft compares only the indexes that are in both the log and the request.',
  'raft-commits-own':
    'In Raft, a leader checks only entries in its log, and no matchIndex points past its end.',
  'raft-bounds-commit': 'In Raft, commitIndex never passes the end of the log.',
  'raft-bounds-next': 'In Raft, nextIndex is at most the leader’s last index plus 1.',
  'raft-skips-no-op': 'In Raft, the state machine skips a new leader’s empty entry.',
  'raft-reads-own': 'In Raft, a server reads only entries that it has.',
} as const;

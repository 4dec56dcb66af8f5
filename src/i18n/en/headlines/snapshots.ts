/** Texts about snapshots and client sessions. */
export const enSnapshotHeadlines = {
  // Snapshots
  'you-compact': 'You asked {node} to take a snapshot up to index {index}.',
  'is-to-compact': '{node} is asked to take a snapshot up to index {index}.',
  'takes-snapshot': '{node} replaces {range} with a snapshot.',
  'snapshot-holds':
    'It saves the state, with lastIncludedIndex {lastIncludedIndex} and lastIncludedTerm {lastIncludedTerm}.',
  'compacts-alone': 'Each server takes its own snapshots.',
  'sends-snapshot': '{node} sends {follower} its snapshot, up to index {lastIncludedIndex}.',
  'entry-is-gone':
    'Entry {nextIndex} is the next to send to {follower}, but {node}’s snapshot has replaced it.',
  'needs-snapshot':
    '{leader} has replaced that entry with a snapshot, so {node} needs the snapshot.',
  'sent-snapshot': '{leader} sent it an InstallSnapshot for this term, which only a leader does.',
  'snapshot-term-over': '{node} rejects {leader}’s snapshot: term {term} is over.',
  'ignores-snapshot':
    '{node} ignores {leader}’s snapshot, which ends at index {lastIncludedIndex}.',
  'snapshot-is-old': 'Its commitIndex is already {commitIndex}, so the snapshot has nothing new.',
  'snapshot-new-wrong':
    'It knows of commits only up to entry {commitIndex}: correct Raft would install the snapshot.',
  'installs-snapshot': '{node} installs {leader}’s snapshot, up to index {lastIncludedIndex}.',
  'loses-log-to-snapshot':
    '{node} wrongly replaces its log with a snapshot up to index {lastIncludedIndex}.',
  'keeps-newer': 'It had the snapshot’s last entry, so it keeps {kept} newer {kept|entry|entries}.',
  'replaces-log': 'The snapshot replaces its whole log.',
  'takes-state': '{node} loads its state from the snapshot instead of applying entries.',
  'snapshot-old-wrong':
    'It already knew that those entries are committed: correct Raft would ignore the snapshot.',
  'snapshot-tail-kept-wrong':
    'Its log conflicts with the snapshot: correct Raft would delete the later entries too.',
  'snapshot-tail-deleted-wrong':
    'Its log had the snapshot’s last entry, so correct Raft would keep the later entries.',
  'confirms-snapshot': '{follower} has acknowledged the snapshot.',
  'stores-nothing': '{node} finds nothing new in {leader}’s entries.',
  'snapshot-matches':
    'Its snapshot ends at prevLogIndex {prevLogIndex}, with the same term as the leader’s entry there.',
  'snapshot-covers':
    'Its snapshot covers everything up to index {snapshot}, so it compares only later entries.',
  'keeps-snapshot':
    'It still has a snapshot up to index {snapshot} and {entries} later {entries|entry|entries}.',
  'finds-snapshot':
    'It still has a snapshot and {entries} later {entries|entry|entries}, and knows that the log is committed up to entry {snapshot}.',
  'nothing-to-compact': 'That snapshot would replace none of {node}’s entries.',
  'not-applied': '{node} has not applied that entry, so a snapshot cannot include it.',

  // Client sessions
  'sends-numbered': '{client} sends {command} to {node} as its request number {sequence}.',
  'opens-session': '{node} opens a session for {client}.',
  'remembers-number':
    'It remembers the sequence number, {sequence}, and the reply, in case the client retries.',
  'skips-command': '{node} skips {command} at index {index}.',
  'executed-before':
    'It is a retry: {client}’s request number {sequence} was already executed at index {first}.',
  'has-other-number':
    'The request’s sequence number is {sequence}, but {client}’s session already has a higher one.',
  'answers-old-sequence': '{node} replies to the client: 503, the sequence number is out of date.',
} as const;

/** Texts about snapshots and client sessions. */
export const enSnapshotHeadlines = {
  // Snapshots
  'you-compact': 'You asked {node} to take a snapshot up to index {index}.',
  'is-to-compact': '{node} is asked to take a snapshot up to index {index}.',
  'takes-snapshot': '{node} replaces {range} with a snapshot.',
  'sends-snapshot': '{node} sends {follower} its snapshot, up to index {lastIncludedIndex}.',
  'snapshot-term-over': '{node} rejects {leader}’s snapshot: term {term} is over.',
  'ignores-snapshot':
    '{node} ignores {leader}’s snapshot, which ends at index {lastIncludedIndex}.',
  'installs-snapshot': '{node} installs {leader}’s snapshot, up to index {lastIncludedIndex}.',
  'loses-log-to-snapshot':
    '{node} wrongly replaces its log with a snapshot up to index {lastIncludedIndex}.',
  'stores-nothing': '{node} finds nothing new in {leader}’s entries.',
  'nothing-to-compact': 'That snapshot would replace none of {node}’s entries.',
  'not-applied': '{node} has not applied that entry, so a snapshot cannot include it.',

  // Client sessions
  'sends-numbered': '{client} sends {command} to {node} as its request number {sequence}.',
  'opens-session': '{node} opens a session for {client}.',
  'skips-command': '{node} skips {command} at index {index}.',
  'answers-old-sequence': '{node} replies to the client: 503, the sequence number is out of date.',
} as const;

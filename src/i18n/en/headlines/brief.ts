/** Titles without their reason, and Raft's rules. A rule says what a server must do, so no bug makes it false. */
export const enBriefHeadlines = {
  // Elections
  'denies-vote': '{node} denies {candidate} its vote in term {term}.',
  'denies-pre-vote': '{node} would not vote for {candidate}.',
  'ignores-candidate': '{node} ignores {candidate}’s request for a vote.',
  'leader-steps-down': '{node} steps down.',
  'vote-rule':
    'A server has one vote per term, and only for a log at least as up to date as its own.',
  'count-rule': 'To win, a candidate must get votes from a majority.',
  'support-rule': 'A server may start the election only once a majority has said yes.',
  'pre-vote-rule':
    'A server may say yes only if it hears from no leader, and the candidate’s log is up to date.',
  'pre-vote-term-rule': 'A pre-vote must be for a term that the voter has not reached yet.',
  'last-term-rule':
    'A candidate’s log must be at least as up to date as the voter’s, and the last entry’s term counts first.',
  'log-length-rule':
    'If both logs end in the same term, the candidate’s must be at least as long as the voter’s.',
  'old-term-rule': 'A server rejects every request from a term before its own.',
  'new-term-rule': 'A server that learns of a later term must become a follower in that term.',
  'removed-leader-rule':
    'A leader that is being removed stays until it knows that the change is committed.',

  // Logs
  'rejects-message': '{node} rejects {leader}’s message.',
  'keeps-log': '{node} stores nothing new.',
  'goes-back': '{node} goes further back in its log for {follower}.',
  'hears-nothing-new': '{node} learns nothing new from {follower}’s reply.',
  'commits-entry': '{node} commits entry {to}.',
  'commits-up-to': '{node} commits up to entry {to}.',
  'heartbeat-rule': 'Heartbeats tell the followers that their leader is still alive.',
  'match-rule':
    'A follower accepts a message only if it has the entry that the message follows on from.',
  'first-entry-rule': 'At the start of the log, there is no earlier entry that must match.',
  'mismatch-rule':
    'A follower must have the entry that a message follows on from, so {leader} must start further back.',
  'retry-rule': 'After each rejection, a leader tries an earlier entry, until the logs match.',
  'overwrite-rule':
    'Where two logs differ, the leader’s wins from there on. Only uncommitted entries may be lost this way.',
  'confirmation-rule': 'A reply confirms the log only as far as its request reached.',
  'commit-rule':
    'A leader commits an entry from its current term as soon as a majority confirms it.',
  'earlier-entries-rule': 'Earlier entries are committed with it.',
  'joint-rule': 'During a joint change, the old and the new voters must each agree by a majority.',
  'own-term-rule':
    'A leader can mark an earlier term’s entry only along with one from its own term.',
  'apply-rule': 'The leader’s message says so, and {node} now applies its log up to entry {to}.',

  // Snapshots
  'snapshot-rule':
    'A server can discard applied entries once it has saved the state that they produced.',
  'send-snapshot-rule': 'A leader sends its snapshot when it has discarded the next entry to send.',
  'old-snapshot-rule': 'A server needs no snapshot of entries that it already knows are committed.',

  // Clients
  'takes-read': '{node} receives the read {command}.',
  'answers-read': '{node} answers {command}.',
  'read-rule': 'Before it answers a read, a leader must check that it has not been replaced.',
  'first-read-rule':
    'A leader cannot be sure which entries are committed until it commits one of its own.',
  'session-rule':
    'Each numbered request takes effect at most once, and never after a later one from the same client.',
  'replies-value': '{node} replies to the client with the value {result}.',
  'replies-no-value': '{node} tells the client that there is no value.',
  'replies-to-several': '{node} replies to {count} waiting {count|request|requests}.',
  'rejects-request': '{node} rejects the client’s request.',
  'replies-overwritten': '{node} tells the client that its entry was overwritten.',
  'replies-unreachable': '{node} tells the client that the leader cannot be reached.',
  'replies-unknown': '{node} tells the client that the outcome is unknown.',
  'leader-rule': 'A request must reach a leader.',
  'handover-rule': 'A leader accepts no requests during a handover.',
} as const;

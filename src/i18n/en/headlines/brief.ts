/** Brief texts for the headline while playback is paused: titles, the reason in each case, and Raft's rules. */
export const enBriefHeadlines = {
  // Elections
  'denies-vote': '{node} refuses to vote for {candidate} in term {term}.',
  'denies-pre-vote': '{node} would not vote for {candidate}.',
  'ignores-candidate': '{node} ignores {candidate}’s request for a vote.',
  'because-heard': 'That is because {heard}.',
  'leader-steps-down': '{node} steps down.',
  'contact-confirmed': 'In the last {within} ms, it confirmed contact with only {share}.',
  'own-vote-taken': '{node} has already voted for itself in this term.',
  'vote-taken': '{node} has already voted for {votedFor} in this term.',
  'vote-rule': 'A server votes once per term.',
  'count-rule': 'To win, a candidate must get votes from a majority.',
  'support-rule': 'A server may start the election only once a majority has said yes.',
  'pre-vote-rule':
    'A server may say yes only if it hears from no leader, and the candidate’s log is up to date.',
  'pre-vote-term-rule': 'A pre-vote must be for a term that the voter has not reached yet.',
  'last-term-rule': 'The log that ends in the later term is more up to date.',
  'log-length-rule': 'If the last terms are equal, the longer log is more up to date.',
  'old-term-rule': 'A server rejects every request from a term before its own.',
  'new-term-rule': 'A server that sees a later term must become a follower in that term.',
  'removed-leader-rule':
    'A leader that is being removed stays until it knows that the change is committed.',

  // Logs
  'rejects-message': '{node} rejects {leader}’s message.',
  'message-of-old-term':
    'The message is from term {term}, but {node} is already in term {currentTerm}.',
  'lacks-previous': 'The message continues after entry {prevLogIndex}, which {node} does not have.',
  'previous-differs':
    'Its entry {prevLogIndex} is from term {ownTerm}, but {leader}’s is from term {prevLogTerm}.',
  'follower-rejected': '{follower} replied that its log does not match.',
  'keeps-log': '{node} stores nothing new.',
  'goes-back': '{node} tries again with {follower}, starting at entry {nextIndex}.',
  'hears-nothing-new': '{node} learns nothing new from {follower}’s reply.',
  'commits-entry': '{node} commits entry {to}.',
  'commits-up-to': '{node} commits up to entry {to}.',
  'heartbeat-rule': 'Heartbeats tell the followers that their leader is still alive.',
  'logs-agree': 'Both logs agree at entry {prevLogIndex}, so {node} accepts the message.',
  'first-entry-rule': 'At the start of the log, there is no earlier entry that must match.',
  'mismatch-rule': 'The logs must agree at that entry, so {leader} has to try an earlier one.',
  'retry-rule': 'After each rejection, a leader tries an earlier entry, until the logs match.',
  'overwrite-rule': 'A follower deletes a conflicting entry, and all entries after it.',
  'confirmation-rule': 'A reply confirms the log only as far as its request reached.',
  'commit-rule':
    'A leader commits an entry from its current term as soon as a majority confirms it.',
  'earlier-entries-rule': 'Earlier entries are committed with it.',
  'joint-rule': 'During a joint change, the old and the new voters must each agree by a majority.',
  'own-term-rule':
    'Entry {index} is from an older term, so {node} must first commit an entry from its own term.',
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

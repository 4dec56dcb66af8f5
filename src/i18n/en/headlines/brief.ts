/** Brief texts for the headline while playback is paused: titles, the reason in each case, and Raft's rules. */
export const enBriefHeadlines = {
  // Elections
  'denies-vote': '{node} refuses to vote for {candidate} in term {term}.',
  'denies-pre-vote': '{node} would not vote for {candidate}.',
  'ignores-candidate': '{node} ignores {candidate}’s request for a vote.',
  'leader-steps-down': '{node} steps down.',

  // Logs
  'rejects-message': '{node} rejects {leader}’s message.',
  'keeps-log': '{node} stores nothing new.',
  'goes-back': '{node} tries again with {follower}, starting at entry {nextIndex}.',
  'hears-nothing-new': '{node} learns nothing new from {follower}’s reply.',
  'commits-entry': '{node} commits entry {to}.',
  'commits-up-to': '{node} commits up to entry {to}.',

  // Clients
  'takes-read': '{node} receives the read {command}.',
  'answers-read': '{node} answers {command}.',
  'replies-value': '{node} replies to the client with the value {result}.',
  'replies-no-value': '{node} tells the client that there is no value.',
  'replies-to-several': '{node} replies to {count} waiting {count|request|requests}.',
  'rejects-request': '{node} rejects the client’s request.',
  'replies-overwritten': '{node} tells the client that its entry was overwritten.',
  'replies-unreachable': '{node} tells the client that the leader cannot be reached.',
  'replies-unknown': '{node} tells the client that the outcome is unknown.',
} as const;

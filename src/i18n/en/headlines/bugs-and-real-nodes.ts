/** Texts about bugs, edited lines and real nodes. */
export const enBugAndRealNodeHeadlines = {
  'timer-reset-wrong': 'It resets its election timer anyway, which correct Raft would not do.',
  'voted-already-wrong':
    'It already voted for {votedFor} in this term: correct Raft would deny this vote.',
  'log-behind-wrong':
    'Its own log is more up to date than {candidate}’s: correct Raft would deny this vote.',
  'log-up-to-date-wrong': '{node} denies its vote to {candidate}, whose log is up to date.',
  'logs-ended-wrong':
    'When {candidate} asked, its log {theirs}; {node}’s log {own}. Correct Raft would vote for {candidate}.',
  'counted-twice-wrong': 'It had already counted this vote: correct Raft counts each voter once.',
  'old-vote-wrong': 'The reply belongs to term {requestTerm}: correct Raft would not count it.',
  'wins-wrong':
    '{node} leads term {term}, counting {votes} of {clusterSize} {clusterSize|vote|votes}.',
  'late-vote-wrong':
    'The vote it just counted is from an earlier term: correct Raft would not count it.',
  'too-few-votes-wrong':
    'These votes do not come from a majority: correct Raft would not make it leader.',
  'no-conflict-wrong':
    'Nothing the leader sent conflicts with its log: correct Raft would delete nothing.',
  'tail-kept-wrong':
    'There is a conflict: correct Raft would also delete every entry that follows.',
  'no-match-wrong':
    'It does not have the leader’s entry {prevLogIndex}: correct Raft would reject this request.',
  'stored-already-wrong':
    'It appends entries that it already has: correct Raft appends only new ones.',
  'refused-wrong':
    'But {follower} rejected the request: correct Raft would retry from an earlier index.',
  'older-reply-wrong': 'The reply belongs to an earlier term: correct Raft would not count it.',
  'vouches-for-less-wrong':
    'The reply only confirms entries up to index {vouched}: correct Raft would not count later entries.',
  'earlier-term-wrong':
    'The entry is from an earlier term: correct Raft would wait for an entry from the leader’s own term.',
  'too-few-copies-wrong':
    'That is not a majority: correct Raft would not mark it as committed yet.',
  'commits-beyond-wrong':
    'The leader had committed up to entry {leaderCommit}, but its request confirms the log only up to index {vouched}. Correct Raft would mark nothing past that index as committed.',

  'no-line-edited': 'Every server follows Figure 2 again.',
  'line-edited': 'Every server now follows Figure 2 with one line changed.',
  'lines-edited': 'Every server now follows Figure 2 with {count} lines changed.',
  'no-bugs': 'The servers no longer have any bugs.',
  'no-bug-in': '{node} no longer has a bug.',
  'bug-in-all': 'Every server now has a bug: {mistake}.',
  'bug-in': '{node} now has a bug: {mistake}.',

  // Real nodes
  seen: '{node} is connected: term {term}, {log}.',
  'seen-again': 'The page can see {node}’s state again: term {term}, {log}.',
  'seen-restarted': '{node} was restarted: term {term}, {log}.',
  'empty-log': 'empty log',
  'so-many-entries': '{entries} {entries|entry|entries}',
  'begins-empty': 'It starts with no saved state.',
  'starts-with':
    'Its log ends at index {entries}, and is marked as committed up to entry {commitIndex}.',
  'saves-commit-index': 'Unlike Figure 2, this implementation saves that mark on disk.',
  'out-of-reach': '{node} cannot be reached.',
  'process-or-way-gone': 'Either its process or the connection is down.',
  'shown-as-last-seen': 'Its last known state is shown.',
  'answers-rejected': '{node} replies to the client that the command was rejected.',
  'fault-requested': '{node} is told to {action}.',
  'link-fault-requested': '{node} is told to {action} to {peer}.',
  pause: 'pause',
  resume: 'resume',
  cut: 'cut its links',
  heal: 'heal its links',
  stop: 'stop',
  start: 'start',
} as const;

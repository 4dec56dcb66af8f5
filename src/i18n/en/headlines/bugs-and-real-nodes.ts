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
  // Lines of a real server's log file
  'logged-vote': 'vote',
  'logged-pre-vote': 'pre-vote',
  'logged-in-term': ' in term {term}',
  'logged-begins': 'The log file begins here.',
  'logged-only':
    'Only what it records is shown. Lines may be missing, and the cluster may have more servers.',
  'logged-starts': '{node} starts{inTerm}.',
  'logged-stops': '{node} shuts down.',
  'logged-falls-silent': 'The file shows nothing more from {node} until it restarts.',
  'logged-no-crash': 'When it stopped is not recorded.',
  'logged-members': '{node} updates its list of voters.',
  'logged-follower': '{node} becomes a follower{inTerm}.',
  'logged-pre-candidate': '{node} starts a pre-vote.',
  'logged-candidate': '{node} becomes a candidate{inTerm}.',
  'logged-leader': '{node} becomes the leader{inTerm}.',
  'logged-no-term': 'Its term is not recorded.',
  'logged-asks': '{node} asks {peer} for a {vote}{inTerm}.',
  'logged-grants': '{node} gives its {vote} to {peer}{inTerm}.',
  'logged-rejects': '{node} rejects {peer}’s request for a {vote}{inTerm}.',
  'logged-ignores': '{node} ignores {peer}’s request for a {vote}.',
  'logged-has-leader': 'As far as {node} knows, the cluster still has a leader.',
  'logged-has-voted': 'It has already voted in this term.',
  'logged-not-voter': 'It does not know {peer} as a voter.',
  'logged-log-behind': '{peer}’s log is behind its own.',
  'logged-ends':
    '{peer}’s log is behind: it ends with entry {index} from term {logTerm}, and {node}’s ends with entry {ownIndex} from term {ownTerm}.',
  'logged-no-reason': 'The reason is not recorded.',
  'logged-gets-vote': '{node} receives {peer}’s {vote}{inTerm}.',
  'logged-gets-rejection': '{node} learns that {peer} has refused its {vote}{inTerm}.',
  'logged-sees-term': '{node} hears of a higher term from {peer}, and is now a follower{inTerm}.',
  'logged-ignores-old-term': '{node} ignores a message that {peer} sent in an earlier term.',
  'logged-finds-newer-term': '{node} learns that {peer} is in a higher term.',
  'logged-follows': '{node} learns that {peer} is the leader{inTerm}.',
  'logged-loses-leader': '{node} no longer regards {peer} as the leader.',
  'logged-times-out': '{node}’s election timer runs out.',
  'logged-loses-quorum': '{node} steps down, because it has not heard from a majority.',
  'logged-cannot-reach': '{node} fails to reach {peer}.',
} as const;

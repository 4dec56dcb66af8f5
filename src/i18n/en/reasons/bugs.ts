/** The reasons about bugs, edited rules and violated safety properties. */
export const enBugReasons = {
  'same-term': 'It stays in the same term, but correct Raft would start a new one.',
  'voted-already-wrong':
    'It already voted for {votedFor} in this term: correct Raft would deny this vote.',
  'log-behind-wrong':
    'Its own log is more up to date than {candidate}’s: correct Raft would deny this vote.',
  'non-voter-wrong': 'Ongaro’s thesis says not to check that list, because it may be out of date.',
  'adopts-term-wrong': 'It adopts term {term} anyway, which correct Raft would not do.',
  'logs-ended-wrong':
    'When {candidate} asked, its log {theirs}; {node}’s log {own}. Correct Raft would vote for {candidate}.',
  'timer-reset-wrong': 'It resets its election timer anyway, which correct Raft would not do.',
  'would-vote-wrong': 'It is the leader or has recently heard from one: correct Raft would say no.',
  'counted-twice-wrong': 'It had already counted this vote: correct Raft counts each voter once.',
  'old-vote-wrong': 'The reply belongs to term {requestTerm}: correct Raft would not count it.',
  'support-as-vote-wrong':
    'The election has already started: correct Raft would not count a pre-vote reply.',
  'late-vote-wrong':
    'The vote it just counted is from an earlier term: correct Raft would not count it.',
  'one-majority-wrong': 'That is not a majority of each set: correct Raft would wait.',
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
  'no-op-term-wrong':
    'It labels the entry with term {term}: correct Raft would use the leader’s own term.',
  'stores-in-transfer-wrong':
    'It is handing over leadership: correct Raft would not accept requests now.',
  'refused-wrong':
    '{follower} had rejected the request: correct Raft would retry from an earlier index.',
  'older-reply-wrong': 'The reply belongs to an earlier term: correct Raft would not count it.',
  'entry-replaced-wrong':
    '{follower} meant entry {index} from term {oldTerm}, but {node}’s entry {index} is now from term {term}: correct Raft would not count this reply.',
  'vouches-for-less-wrong':
    'The reply only confirms entries up to index {vouched}: correct Raft would not count later entries.',
  'earlier-term-wrong':
    'The entry is from an earlier term: correct Raft would wait for an entry from the leader’s own term.',
  'too-few-copies-wrong':
    'That is not a majority: correct Raft would not mark it as committed yet.',
  'commits-beyond-wrong':
    'The request confirms the log only up to index {vouched}. Correct Raft would mark nothing past that index as committed.',
  'successor-behind-wrong': '{to} has not confirmed every entry: correct Raft would wait.',
  'snapshot-new-wrong':
    'It knows of commits only up to entry {commitIndex}: correct Raft would install the snapshot.',
  'switches-directly-wrong':
    'Several voters change without joint consensus: correct Raft never allows that.',
  'unedited-would': 'With the original rules, it would {would}.',
  'correct-would': 'In correct Raft, it would {would}. Bug: {bug}.',
  'edit-made-it': 'Because of an edit, {node} {does}, whereas it would otherwise {would}.',
  'bug-made-it': 'Because of a bug, {node} {does}, whereas correct Raft would {would}.',
  'read-expired-wrong': '{node} trusts its lease, which in correct Raft would have expired by now.',
  'read-has-yielded-wrong':
    '{node} has told another server to take over: correct Raft would no longer trust its lease.',
  'read-no-commit-in-term-wrong':
    'In correct Raft, the leader first commits an entry from its own term.',
  'read-too-few-wrong': 'That is too few: correct Raft would wait for more replies.',
  'snapshot-old-wrong':
    'It already knew that those entries are committed: correct Raft would ignore the snapshot.',
  'snapshot-tail-deleted-wrong':
    'Its log had the snapshot’s last entry, so correct Raft would keep the later entries.',
  'snapshot-tail-kept-wrong':
    'Its log conflicts with the snapshot: correct Raft would delete the later entries too.',
  'own-error': 'The server’s own code threw this error.',
  'raft-skips-no-op': 'In Raft, the state machine skips a new leader’s empty entry.',
  'raft-checks-length':
    'In Raft, a follower first checks that its log reaches prevLogIndex, which is {prevLogIndex} here. If it does not, the follower rejects the request.',
  'raft-checks-previous':
    'The request has prevLogIndex {prevLogIndex}. In Raft, a follower checks only the term of that entry.',
  'raft-compares-shared':
    'It was checking its log for conflicts. Raft compares only the indexes that are in both the log and the request.',
  'raft-commits-own':
    'It was deciding which entries to commit. In Raft, a leader checks only the entries that are in its log.',
  'raft-bounds-commit':
    'It set commitIndex to {commitIndex} and tried to apply entry {index}. In Raft, commitIndex never passes the end of the log.',
  'raft-bounds-next':
    'Its nextIndex for {follower} is {nextIndex}. In Raft, nextIndex is at most the leader’s last index plus 1.',
  'raft-reads-own': 'In Raft, a server reads only entries that it has.',
  'rule-log-matching-over-time':
    'Broken rule: logs that share an entry’s index and term are identical up to that entry, even at different times.',
  'rule-same-state': 'Broken rule: the same entries must lead to the same state on every server.',
  'lease-was-broken':
    'The election {count|timer|timers} of {nodes} {count|was|were} forced to expire early, so a new leader was elected during {leader}’s lease.',
  'rule-election-safety': 'Broken rule: at most one leader can be elected in a given term.',
  'rule-exactly-once':
    'Broken rule: a numbered request must be executed at most once, however often the client retries.',
  'rule-fresh-reads':
    'Broken rule: a read must see every write that finished before the read began.',
  'rule-leader-append-only':
    'Broken rule: a leader never overwrites or deletes entries in its log; it only appends.',
  'rule-leader-completeness':
    'Broken rule: an entry committed in one term is in the log of every leader of a later term.',
  'rule-log-matching':
    'Broken rule: if two logs have an entry with the same index and term, they are identical up to that entry.',
  'rule-state-machine-safety':
    'Broken rule: once a server has applied an entry at an index, no other server applies a different one there.',
} as const;

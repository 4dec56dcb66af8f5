/** The reasons about timeouts, votes and terms. */
export const enElectionReasons = {
  'has-support':
    '{node} has received enough pre-votes, so it raises its term and asks for real votes.',
  'was-asked-to-lead': '{node} was asked by the leader to take over.',
  'new-term-alone': '{node} is the only voter, so its own vote is enough.',
  'candidate-rule': 'A candidate votes for itself, and asks the others for their votes.',
  'no-majority-within':
    '{node} did not get a majority within {ms} ms, so it tries again in a new term.',
  'timer-ran-out':
    'No heartbeat reset {node}’s election timer for {ms} ms, so it ran out. {node} votes for itself, and asks the others for their votes.',
  'stays-in-term': '{node} stays in term {currentTerm} until a majority says yes.',
  'no-answer-yet': '{node} asked {ms} ms ago, and is still waiting for a reply.',
  'vote-was-free':
    '{node} has no other vote on record for term {term}, and {candidate}’s log is not behind its own.',
  'had-asked': '{candidate} had asked before.',
  'would-vote-because':
    '{node} hears from no leader, and {candidate}’s log is not behind its own. A pre-vote changes nobody’s term.',
  'yes-in-both':
    '{node} is backed by {oldCount} of the old voters (it needs {oldNeeded}) and {votes} of the new (it needs {needed}).',
  'count-rule': 'To win, a candidate must get votes from a majority.',
  'support-rule': 'A server may start the election only once a majority has said yes.',
  'completes-transfer': 'This completes the handover.',
  'joint-rule': 'During a joint change, the old and the new voters must each agree by a majority.',
  'is-majority': 'That is a majority.',
  'higher-term-wins':
    '{node} was in term {from}, and a server that sees a later term must become a follower in that term.',
  'sent-snapshot': '{leader} sent it an InstallSnapshot for this term, which only a leader does.',
  'is-leader': '{leader} sent it an AppendEntries for this term, which only a leader does.',
  'reply-of-older-term':
    'It is now in term {currentTerm}, and replies to requests from earlier terms don’t count.',
  'late-vote': 'This late reply changes nothing.',
  'answer-is-no-vote': 'A pre-vote reply never counts as a vote.',
  'pre-vote-term-rule':
    '{nodes} {count|is|are} already in term {currentTerm}, and a pre-vote must be for a later term.',
  'is-in-term':
    '{nodes} {count|is|are} already in term {currentTerm}, so a request from term {term} is out of date.',
  'one-vote':
    '{node} has already voted for {whom} in term {term}, and a server votes only once per term.',
  'all-have-voted': '{nodes} {count|has|have} already voted in term {term}.',
  'all-have-leader': '{nodes} {count|assumes|assume} that there is still a leader.',
  'leader-is-active': '{node} opposes an election while a leader may still be active.',
  'because-heard': '{node} opposes an election, because {heard}.',
  'empty-log-is-behind':
    '{candidate}’s log is empty, but {nodes} {count|has|have} entries. A server refuses a candidate whose log is behind its own.',
  'longer-log':
    'With equal last terms, the longer log is more up to date. {candidate}’s ends at entry {lastLogIndex}, but {nodes} {count|has|have} entry {ownLastLogIndex}.',
  'later-log':
    '{candidate}’s last entry is from term {lastLogTerm}, but {nodes} {count|has|have} one from term {ownLastLogTerm}. The later term counts as more up to date.',
  'logs-ended': 'When {candidate} asked, its log {theirs}; {node}’s log {own}.',
} as const;

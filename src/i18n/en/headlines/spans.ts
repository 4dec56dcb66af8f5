/** Texts about several events together, and about what keeps the cluster from making progress. */
export const enSpanHeadlines = {
  // Clauses, which follow the names of one or more servers
  'clause-votes-in-term': '{servers|votes|vote} for {candidate} in term {term}',
  'clause-refuses-in-term': '{servers|refuses|refuse} to vote for {candidate} in term {term}',
  'clause-refuses-second-vote': '{servers|refuses|refuse} to vote twice in term {term}',
  'clause-would-vote': 'would vote for {candidate}',
  'clause-would-not-vote': 'would not vote for {candidate}',
  'clause-follows': '{servers|follows|follow} {leader} in term {term}',
  'clause-counts-votes':
    'hears from {repliers}, and has {votes} of {needed} needed {needed|vote|votes}',
  'clause-records-copies': 'records that {repliers} {count|has|have} entry {matchIndex}',
  'clause-goes-back': 'tries again with {repliers}, starting at entry {nextIndex}',

  // Votes for rival candidates
  'votes-for-two': 'In term {term}, {first}, while {second}.',
  'vote-for': '{servers} {count|votes|vote} for {candidate}',
  'votes-for-several': '{nodes} vote for different candidates in term {term}.',

  // Why servers rejected a request
  'all-in-later-term': '{nodes} {count|is|are} already in a later term.',
  'all-have-voted': '{nodes} {count|has|have} already voted in term {term}.',
  'all-have-newer-logs':
    '{nodes} {count|has a|have} more up-to-date {count|log|logs} than {candidate}.',
  'all-have-leader': '{nodes} {count|assumes|assume} that there is still a leader.',
  'all-logs-too-short':
    '{nodes} had no entry {prevLogIndex}, because {count|its log was|their logs were} too short.',
  'all-logs-differ':
    '{nodes} had an entry {prevLogIndex} from term {ownTerm}, but {leader}’s is from term {prevLogTerm}.',
  'timers-keep-running': 'The election timers of {nodes} keep running.',

  // Rules that several servers have followed
  'voters-rule':
    'A server votes once per term, and only for a log at least as up to date as its own.',
  'followers-store-rule':
    'A follower stores new entries only if it has the leader’s entry just before them.',
  'followers-learn-rule': 'A follower learns what is committed from the leader’s messages.',
  'follow-rule': 'Only a leader sends AppendEntries, so a server follows the sender.',

  // Failed elections
  'cannot-win': '{candidate} cannot win term {term}.',
  'cannot-win-for-now': '{candidate} cannot win term {term} for now.',
  'may-still-win': '{candidate} can reach {regained} again, so it may still win term {term}.',

  // Messages without news
  'no-news': 'These messages bring no news.',
  'nothing-changes': 'No server changes its term, vote or log.',
  'only-timers-reset':
    '{nodes} only {count|resets its election timer|reset their election timers}.',
  'some-undelivered': '{count} of the messages {count|does|do} not reach a running server.',

  // Obstacles
  'majority-ends': 'No majority is left.',
  'all-in-minority': 'Elections and writes require a majority, but {causes}.',
  'in-minority': '{node} cannot reach a majority, because {causes}.',
  'hears-minority': '{node} cannot hear from a majority, because replies from {unheard} are lost.',
  'request-at-frozen': '{node} is frozen, so it cannot handle the request.',
  'two-causes': '{first}, and {second}',
  'three-causes': '{first}, {second}, and {third}',
  'cause-down': '{nodes} {count|is|are} down',
  'cause-frozen': '{nodes} {count|is|are} frozen',
  'cause-cut-off': '{nodes} {count|is|are} cut off from it',
  'cause-unreached': 'its requests to {nodes} are lost',
  'cause-links': 'links between running servers are cut',
} as const;

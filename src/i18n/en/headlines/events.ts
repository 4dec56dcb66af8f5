/** Texts about a whole event, as opposed to one of its facts. */
export const enEventHeadlines = {
  // Clauses, which follow the names of one or more servers
  'clause-sees-term': '{servers|sees|see} term {to}',
  'clause-steps-down': '{servers|steps|step} down',
  'clause-concedes': '{servers|gives up its|give up their} candidacy',
  'clause-starts-election': '{servers|starts|each start} an election in term {term}',
  'clause-becomes-leader': 'becomes the leader of term {term}',
  'clause-votes': '{servers|votes|vote} for {candidate}',
  'clause-refuses-vote': '{servers|refuses|refuse} to vote for {candidate}',
  'clause-rejects': '{servers|rejects|reject} {leader}’s message',
  'clause-appends': 'appends entry {index}',
  'clause-appends-no-op': 'appends a no-op as entry {index}',
  'clause-deletes': '{servers|deletes its|delete their} {range}',
  'clause-stores': '{servers|stores|store} {range} from {leader}',
  'clause-commits': '{servers|commits|commit} {range}',
  'clause-learns-commit': '{servers|learns|learn} that {range} {count|is|are} committed',
  'clause-takes-snapshot': '{servers|takes|each take} a snapshot up to entry {lastIncludedIndex}',
  'clause-installs-snapshot':
    '{servers|installs|install} a snapshot up to entry {lastIncludedIndex}',

  // Elections
  'own-term-ended': '{node}’s own term {from} is over, so it becomes a follower.',
  'retry-due': 'Its timer for repeating requests ran out at {at} ms.',
  'deciding-vote': '{voter}’s vote completes a majority.',
  'announces-itself': '{node} sends heartbeats at once, to announce that it is the leader.',
  'knows-leader-now': '{node} now knows that {leader} is the leader of term {term}.',

  // Replication
  'heartbeat-due': '{node}’s heartbeat timer ran out at {at} ms.',
  'clock-skips':
    'Each forced timer moves {node}’s own clock forward, and {node} counts that time as waiting.',
  'heartbeats-with-range': '{node} sends heartbeats, with {range} for {followers}.',
  'heartbeats-with-entries': '{node} sends heartbeats, with entries for {followers}.',
  'heartbeats-with-commit': '{node} sends heartbeats to announce that entry {index} is committed.',
  'resends-until-confirmed': 'A leader keeps sending an entry until the follower confirms it.',
  'keeps-surplus':
    '{node} keeps its extra {range}, because the message contains no conflicting entry.',
  'proves-match-up-to':
    'The leader’s commit index was {leaderCommit}, but its message proves that {node}’s log matches only up to entry {end}.',
  'proves-no-match':
    'The leader’s commit index was {leaderCommit}, but its message does not prove that any of {node}’s entries match.',
  'later-entries-unproven': '{node}’s later entries could be wrong.',
  'keeps-later-entries':
    'The request ends earlier, but nothing in it conflicts, so {node} keeps {range}.',
  'commit-index-stays':
    '{node}’s commit index stays at {commitIndex}, because a request never lowers it.',
  'reply-confirms-less':
    'The reply is out of date: {node} has already recorded that {follower} has entry {matchIndex}.',
  'copies-of-older-term':
    'Counting copies does not commit entry {index}, because it is from term {term}, not {currentTerm}.',
  'write-removes-surplus':
    'Heartbeats do not remove {count|it|them}, but {leader}’s next write will.',
  'counts-copy':
    '{node} counts {follower}’s copy of entry {matchIndex}: that makes {count}, but it needs {needed}.',
  'waits-for-majority': 'A leader waits for a majority before it commits an entry.',
  'counts-extra-copy':
    '{node} counts {follower}’s copy of entry {matchIndex}: that makes {count} {count|copy|copies}.',
  'copy-after-commit': '{node} had already marked this entry as committed.',
  'deciding-copy': 'After {follower}’s reply, {node} counts {share} that have entry {to}.',
} as const;

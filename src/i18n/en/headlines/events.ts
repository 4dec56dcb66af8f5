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

  // Replication
  'heartbeats-with-range': '{node} sends heartbeats, with {range} for {followers}.',
  'heartbeats-with-entries': '{node} sends heartbeats, with entries for {followers}.',
  'heartbeats-with-commit': '{node} sends heartbeats to announce that entry {index} is committed.',
  'counts-copy':
    '{node} counts {follower}’s copy of entry {matchIndex}: that makes {count}, but it needs {needed}.',
  'counts-extra-copy':
    '{node} counts {follower}’s copy of entry {matchIndex}: that makes {count} {count|copy|copies}.',
  'steps-down-and': '{nodes} steps down and {clause}.',
  'clause-replaces': '{servers|replaces|replace} {old} with {next}',
} as const;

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
    'gets {count} {count|reply|replies}, and has {votes} of {needed} needed {needed|vote|votes}',
  'clause-records-copies': 'records that {repliers} {count|has|have} entry {matchIndex}',
  'clause-goes-back': 'tries again with {repliers}, starting at entry {nextIndex}',

  // Votes for rival candidates
  'votes-for-two': 'In term {term}, {first}, while {second}.',
  'vote-for': '{servers} {count|votes|vote} for {candidate}',
  'votes-for-several': '{nodes} vote for different candidates in term {term}.',

  // Failed elections
  'cannot-win': '{candidate} cannot win term {term}.',
  'cannot-win-for-now': '{candidate} cannot win term {term} for now.',

  // Messages without news
  'no-news': 'These messages bring no news.',

  // Obstacles
  'majority-ends': 'No majority is left.',
  'two-causes': '{first}, and {second}',
  'three-causes': '{first}, {second}, and {third}',
  'cause-down': '{nodes} {count|is|are} down',
  'cause-frozen': '{nodes} {count|is|are} frozen',
  'cause-cut-off': '{nodes} {count|is|are} cut off from it',
  'cause-unreached': 'its requests to {nodes} are lost',
  'cause-links': 'links between running servers are cut',
  'servers-do': '{nodes} {clause}.',
  'servers-do-both': '{nodes} {clause} and {next}.',
  'same-for': '{title} The same goes for {others}.',
  'so-many-servers': '{count} {count|server|servers}',
} as const;

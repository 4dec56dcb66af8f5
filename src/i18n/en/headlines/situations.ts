/** Texts about the state of a cluster. */
export const enSituationHeadlines = {
  'one-node': 'One server, no leader yet.',
  'three-nodes': 'Three servers, no leader yet.',
  nodes: '{nodes} servers, no leader yet.',

  'no-majority': 'Too few servers are running for a majority.',
  'no-connected-majority':
    'No leader can be elected: no server is connected to {needed} of the {nodes}.',

  'split-without': 'Split vote in term {term}, and no reply from {absent}.',
  split: 'Split vote in term {term}: no candidate can get a majority.',
  'votes-each': '{candidates} got {votes} each.',
  'vote-shares': '{shares}.',
  'vote-share': '{candidate} got {votes}',
  'single-vote': 'one vote',
  'two-votes': 'two votes',
  'more-votes': '{count} votes',

  campaign: '{candidates} {count|asks|ask} for votes in term {term}.',
  leaderless: 'There is no leader.',
  'leads-by-report': 'According to {followers}, {leader} leads term {term}.',
  'partly-seen': 'The page cannot see the whole cluster.',

  replicating: '{leader} needs {needed} of {nodes} servers to confirm {command}.',
  withheld: '{leader} cannot mark {command} as committed yet, although a majority has it.',

  'is-leading': '{leader} leads term {term}.',
  unheard: '{leader} leads term {term}, but cannot reach a majority.',
  'hears-too-few': '{leader} cannot confirm a new write, because replies to it are lost.',
  'change-was-undone': 'The change was undone: {nodes} {count|is not a member|are not members}.',
} as const;

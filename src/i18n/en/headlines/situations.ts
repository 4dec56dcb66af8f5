/** Texts about the state of a cluster. */
export const enSituationHeadlines = {
  'one-node': 'One server, no leader yet.',
  'three-nodes': 'Three servers, no leader yet.',
  nodes: '{nodes} servers, no leader yet.',
  'need-leader': 'They must all hold the same data, so they need a leader.',
  'timer-starts-election': 'When a server’s election timer runs out, it tries to become leader.',

  'no-majority': 'Too few servers are running for a majority.',
  'up-and-needed': '{up} up, {needed} needed: new elections and new writes cannot succeed.',
  'up-and-removable':
    '{up} up, {needed} needed: writes must wait until another server runs, or until the leader removes one that does not.',
  'no-connected-majority':
    'No leader can be elected: no server is connected to {needed} of the {nodes}.',
  'waits-for-links': 'New writes cannot succeed until a majority is connected again.',

  'split-without': 'Split vote in term {term}: without {absent}, nobody can get a majority.',
  split: 'Split vote in term {term}: no candidate can get a majority.',
  'votes-each': '{candidates} got {votes} each.',
  'vote-shares': '{shares}.',
  'vote-share': '{candidate} got {votes}',
  'single-vote': 'one vote',
  'two-votes': 'two votes',
  'more-votes': '{count} votes',
  'timeouts-break-tie': 'New random timeouts should break the tie.',
  'next-timer': 'The next server to time out starts a new election.',

  campaign: '{candidates} {count|asks|ask} for votes in term {term}.',
  needs:
    '{candidates} {count|needs|each need} {needed} of {nodes} votes, including {count|its|their} own.',
  leaderless: 'There is no leader.',
  'leads-by-report': 'According to {followers}, {leader} leads term {term}.',
  'known-by-messages': 'The page cannot read {leader}’s state, and sees only its messages.',
  'partly-seen': 'The page cannot see the whole cluster.',
  'state-unknown': 'The current state of {unseen} is unknown.',
  'progress-needs-majority': 'Raft makes progress only while a majority is running and connected.',

  replicating: '{leader} needs {needed} of {nodes} servers to confirm {command}.',
  'too-few-reached': 'For now, it cannot reach a majority.',
  'own-copy': 'So far the leader knows of one copy, its own.',
  copies: 'So far the leader knows of {copies} copies.',
  withheld: '{leader} cannot mark {command} as committed yet, although a majority has it.',
  'committed-before': 'The entry is committed already, but {leader} cannot know that yet.',
  'entry-from-earlier-term':
    'The entry is from term {entryTerm}, and {leader} counts copies only of entries from its own term, {term}.',

  'is-leading': '{leader} leads term {term}.',
  'only-node': 'It is the only server.',
  heartbeats: '{leader}’s heartbeats show that it is still alive.',
  unheard: '{leader} leads term {term}, but cannot reach a majority.',
  'leader-frozen': '{leader} is frozen and sends nothing.',
  reached: '{leader}’s messages reach {reached} of {nodes} servers, including itself.',
  'hears-too-few': '{leader} cannot confirm a new write, because replies to it are lost.',
  'heartbeats-prevent-election':
    '{leader}’s heartbeats still get through, and keep its followers from starting an election.',
  'change-was-undone': 'The change was undone: {nodes} {count|is not a member|are not members}.',
  'still-use-change':
    '{nodes} {count|is still a voter according to its log, so it keeps|are still voters according to their logs, so they keep} trying to get elected.',
} as const;

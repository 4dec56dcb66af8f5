/** Texts about the causes of elections, and about clients that disagree with the cluster. */
export const enEpisodeNoteHeadlines = {
  'equal-timeouts': 'Every election timeout is {min} ms, so servers tend to time out together.',
  'close-timeouts': 'Timeouts differ by at most {spread} ms, so servers tend to time out together.',
  'slow-heartbeats': 'Heartbeats come every {interval} ms, but followers wait at most {max} ms.',
  'tight-heartbeats': 'Heartbeats come every {interval} ms, but a follower may wait only {min} ms.',
  'slow-votes':
    'Getting a vote takes up to {roundTrip} ms, but a candidate may wait only {min} ms.',
  'slow-link':
    '{node}’s link to {voter} is slow, so a vote takes up to {roundTrip} ms and can come too late.',
  'fast-clock':
    'A vote takes up to {roundTrip} ms, but {node}’s fast clock may allow only {wait} ms.',
  'lossy-network': 'The network drops about {percent} % of the messages.',
  'timed-out-first': '{node} timed out before it heard from {leader}.',
  'random-timeouts': 'New random timeouts end a split vote: {node} timed out first.',

  'was-elected-in': '{node} was elected in term {term}.',
  'no-op-committed': '{leader} has committed its no-op.',

  'client-unaware': 'The client stopped waiting, and does not know that {command} succeeded.',
  'added-twice': 'One request was executed twice: {key} became {result}, not {once}.',
  'executed-again': 'The client retried, so {command} was executed {earlier|twice|several times}.',
  'sessions-prevent-repeat': 'Client sessions prevent this.',
} as const;

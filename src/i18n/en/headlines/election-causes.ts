/** Texts about why a leader was replaced, once or again and again. */
export const enElectionCauseHeadlines = {
  'after-handover': '{leader} asked {node} to start an election.',
  'after-forced-timeout': '{node}’s timer was made to run out, so it started an election.',
  'after-silence': '{node} no longer heard from {leader}, so it started an election.',
  'after-fast-clock': '{node}’s fast clock made it time out early, so it started an election.',
  'after-slow-clock':
    '{leader}’s slow clock delayed its heartbeats, so {node} started an election.',
  'after-late-heartbeat':
    'No heartbeat from {leader} reached {node} in time, so {node} started an election.',

  'depose-each-other': '{nodes} keep deposing each other.',
  'keeps-forcing-elections': '{nodes} keeps forcing new elections.',
  'followers-force-elections': 'Followers keep timing out and forcing new elections.',
  'each-is-cut-off': 'They cannot hear each other, so each times out while the other leads.',
  'each-hears-late':
    'Messages between them take up to {ms} ms, so each times out while the other leads.',
  'again-by-cut-link': '{node} cannot hear {leader}, so it times out while {leader} leads.',
  'again-by-fast-clock': '{node}’s fast clock makes it time out between two heartbeats.',
  'again-by-slow-clock': '{leader}’s slow clock delays its heartbeats, so {node} times out.',
  'again-by-lost-messages': 'Some heartbeats are lost, so election timers run out.',
  'again-by-slow-messages':
    'Messages from {leader} to {node} take up to {ms} ms, so heartbeats come too late.',
  'elections-raise-term': 'Each election raises the term, which forces the leader to step down.',
} as const;

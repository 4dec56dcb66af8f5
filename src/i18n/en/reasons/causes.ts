/** The reasons about the causes of elections, obstacles and cycles. */
export const enCauseReasons = {
  'after-late-heartbeat':
    'No heartbeat from {leader} reached {node} in time, so {node} started an election.',
  'random-timeouts':
    'The votes of term {term} were split. Each server drew a new random timeout, and {node}’s ran out first.',
  'timeouts-break-tie':
    'Each candidate voted for itself. The next timeouts are random, which makes another split less likely.',
  'next-timer': 'The next server to time out starts a new election.',
  'votes-reset-timers':
    'Each vote for {candidate} resets the voter’s timer, so {voters} {count|has|have} not started an election.',
  'old-leader-has-write':
    '{node} still acts as a leader, but it cannot commit {command} without a majority.',
  'only-one-commits':
    '{deposed} {count|has|have} not heard of term {term}, and still {count|acts as a leader|act as leaders}. Only {leader} can commit new writes.',
  'still-thinks-it-leads':
    '{deposed} {count|has|have} not heard of term {term}, and still {count|acts as a leader|act as leaders}.',
  'regained-contact':
    '{candidate} regained contact with {regained}, and got the missing {count|vote|votes}.',
  'reset-comes-first':
    'A message from {leader} will reset the {count|timer|timers} of {nodes} first.',
  'reset-came-first':
    'The {count|time|times} set for {nodes} did not count, because {leader}’s message reset {count|that timer|those timers} first.',
  'reset-before-crash':
    'A message that {leader} sent before its crash has reset the {count|timer|timers} of {nodes}.',
  'reset-prevents-election':
    '{leader}’s message has reset the {count|timer|timers} of {nodes}. This is how a leader prevents elections.',
  'won-unopposed':
    '{node} timed out at {at} ms, and had a majority at {wonAt} ms, before anyone else timed out.',
  'timed-out-together':
    '{first} and {second} timed out together. Each candidate voted for itself before a request reached it.',
  'timed-out-close':
    '{first} timed out only {gap} ms before {second}. Each candidate voted for itself before a request reached it.',
  'first-but-slower':
    '{first} timed out {gap} ms before {second}, but its {count|link|links} to {voters} {count|is|are} slower, so {second}’s request arrived first.',
  'request-came-first':
    '{first} and {second} timed out together, but {node}’s request reached {voters} first.',
  'timed-out-before':
    '{first} timed out {gap} ms before {second}, and {node}’s request reached {voters} first.',
  'request-at-frozen': '{node} is frozen, so it cannot handle the request.',
  'all-in-minority': 'Elections and writes require a majority, but {causes}.',
  'heartbeats-prevent-election':
    '{leader}’s heartbeats still get through and reset its followers’ timers, but too few replies get back for a commit.',
  'hears-minority': '{node} cannot hear from a majority, because replies from {unheard} are lost.',
  'in-minority': '{node} cannot reach a majority, because {causes}.',
  'reaches-all': '{leader} can exchange messages with all its followers.',
  'majority-remains':
    '{leader} can still reach a majority: {up} of {nodes} servers, counting itself.',
  'went-to-old-leader': '{count|It|They} went to {node}, but {leader} leads a later term.',
  'stored-without-majority':
    '{leader} stored {count|it|them}, but cannot commit without a majority.',
  'waits-for-links': 'New writes cannot succeed until a majority is connected again.',
  'has-higher-term': '{node} is already in term {term}, which is higher than {leader}’s.',
  'timed-out-first': '{node} timed out before it heard from {leader}.',
  'searches-backwards':
    '{node} goes back through its log, to find the last entry that both logs share.',
  'bug-is': 'Bug: {bug}.',
  'each-is-cut-off': 'They cannot hear each other, so each times out while the other leads.',
  'each-hears-late':
    'Heartbeats between them need {ms} ms, so each times out while the other leads.',
  'elections-raise-term': 'Each election raises the term, which forces the leader to step down.',
  'new-term-rule': 'A server that sees a later term must become a follower in that term.',
  'could-not-commit':
    'Without a majority, it could not commit anything, so staying leader would only keep clients waiting.',
  'conflicted-with-leader': '{count|It|They} conflicted with the leader’s log.',
  'leader-resends': 'A leader keeps resending until each follower has all its entries.',
  'keeps-campaigning': '{node} hears no leader, so it keeps timing out and asking for votes.',
  'only-asks': '{node} only asks for pre-votes, so it stays in term {currentTerm}.',
  'no-op-settles':
    'The no-op is from {leader}’s own term, so {leader} now knows that its whole log is committed.',
  'after-crash': '{leader} crashed, so its heartbeats stopped and an election began.',
  'after-cut-link':
    'The link from {leader} to {node} was cut, so {node} got no heartbeat and timed out.',
  'after-failed-election':
    '{node} started an election that it did not win, but its higher term made {leader} step down.',
  'after-refused-election':
    '{node} was refused because its log was behind, but its higher term made {leader} step down.',
  'after-fast-clock':
    '{node}’s clock runs fast, so it timed out after only {waited} ms, between two heartbeats.',
  'deposed-by-forced-timeout':
    '{node}’s timer was forced to run out, so it started an election. {leader} stepped down when it saw the higher term.',
  'after-forced-timeout': '{node}’s timer was forced to run out, so it started an election.',
  'after-freeze': '{leader} froze, so its heartbeats stopped and an election began.',
  'after-handover': '{leader} asked {node} to start an election.',
  'after-lost-contact': '{leader} heard from too few servers, so it stepped down.',
  'after-lost-heartbeat': '{leader}’s heartbeat to {node} was lost, so {node} timed out.',
  'after-rare-heartbeats':
    '{leader} sent a heartbeat only every {ms} ms, and {node} timed out before the next one arrived.',
  'after-removal': '{leader} was removed from the voters, so it stepped down.',
  'after-slow-clock': '{leader}’s slow clock delayed its heartbeats, so {node} timed out.',
  'after-slow-heartbeat':
    '{leader}’s heartbeat needed {ms} ms to reach {node}, so {node} timed out first.',
  'again-by-cut-link': '{node} cannot hear {leader}, so it times out while {leader} leads.',
  'again-by-fast-clock': '{node}’s fast clock makes it time out between two heartbeats.',
  'again-by-lost-heartbeat':
    'Heartbeats get lost, so followers time out. Each election raises the term, which makes the leader step down.',
  'again-by-rare-heartbeats':
    'A leader sends a heartbeat only every {ms} ms, so followers time out before the next one arrives.',
  'again-by-slow-clock': '{leader}’s slow clock delays its heartbeats, so {node} times out.',
  'again-by-slow-heartbeat':
    '{leader}’s heartbeats need {ms} ms to reach {node}, so {node} times out first.',
  'lost-already-voted': '{voters} had already voted in term {term}.',
  'lost-has-leader': '{voters} refused, because a leader might still be active.',
  'lost-later-term':
    '{candidate} saw a later term, and gave up before it had counted enough votes.',
  'lost-log-behind': '{voters} refused, because {candidate}’s log was less up to date.',
  'lost-stale-term': '{voters} refused, because {candidate}’s term was out of date.',
  'equal-timeouts': 'Every election timeout is {min} ms, so servers tend to time out together.',
  'close-timeouts': 'Timeouts differ by at most {spread} ms, so servers tend to time out together.',
  'slow-votes':
    'Getting a vote takes up to {roundTrip} ms, but a candidate may wait only {min} ms.',
  'slow-link':
    '{node}’s link to {voter} is slow, so a vote takes up to {roundTrip} ms and can come too late.',
  'fast-clock':
    'A vote takes up to {roundTrip} ms, but {node}’s fast clock may allow only {wait} ms.',
  'lossy-network': 'The network drops about {percent} % of the messages.',
  'restarts-from-disk':
    '{node} has read its term, vote and log from its disk, and has started as a follower.',
} as const;

/** Texts about what became of the election timers that the user has set. */
export const enTimerResultHeadlines = {
  'heartbeat-comes-first':
    'A heartbeat from {leader} will reset the {count|timer|timers} of {nodes} first.',
  'heartbeat-came-first':
    'The {count|time|times} set for {nodes} did not count: {leader}’s heartbeat reset {count|that timer|those timers} first.',
  'message-comes-first':
    'A message from {leader} will reset the {count|timer|timers} of {nodes} first.',
  'message-came-first':
    'The {count|time|times} set for {nodes} did not count: {leader}’s message reset {count|that timer|those timers} first.',
  'reset-by-heartbeat': '{leader}’s heartbeat has reset the {count|timer|timers} of {nodes}.',
  'reset-by-message':
    '{leader}’s message has reset the {count|timer|timers} of {nodes}, as a heartbeat would.',
  'resets-prevent-elections':
    'This is how a leader prevents elections. To let the timers run out, crash {leader} first.',
  'sent-before-its-crash': 'It was already on its way when {leader} crashed.',
  'won-unopposed':
    '{node} timed out at {at} ms, and had a majority at {wonAt} ms, before anyone else timed out.',
  'timed-out-together': '{first} and {second} timed out together.',
  'timed-out-before': '{first} timed out {gap} ms before {second}.',
  'first-but-slower':
    '{first} timed out {gap} ms before {second}, but its {count|link|links} to {voters} {count|is|are} slower.',
  'request-came-first':
    '{node}’s request reached {voters} first, and it had a majority at {wonAt} ms.',
  'requests-came-late': 'Each candidate voted for itself before a request reached it.',
} as const;

/** The space-time diagram. */
export const enSpaceTime = {
  label: 'Space-time diagram',
  follow: 'Follow the playhead',
  partition: 'partition: messages end here',
  partitionShort: 'partition',
  closer: 'Zoom in to see messages: hold Ctrl and scroll, or press ].',
  standstill: (ms: string) => `by hand, with the clock stopped at ${ms} ms`,
  standstillShort: (ms: string) => `stopped at ${ms} ms`,
  timer: {
    vote: 'its vote resets timer',
    heartbeat: 'heartbeat resets timer',
    append: 'entries reset timer',
    election: 'election resets timer',
    start: 'timer starts',
  },
  short: {
    vote: 'RequestVote',
    preVote: 'pre-vote',
    transfer: 'TimeoutNow',
    snapshot: 'InstallSnapshot',
    granted: 'granted',
    refused: 'rejected',
    entries: 'AppendEntries',
    stored: 'stored',
    heartbeat: 'heartbeat',
    reply: 'reply',
    forwarded: 'forwarded',
    answer: 'reply',
    failed: 'no reply',
    lost: 'lost',
    waiting: 'waiting',
    overtaken: 'overtaken',
  },
  events: {
    election: 'starts an election',
    leader: (term: number) => `leader of term ${term}`,
    request: (command: string) => `client: ${command}`,
    store: (index: number, command: string) => `stores entry ${index} (${command})`,
    delete: (from: number, to: number) =>
      from === to ? `deletes entry ${to}` : `deletes entries ${from}–${to}`,
    commit: (index: number) => `commits entry ${index}`,
    refusal: {
      'log-behind': (id: string) => `refuses: ${id}’s log is behind`,
      'stale-term': (id: string) => `refuses: ${id}’s term is old`,
      'already-voted': () => 'refuses: already voted',
      'has-leader': () => 'refuses: a leader was active',
      'not-a-voter': () => 'refuses to vote',
    },
    rejection: { 'stale-term': 'rejects: old term', mismatch: 'rejects: logs differ' },
    defeat: {
      split: 'splits the vote',
      'no-majority': 'cannot reach a majority',
      'no-replies': 'gets too few replies',
      'too-few-for-now': 'lacks votes for now',
      'too-few-votes': 'gets too few votes',
    },
    'stuck-write': (first: string, count: number) =>
      `has no majority for ${count === 1 ? first : `${count} writes`}`,
    'lost-write': (first: string, count: number) =>
      count === 1 ? `rules out ${first}: it is lost` : `rules out ${count} writes: they are lost`,
    crash: 'crashes',
    restart: 'restarts',
    'pre-vote': (term: number) => `pre-vote for term ${term}`,
    'step-down': 'steps down',
    transfer: (to: string) => `hands over to ${to}`,
    read: 'answers a read',
    snapshot: (index: number) => `takes a snapshot up to entry ${index}`,
    install: (index: number) => `installs a snapshot up to entry ${index}`,
    duplicate: (index: number) => `skips entry ${index}`,
    members: 'changes its configuration',
  },
  copy: (index: number) => `entry ${index}`,
  lateCopy: (index: number) => `gets entry ${index}`,
  clients: 'Clients',
  /** `outcome` is a result such as "done", or the value that a read returned. */
  interval: (command: string, outcome: string) => `${command}: ${outcome}`,
  intervalSentence: (node: string, interval: string) => `Sent to ${node}, ${interval}`,
  event: (ms: string, node: string, what: string) => `${ms} ms: ${node} ${what}`,
  sentence: (from: string, to: string, word: string, sent: string, arrives: string) =>
    `${from} to ${to}: ${word}, from ${sent} to ${arrives} ms`,
  sentenceLost: (from: string, to: string, word: string, sent: string) =>
    `${from} to ${to}: ${word}, from ${sent} ms, lost on the way`,
  sentenceWaiting: (from: string, to: string, word: string, sent: string) =>
    `${from} to ${to}: ${word}, from ${sent} ms, waiting to be delivered`,
  sentenceOvertaken: (sentence: string) => `${sentence}, overtaken by a later message`,
  lists: {
    events: 'What the servers do',
    messages: 'Messages in this period',
    none: 'Nothing happens in this period.',
  },
};

export type SpaceTimeWords = typeof enSpaceTime;

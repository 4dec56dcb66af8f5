/** The space-time diagram. */
export const enSpaceTime = {
  label: 'Space-time diagram',
  follow: 'Follow the playhead',
  partition: 'partition: messages end here',
  partitionShort: 'partition',
  closer: 'Zoom in to see messages: use the mouse wheel or press ].',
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
  },
  events: {
    election: 'starts an election',
    leader: (term: number) => `leader of term ${term}`,
    request: (command: string) => `client: ${command}`,
    commit: (index: number) => `commits entry ${index}`,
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
  event: (ms: string, node: string, what: string) => `${ms} ms: ${node} ${what}`,
  sentence: (from: string, to: string, word: string, sent: string, arrives: string) =>
    `${from} to ${to}: ${word}, from ${sent} to ${arrives} ms`,
  sentenceLost: (from: string, to: string, word: string, sent: string) =>
    `${from} to ${to}: ${word}, from ${sent} ms, lost on the way`,
  lists: {
    events: 'What the servers do',
    messages: 'Messages in this period',
    none: 'Nothing happens in this period.',
  },
};

export type SpaceTimeWords = typeof enSpaceTime;

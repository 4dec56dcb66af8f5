import { diskWithTerms, ELECT_S1_COMMAND, type BugRepro } from '../repro-builders.js';

/** Bugs in the no-op, fast backup, pre-vote, CheckQuorum and leadership transfer. */
export const LEADERSHIP_BUG_REPROS = {
  // Two different entries get index 2 and term 1: a write in S1's log, and S2's no-op in the other logs.
  'no-op-of-old-term': {
    breaks: 'log-matching',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'partition', groups: [['S1']] },
      { at: 70, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 80, do: 'time-out', node: 'S2' },
    ],
  },

  'no-op-not-understood': { breaks: 'panic', agenda: [ELECT_S1_COMMAND] },

  // S1 needs S2 for a majority. Their logs have the same length, but end in different terms.
  'hint-is-own-end': {
    breaks: 'committed',
    disks: [
      diskWithTerms(1, 2, 2),
      diskWithTerms(1, 1, 1),
      { ...diskWithTerms(1), currentTerm: 2 },
    ],
    agenda: [
      { at: 0, do: 'kill', node: 'S3' },
      ELECT_S1_COMMAND,
      { at: 100, do: 'request', to: 'S1', command: 'SET y = 1' },
    ],
  },

  // S2's rejection of the first heartbeat arrives after S2 has caught up.
  'late-hint-believed': {
    breaks: 'repeated',
    disks: [diskWithTerms(1, 1, 1, 1, 1), diskWithTerms(), diskWithTerms(1, 1, 1, 1, 1)],
    agenda: [ELECT_S1_COMMAND, { at: 55, do: 'delay', exchange: 3, by: 140 }],
  },

  // S2's pre-vote starts S1's election, and S3's pre-vote wins it. Neither has cast a real vote.
  'pre-vote-is-vote': {
    breaks: 'election-safety',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 45, do: 'partition', groups: [['S1']] },
      { at: 60, do: 'time-out', node: 'S2' },
    ],
  },

  // S1 has the longer log, S2 the higher term.
  'pre-vote-term-ignored': {
    breaks: 'leaderless',
    disks: [diskWithTerms(1, 1), { ...diskWithTerms(1), currentTerm: 5 }],
    agenda: [{ at: 0, do: 'kill', node: 'S3' }],
  },

  // S1 gets no reply, so it keeps asking.
  'pre-vote-restarts-timer': {
    breaks: 'leaderless',
    agenda: [
      { at: 0, do: 'cut', from: 'S2', to: 'S1' },
      { at: 0, do: 'cut', from: 'S3', to: 'S1' },
      ELECT_S1_COMMAND,
    ],
  },

  // S1 hears nobody and only reaches S2, which therefore ignores S3.
  'sticky-without-check': {
    breaks: 'committed',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'cut', from: 'S1', to: 'S3', both: true },
      { at: 65, do: 'cut', from: 'S2', to: 'S1' },
      { at: 1000, do: 'request', to: 'leader', command: 'SET x = 1' },
    ],
  },

  // S3 is cut off from the leader S1 and times out. S3's higher term reaches S1 through S2.
  'sticky-adopts-term': {
    breaks: 'successors',
    agenda: [ELECT_S1_COMMAND, { at: 65, do: 'cut', from: 'S1', to: 'S3', both: true }],
  },

  // A reply from S2 arrives when S2 already leads, and renews S1's lease.
  'leader-counts-late-answers': {
    breaks: 'fresh-reads',
    capabilities: ['lease-reads'],
    agenda: [
      ELECT_S1_COMMAND,
      { at: 45, do: 'link', from: 'S2', to: 'S1', latency: [200, 200], loss: null },
      { at: 55, do: 'cut', from: 'S1', to: 'S2' },
      { at: 55, do: 'cut', from: 'S1', to: 'S3' },
      { at: 205, do: 'time-out', node: 'S2' },
      { at: 250, do: 'request', to: 'S2', command: 'SET x = 1' },
      { at: 280, do: 'request', to: 'S1', command: 'GET x' },
    ],
  },

  // S3 has missed x = 1, so it deposes S1 and cannot win.
  'transfer-to-laggard': {
    breaks: 'leaderless',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 70, do: 'drop', exchange: 7 },
      { at: 90, do: 'transfer', to: 'S3' },
    ],
  },

  // x = 1 reaches S3 before S2's RequestVote does.
  'commands-during-transfer': {
    breaks: 'leaderless',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 70, do: 'transfer', to: 'S2' },
      { at: 75, do: 'request', to: 'S1', command: 'SET x = 1' },
    ],
  },

  'transfer-never-ends': {
    breaks: 'committed',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'kill', node: 'S2' },
      { at: 70, do: 'transfer', to: 'S2' },
      { at: 400, do: 'request', to: 'S1', command: 'SET x = 1' },
    ],
  },
} as const satisfies Record<string, BugRepro>;

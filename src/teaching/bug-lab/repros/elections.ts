import type { BugRepro } from '../repro-builders.js';

/** S3 votes for S1, crashes, and gets a request from S2 in the same term. */
const voteCrashVote = {
  breaks: 'election-safety',
  agenda: [
    { at: 0, do: 'cut', from: 'S1', to: 'S2', both: true },
    { at: 20, do: 'time-out', node: 'S1' },
    { at: 45, do: 'kill', node: 'S3' },
    { at: 60, do: 'restart', node: 'S3' },
    { at: 70, do: 'time-out', node: 'S2' },
  ],
} as const satisfies BugRepro;

export const ELECTION_BUG_REPROS = {
  // Two candidates ask S3.
  'votes-for-anyone': {
    breaks: 'election-safety',
    agenda: [
      { at: 0, do: 'cut', from: 'S1', to: 'S2', both: true },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 25, do: 'time-out', node: 'S2' },
    ],
  },

  'vote-forgotten': voteCrashVote,
  'term-forgotten': voteCrashVote,

  // The cluster is split into two halves, with a candidate in each.
  'half-is-majority': {
    breaks: 'election-safety',
    nodes: 4,
    agenda: [
      {
        at: 0,
        do: 'partition',
        groups: [
          ['S1', 'S3'],
          ['S2', 'S4'],
        ],
      },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 25, do: 'time-out', node: 'S2' },
    ],
  },

  // x = 1 is committed on S1 and S2. S3, which lacks it, starts an election.
  'no-up-to-date-check': {
    breaks: 'leader-completeness',
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
      { at: 70, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 95, do: 'heal-all' },
      { at: 100, do: 'time-out', node: 'S3' },
    ],
  },

  // S1's log is longer, but from term 1. S2 and S3 have committed an entry from term 2.
  'longer-log-wins': {
    breaks: 'leader-completeness',
    disks: [
      {
        currentTerm: 2,
        votedFor: null,
        log: [
          { term: 1, command: 'SET x = 1' },
          { term: 1, command: 'SET x = 2' },
        ],
      },
      { currentTerm: 1, votedFor: null, log: [] },
      { currentTerm: 1, votedFor: null, log: [] },
    ],
    agenda: [
      { at: 0, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
      { at: 20, do: 'time-out', node: 'S2' },
      { at: 45, do: 'request', to: 'S2', command: 'SET y = 3' },
      { at: 80, do: 'heal-all' },
      { at: 85, do: 'time-out', node: 'S1' },
    ],
  },

  // All logs end in term 1. S3's lacks y = 2, which is committed.
  'later-term-wins': {
    breaks: 'leader-completeness',
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 85, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
      { at: 90, do: 'request', to: 'S1', command: 'SET y = 2' },
      { at: 115, do: 'heal-all' },
      { at: 120, do: 'time-out', node: 'S3' },
    ],
  },

  // S3's vote for S1 in term 1 arrives after S1 has started an election in term 2.
  'late-votes-counted': {
    breaks: 'election-safety',
    disks: [
      { currentTerm: 0, votedFor: null, log: [] },
      { currentTerm: 1, votedFor: null, log: [] },
      { currentTerm: 0, votedFor: null, log: [] },
    ],
    agenda: [
      { at: 0, do: 'cut', from: 'S1', to: 'S2', both: true },
      { at: 0, do: 'link', from: 'S3', to: 'S1', latency: [60, 60], loss: null },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 35, do: 'cut', from: 'S1', to: 'S3' },
      { at: 40, do: 'time-out', node: 'S1' },
      { at: 45, do: 'time-out', node: 'S2' },
    ],
  },

  // S3's vote for S1 arrives twice; S4 and S5 vote for S2.
  'votes-counted-twice': {
    breaks: 'election-safety',
    nodes: 5,
    agenda: [
      {
        at: 0,
        do: 'partition',
        groups: [
          ['S1', 'S3'],
          ['S2', 'S4', 'S5'],
        ],
      },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 20, do: 'time-out', node: 'S2' },
      { at: 35, do: 'duplicate', exchange: 2 },
    ],
  },

  // S2, which voted for itself, follows S1. Then S3's request in the same term arrives.
  'vote-freed-on-yielding': {
    breaks: 'votes',
    nodes: 5,
    agenda: [
      { at: 0, do: 'link', from: 'S3', to: 'S2', latency: [40, 40], loss: null },
      { at: 0, do: 'cut', from: 'S1', to: 'S3' },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 20, do: 'time-out', node: 'S2' },
      { at: 20, do: 'time-out', node: 'S3' },
    ],
  },

  // S2 votes for S1 in term 0, then for itself, and wins the same term.
  'candidate-keeps-term': {
    breaks: 'election-safety',
    agenda: [
      { at: 20, do: 'partition', groups: [['S1', 'S2']] },
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 70, do: 'partition', groups: [['S2', 'S3']] },
      { at: 70, do: 'time-out', node: 'S2' },
    ],
  },

  // All five election timers expire together.
  'timeouts-not-random': {
    breaks: 'leaderless',
    nodes: 5,
    agenda: [{ at: 0, do: 'meet' }],
  },

  // No commands are needed.
  'heartbeats-do-not-count': { breaks: 'elections', settings: { latency: [10, 25] } },

  // S1 leads term 1, and can send but no longer receive. S2 wins term 2 and crashes. S1's outdated heartbeats then keep
  // resetting the others' election timers.
  'old-terms-restart-timer': {
    breaks: 'committed',
    nodes: 5,
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'cut', from: 'S2', to: 'S1' },
      { at: 60, do: 'cut', from: 'S3', to: 'S1' },
      { at: 60, do: 'cut', from: 'S4', to: 'S1' },
      { at: 60, do: 'cut', from: 'S5', to: 'S1' },
      { at: 70, do: 'time-out', node: 'S2' },
      { at: 100, do: 'kill', node: 'S2' },
      { at: 1000, do: 'request', to: 'leader', command: 'SET x = 1' },
    ],
  },

  // S1 crashes, and only S2 can win because S3's log is too short. But S3's vote requests keep resetting S2's timer.
  // How long that lasts depends on the seed.
  'refusals-restart-timer': {
    breaks: 'leaderless',
    seed: 8,
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
      { at: 70, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 95, do: 'kill', node: 'S1' },
      { at: 95, do: 'heal-all' },
    ],
  },
} as const satisfies Record<string, BugRepro>;

import type { BugRepro } from '../repro-builders.js';

const firstEntry = { term: 1, command: 'SET x = 1' };

/** The bugs that are most likely in someone's first Raft implementation. */
export const BEGINNER_BUG_REPROS = {
  // No commands are needed.
  'one-timer': { breaks: 'elections', settings: { latency: [10, 25] } },

  'log-from-zero': {
    breaks: 'committed',
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'request', to: 'S1', command: 'SET x = 1' },
    ],
  },

  // S1 leads a minority of one. When the links are repaired, S3 replies from a later term.
  'reply-term-ignored': {
    breaks: 'stale',
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 60, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
      { at: 80, do: 'time-out', node: 'S2' },
      { at: 130, do: 'heal', from: 'S1', to: 'S3', both: true },
      { at: 200, do: 'request', to: 'S1', command: 'SET x = 1' },
    ],
  },

  // S2 and S3 reject new entries, because they lack the preceding entry.
  'reply-success-ignored': {
    breaks: 'leader-completeness',
    disks: [
      { currentTerm: 1, votedFor: null, log: [firstEntry] },
      { currentTerm: 1, votedFor: null, log: [] },
      { currentTerm: 1, votedFor: null, log: [] },
    ],
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 45, do: 'request', to: 'S1', command: 'SET y = 2' },
      { at: 70, do: 'kill', node: 'S1' },
      { at: 75, do: 'time-out', node: 'S2' },
    ],
  },

  // S3 lacks the entry at the first heartbeat's prevLogIndex.
  'no-bounds-check': {
    breaks: 'panic',
    disks: [
      { currentTerm: 1, votedFor: null, log: [firstEntry] },
      { currentTerm: 1, votedFor: null, log: [firstEntry] },
      { currentTerm: 1, votedFor: null, log: [] },
    ],
    agenda: [{ at: 20, do: 'time-out', node: 'S1' }],
  },
} as const satisfies Record<string, BugRepro>;

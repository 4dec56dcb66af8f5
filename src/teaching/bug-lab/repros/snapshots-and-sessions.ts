import { ELECT_S1_COMMAND, type BugRepro } from '../repro-builders.js';

const addRequest = { do: 'request', to: 'S1', command: 'ADD x 1' } as const;
const sessionRequest = { ...addRequest, client: 'C1', sequence: 1 } as const;

/** Bugs in snapshots and sessions. */
export const STATE_MACHINE_BUG_REPROS = {
  // A copy of the snapshot reaches S2 after x = 2 was committed on S1 and S2.
  'old-snapshot-installed': {
    breaks: 'leader-completeness',
    settings: { electionTimeout: [300, 600] },
    agenda: [
      { at: 0, do: 'partition', groups: [['S2']] },
      ELECT_S1_COMMAND,
      { at: 65, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 90, do: 'compact', node: 'S1' },
      { at: 100, do: 'partition', groups: [['S3']] },
      { at: 165, do: 'duplicate', exchange: 10 },
      { at: 165, do: 'delay', exchange: 11, by: 40 },
      { at: 185, do: 'request', to: 'S1', command: 'SET x = 2' },
      { at: 225, do: 'partition', groups: [['S1']] },
      { at: 225, do: 'time-out', node: 'S3' },
    ],
  },

  'restart-from-nothing': {
    breaks: 'state-machine-safety',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 155, do: 'compact', node: 'S2' },
      { at: 165, do: 'kill', node: 'S2' },
      { at: 175, do: 'restart', node: 'S2' },
    ],
  },

  // S2's snapshot up to index 1 already contains the second ADD.
  'snapshot-of-now': {
    breaks: 'state-machine-safety',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, ...addRequest },
      { at: 90, ...addRequest },
      { at: 155, do: 'compact', node: 'S2', index: 1 },
      { at: 165, do: 'kill', node: 'S2' },
      { at: 175, do: 'restart', node: 'S2' },
    ],
  },

  // S2 applies the command as a follower, and gets the retry as the leader.
  'sessions-of-the-leader': {
    breaks: 'exactly-once',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, ...sessionRequest },
      { at: 165, do: 'time-out', node: 'S2' },
      { at: 210, ...sessionRequest, to: 'S2' },
    ],
  },

  // After its restart, S2 is the only node that executes the retry.
  'sessions-not-in-snapshot': {
    breaks: 'state-machine-safety',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, ...sessionRequest },
      { at: 155, do: 'compact', node: 'S2' },
      { at: 165, do: 'kill', node: 'S2' },
      { at: 175, do: 'restart', node: 'S2' },
      { at: 185, ...sessionRequest },
    ],
  },
} as const satisfies Record<string, BugRepro>;

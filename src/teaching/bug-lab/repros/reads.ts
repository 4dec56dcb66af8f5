import { ELECT_S1_COMMAND, type BugRepro } from '../repro-builders.js';

/** Bugs in reads. In each run, a client finds x unset after another client's write of x = 1 was confirmed. */
export const READ_BUG_REPROS = {
  // S1 does not know that S2 has replaced it.
  'reads-unconfirmed': {
    breaks: 'fresh-reads',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'partition', groups: [['S1']] },
      { at: 70, do: 'time-out', node: 'S2' },
      { at: 115, do: 'request', to: 'S2', command: 'SET x = 1' },
      { at: 145, do: 'request', to: 'S1', command: 'GET x' },
    ],
  },

  // S3 lacks x = 1. Its rejection confirms that S2 leads, but does not commit S2's no-op.
  'reads-before-first-commit': {
    breaks: 'fresh-reads',
    agenda: [
      { at: 0, do: 'partition', groups: [['S3']] },
      ELECT_S1_COMMAND,
      { at: 65, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 90, do: 'partition', groups: [['S1']] },
      { at: 90, do: 'time-out', node: 'S2' },
      { at: 115, do: 'request', to: 'S2', command: 'GET x' },
    ],
  },

  // S1's clock is 15% slow, which the margin of a correct lease covers.
  'lease-trusts-clock': {
    breaks: 'fresh-reads',
    settings: { electionTimeout: [500, 1000] },
    agenda: [
      { at: 0, do: 'clock', node: 'S1', rate: 0.85 },
      ELECT_S1_COMMAND,
      { at: 65, do: 'partition', groups: [['S1']] },
      { at: 555, do: 'time-out', node: 'S2' },
      { at: 580, do: 'request', to: 'S2', command: 'SET x = 1' },
      { at: 620, do: 'request', to: 'S1', command: 'GET x' },
    ],
  },

  // S1 hands over to S2 and never hears of the election.
  'lease-outlives-transfer': {
    breaks: 'fresh-reads',
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'transfer', to: 'S2' },
      { at: 80, do: 'partition', groups: [['S1']] },
      { at: 120, do: 'request', to: 'S2', command: 'SET x = 1' },
      { at: 150, do: 'request', to: 'S1', command: 'GET x' },
    ],
  },

  // S1's lease rests on S2 alone, which restarts and votes for S3.
  'lease-forgotten': {
    breaks: 'fresh-reads',
    settings: { heartbeatInterval: 130 },
    agenda: [
      ELECT_S1_COMMAND,
      { at: 65, do: 'partition', groups: [['S3']] },
      { at: 195, do: 'partition', groups: [['S1']] },
      { at: 195, do: 'kill', node: 'S2' },
      { at: 200, do: 'restart', node: 'S2' },
      { at: 205, do: 'time-out', node: 'S3' },
      { at: 250, do: 'request', to: 'S3', command: 'SET x = 1' },
      { at: 280, do: 'request', to: 'S1', command: 'GET x' },
    ],
  },
} as const satisfies Record<string, BugRepro>;

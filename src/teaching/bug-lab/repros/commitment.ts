import type { ReproCommand, BugRepro } from '../repro-builders.js';

const firstEntry = { term: 1, command: 'SET x = 1' };

/**
 * Disks on which only S1 and S2 have the first entry. S3 is in the same term, because that entry's leader needed its
 * vote.
 */
const onTwoDisks = [
  { currentTerm: 1, votedFor: null, log: [firstEntry] },
  { currentTerm: 1, votedFor: null, log: [firstEntry] },
  { currentTerm: 1, votedFor: null, log: [] },
];

/**
 * Commands that make S1 leader twice. In term 2, S2 acknowledges S1's entry at index 2. In term 3, S3 leads and
 * overwrites both of S1's entries. In term 4, S1 leads again, and replicates its new entry at index 2 only to S4.
 */
const twoTermsOfS1 = [
  { at: 20, do: 'time-out', node: 'S1' },
  { at: 55, do: 'cut', from: 'S1', to: 'S3' },
  { at: 55, do: 'cut', from: 'S1', to: 'S4' },
  { at: 55, do: 'cut', from: 'S1', to: 'S5' },
  { at: 55, do: 'cut', from: 'S3', to: 'S2' },
  { at: 60, do: 'request', to: 'S1', command: 'SET x = 2' },
  { at: 80, do: 'time-out', node: 'S3' },
  { at: 105, do: 'request', to: 'S3', command: 'SET y = 3' },
  { at: 130, do: 'heal-all' },
  { at: 130, do: 'cut', from: 'S1', to: 'S2' },
  { at: 135, do: 'time-out', node: 'S1' },
  { at: 160, do: 'cut', from: 'S1', to: 'S3' },
  { at: 160, do: 'cut', from: 'S1', to: 'S5' },
  { at: 165, do: 'request', to: 'S1', command: 'SET z = 4' },
  { at: 210, do: 'kill', node: 'S1' },
  { at: 215, do: 'time-out', node: 'S3' },
] as const satisfies readonly ReproCommand[];

/** S3 missed an entry that S1 and S2 committed before the next heartbeat. */
const s3MissesEntry = [
  { at: 20, do: 'time-out', node: 'S1' },
  { at: 40, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
  { at: 45, do: 'request', to: 'S1', command: 'SET x = 2' },
  { at: 70, do: 'heal-all' },
  { at: 75, do: 'beat', node: 'S1' },
] as const satisfies readonly ReproCommand[];

export const COMMITMENT_BUG_REPROS = {
  // Figure 8 with three nodes: in term 3, S1 commits its entry from term 1. S2 has one from term 2, and wins term 4.
  'commits-old-terms': {
    breaks: 'leader-completeness',
    settings: { electionTimeout: [1000, 2000] },
    agenda: [
      { at: 10, do: 'partition', groups: [['S1', 'S2']] },
      { at: 10, do: 'time-out', node: 'S1' },
      { at: 60, do: 'partition', groups: [['S1']] },
      { at: 60, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 70, do: 'heal-all' },
      { at: 70, do: 'time-out', node: 'S2' },
      { at: 120, do: 'partition', groups: [['S1', 'S3']] },
      { at: 120, do: 'time-out', node: 'S1' },
      { at: 190, do: 'partition', groups: [['S1', 'S2']] },
      { at: 190, do: 'request', to: 'S2', command: 'SET x = 2' },
      { at: 220, do: 'time-out', node: 'S2' },
    ],
  },

  // S3 has an entry of its own at index 1.
  'commits-own-tail': {
    breaks: 'state-machine-safety',
    disks: [
      { currentTerm: 1, votedFor: null, log: [] },
      { currentTerm: 1, votedFor: null, log: [] },
      { currentTerm: 1, votedFor: null, log: [firstEntry] },
    ],
    agenda: s3MissesEntry,
  },

  'commits-blindly': { breaks: 'panic', agenda: s3MissesEntry },

  'late-acks-counted': {
    breaks: 'leader-completeness',
    nodes: 5,
    disks: onTwoDisks,
    agenda: [
      { at: 0, do: 'link', from: 'S2', to: 'S1', latency: [125, 125], loss: null },
      ...twoTermsOfS1,
    ],
  },

  // S2 acknowledges x = 1 when S1 already has y = 2, which S2 never gets.
  'match-is-last-index': {
    breaks: 'leader-completeness',
    agenda: [
      { at: 20, do: 'time-out', node: 'S1' },
      { at: 55, do: 'cut', from: 'S1', to: 'S3', both: true },
      { at: 60, do: 'request', to: 'S1', command: 'SET x = 1' },
      { at: 72, do: 'cut', from: 'S1', to: 'S2' },
      { at: 75, do: 'request', to: 'S1', command: 'SET y = 2' },
      { at: 90, do: 'kill', node: 'S1' },
      { at: 95, do: 'time-out', node: 'S2' },
    ],
  },

  'match-not-reset': {
    breaks: 'leader-completeness',
    nodes: 5,
    disks: onTwoDisks,
    agenda: twoTermsOfS1,
  },
} as const satisfies Record<string, BugRepro>;

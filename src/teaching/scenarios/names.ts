import type { CapabilityName } from '../../core/raft/capabilities.js';

/** Repeats `CAPABILITIES`, whose module would bring their code into the page's first download. */
const COMPARED: readonly CapabilityName[] = [
  'no-op',
  'fast-backup',
  'pre-vote',
  'check-quorum',
  'transfer',
  'read-index',
  'lease-reads',
  'snapshots',
  'sessions',
  'learners',
  'joint-consensus',
  'single-server',
];

/** Each capability has two scenarios on one seed: the problem without it, and the fix with it. */
const HALVES = ['without', 'with'] as const;

export type Half = (typeof HALVES)[number];
export type HalfName = `${Half}-${CapabilityName}`;

/** All scenarios by topic, in the order in which to watch them. */
export const topics = {
  elections: [
    'first-election',
    'split-vote',
    'two-candidates',
    'stale-candidate',
    'leader-crash',
    'fast-clock',
    'single-node',
    'nine-nodes',
  ],
  log: [
    'replication',
    'follower-lags',
    'slow-follower',
    'conflicting-tail',
    'late-and-short',
    'unanswered',
    'figure-7',
  ],
  commitment: ['figure-8', 'figure-8-saved', 'figure-8-mistake'],
  network: [
    'lost-heartbeats',
    'slow-network',
    'partition',
    'minority-leader',
    'even-split',
    'term-inflation',
    'deaf-follower',
    'deaf-leader',
    'partial-mesh',
    'frozen-leader',
    'storm',
  ],
  disks: ['no-majority', 'restart-of-all', 'wiped-follower', 'wiped-voter', 'two-votes'],
  clients: ['ask-anyone', 'retry'],
  beyond: COMPARED.flatMap((name) => HALVES.map((half): HalfName => `${half}-${name}`)),
  members: [
    'dead-newcomer',
    'remove-the-dead',
    'change-undone',
    'two-majorities',
    'learner-votes',
    'stranger-vote',
    'two-changes',
    'add-first',
    'remove-first',
    'removed-server',
  ],
} as const;

/** These are the shortest known solutions, not proven minimums. */
export const challenges = {
  'two-leaders': 1,
  'three-splits': 3,
  'lost-write': 4,
  'lost-and-found': 3,
  'term-ten': 2,
  'make-figure-8': 2,
  'own-fault': 2,
  'two-in-one-term': 3,
  'missing-entry': 2,
  'two-answers': 5,
  'change-the-members': 1,
} as const;

export type Topic = keyof typeof topics;
export type ChallengeName = keyof typeof challenges;
export type ScenarioName = (typeof topics)[Topic][number] | ChallengeName;

export const scenarioNames: readonly ScenarioName[] = [
  ...Object.values(topics).flat(),
  ...(Object.keys(challenges) as ChallengeName[]),
];

export function isChallenge(name: ScenarioName | null): name is ChallengeName {
  return name !== null && Object.hasOwn(challenges, name);
}

/** True for a built-in challenge, and for one from a file. */
export function isTask(subject: {
  readonly name: ScenarioName | null;
  readonly challenge?: object;
}): boolean {
  return subject.challenge !== undefined || isChallenge(subject.name);
}

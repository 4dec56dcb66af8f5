import type { CapabilityName } from '../../core/raft/capabilities.js';
import { FEWEST_STEPS_BY_CHALLENGE, type ChallengeName } from './challenge-names.js';
import type { LessonName } from './lesson-names.js';

/**
 * A copy of `CAPABILITY_NAMES`. Importing the original would add the code of all capabilities to the initial bundle.
 */
const COMPARED_CAPABILITIES: readonly CapabilityName[] = [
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
const COMPARISON_SIDES = ['without', 'with'] as const;

export type CapabilityComparisonSide = (typeof COMPARISON_SIDES)[number];
export type ComparisonScenarioName = `${CapabilityComparisonSide}-${CapabilityName}`;

/** All scenarios by topic, in the order in which to watch them. */
export const SCENARIOS_BY_TOPIC = {
  elections: [
    'first-election',
    'leader-crash',
    'split-after-crash',
    'split-vote',
    'two-candidates',
    'stale-candidate',
  ],
  log: [
    'replication',
    'figure-1',
    'slow-follower',
    'catch-up',
    'conflicting-tail',
    'entry-by-entry',
    'four-indexes',
    'late-and-short',
    'figure-7',
  ],
  disks: ['no-majority', 'restart-of-all', 'two-votes', 'two-votes-saved', 'wiped-voter'],
  network: [
    'partition',
    'minority-leader',
    'even-split',
    'lost-heartbeats',
    'slow-network',
    'frozen-leader',
    'partial-mesh',
    'storm',
  ],
  commitment: ['figure-8', 'figure-8-saved', 'figure-8-mistake'],
  clients: ['ask-anyone', 'follower-read', 'unanswered', 'crash-after-reply'],
  members: [
    'dead-newcomer',
    'remove-first',
    'remove-the-dead',
    'change-undone',
    'two-majorities',
    'stranger-vote',
    'two-changes',
    'leader-leaves',
    'removed-server',
  ],
  beyond: COMPARED_CAPABILITIES.flatMap((name) =>
    COMPARISON_SIDES.map((side): ComparisonScenarioName => `${side}-${name}`),
  ),
} as const;

/** Scenarios that the gallery leaves out. Their addresses and links keep working. */
const UNLISTED_SCENARIOS = [
  'single-node',
  'nine-nodes',
  'follower-lags',
  'wiped-follower',
  'term-inflation',
  'deaf-follower',
  'deaf-leader',
  'fast-clock',
  'retry',
  'learner-votes',
  'add-first',
] as const;

/** The challenge that a lesson offers as its goal, after the closing question. */
export const GOAL_BY_LESSON = {
  majority: 'crash-the-most',
  leader: 'split-in-two',
  write: 'stored-not-applied',
  'leader-dies': 'leader-without-write',
  'two-leaders': 'replace-a-write',
  'five-logs': 'delete-two',
  disk: 'vote-twice',
  'own-term': 'majority-not-enough',
} as const satisfies Partial<Record<LessonName, ChallengeName>>;

export type LessonGoalName = (typeof GOAL_BY_LESSON)[keyof typeof GOAL_BY_LESSON];

/** The challenge that ended the same lesson in earlier releases. */
const EARLIER_GOALS: Readonly<Partial<Record<LessonGoalName, ChallengeName>>> = {
  'replace-a-write': 'lost-write',
  'vote-twice': 'forgotten-vote',
  'majority-not-enough': 'make-figure-8',
};

/** True if there is a score for a lesson's goal, or for the goal that it replaced. */
export const isGoalReached = (
  name: LessonGoalName,
  scores: Readonly<Record<string, number>>,
): boolean => name in scores || (EARLIER_GOALS[name] ?? name) in scores;

export type ScenarioTopic = keyof typeof SCENARIOS_BY_TOPIC;
export type ScenarioName =
  | (typeof SCENARIOS_BY_TOPIC)[ScenarioTopic][number]
  | (typeof UNLISTED_SCENARIOS)[number]
  | ChallengeName;

export const SCENARIO_NAMES: readonly ScenarioName[] = [
  ...Object.values(SCENARIOS_BY_TOPIC).flat(),
  ...UNLISTED_SCENARIOS,
  ...(Object.keys(FEWEST_STEPS_BY_CHALLENGE) as ChallengeName[]),
];

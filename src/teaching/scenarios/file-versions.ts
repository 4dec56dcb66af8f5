import { PAPER_SAFETY_PROPERTIES } from '../../core/safety/safety-state.js';
import { CLAIM_WILDCARD } from './claim.js';
import type { ScenarioName } from './scenario-names.js';
import type { LessonStep, StepEndCondition } from './lesson-steps.js';

/*
 * The version of the file format that each part of a scenario needs (docs/reference/run-file.md). These lists never
 * change.
 */

const VERSION_1_SCENARIO_NAMES: readonly ScenarioName[] = [
  'first-election',
  'split-vote',
  'two-candidates',
  'stale-candidate',
  'leader-crash',
  'fast-clock',
  'single-node',
  'nine-nodes',
  'replication',
  'follower-lags',
  'slow-follower',
  'conflicting-tail',
  'late-and-short',
  'unanswered',
  'figure-7',
  'figure-8',
  'figure-8-saved',
  'figure-8-mistake',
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
  'no-majority',
  'restart-of-all',
  'wiped-follower',
  'wiped-voter',
  'two-votes',
  'ask-anyone',
  'retry',
  'two-leaders',
  'three-splits',
  'lost-write',
  'lost-and-found',
  'term-ten',
  'make-figure-8',
  'own-fault',
  'two-in-one-term',
  'missing-entry',
  'two-answers',
];

const VERSION_2_SCENARIO_NAMES: readonly string[] = [
  ...[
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
  ].flatMap((capability) => [`without-${capability}`, `with-${capability}`]),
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
  'change-the-members',
];

const VERSION_3_SCENARIO_NAMES: readonly ScenarioName[] = ['catch-up'];

/** Returns the first file version that includes a scenario. Older releases reject files with unknown scenario names. */
export function fileVersionOfScenarioName(name: ScenarioName | null): number {
  if (name === null || VERSION_1_SCENARIO_NAMES.includes(name)) return 1;
  if (VERSION_2_SCENARIO_NAMES.includes(name)) return 2;
  return VERSION_3_SCENARIO_NAMES.includes(name) ? 3 : 4;
}

const VERSION_2_CLAIMS = ['answered', 'snapshot', 'members', 'changes', 'changesRefused'];

export function lessonStepNeedsFileVersion2({ id, bet, answers = [], until }: LessonStep): boolean {
  const version2Fields = [id, bet, ...answers.map((answer) => answer.id)];
  return (
    version2Fields.some((one) => one !== undefined) ||
    (until !== undefined && claimNeedsFileVersion2(until))
  );
}

/** True if a step sets `command`. Releases before file version 4 would run the next command instead. */
export const lessonStepNeedsFileVersion4 = ({ command }: LessonStep): boolean =>
  command !== undefined;

export function claimNeedsFileVersion2(claim: StepEndCondition): boolean {
  if ('violation' in claim)
    return ![CLAIM_WILDCARD, ...PAPER_SAFETY_PROPERTIES].includes(claim.violation);
  const usesAddCommand = Object.values(claim)
    .flat()
    .some((value) => typeof value === 'string' && value.startsWith('ADD '));
  return usesAddCommand || VERSION_2_CLAIMS.some((name) => name in claim);
}

import { PAPER_SAFETY_PROPERTIES } from '../../core/safety/safety-state.js';
import { CLAIM_WILDCARD } from './claim.js';
import { SCENARIOS_BY_TOPIC, type ScenarioName } from './scenario-names.js';
import type { LessonStep, StepEndCondition } from './lesson-steps.js';

/* Parts of a scenario that the first release does not know. A file with any of them needs the second version. */

export const VERSION_2_SCENARIO_NAMES: ReadonlySet<ScenarioName | null> = new Set([
  ...SCENARIOS_BY_TOPIC.beyond,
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
] as const);
const VERSION_2_CLAIMS = ['answered', 'snapshot', 'members', 'changes', 'changesRefused'];

export function lessonStepNeedsFileVersion2({ id, bet, answers = [], until }: LessonStep): boolean {
  const version2Fields = [id, bet, ...answers.map((answer) => answer.id)];
  return (
    version2Fields.some((one) => one !== undefined) ||
    (until !== undefined && claimNeedsFileVersion2(until))
  );
}

export function claimNeedsFileVersion2(claim: StepEndCondition): boolean {
  if ('violation' in claim)
    return ![CLAIM_WILDCARD, ...PAPER_SAFETY_PROPERTIES].includes(claim.violation);
  const usesAddCommand = Object.values(claim)
    .flat()
    .some((value) => typeof value === 'string' && value.startsWith('ADD '));
  return usesAddCommand || VERSION_2_CLAIMS.some((name) => name in claim);
}

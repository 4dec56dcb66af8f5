import { PROPERTIES } from '../../core/safety/safety-state.js';
import { ANY } from './claim.js';
import { topics, type ScenarioName } from './names.js';
import type { Step, Until } from './steps.js';

/* Parts of a scenario that the first release does not know. A file with any of them needs the second version. */

export const LATER_NAMES: ReadonlySet<ScenarioName | null> = new Set([
  ...topics.beyond,
  ...topics.members,
  'change-the-members',
] as const);
const LATER_CLAIMS = ['answered', 'snapshot', 'members', 'changes', 'changesRefused'];

export function isLaterStep({ id, bet, answers = [], until }: Step): boolean {
  const later = [id, bet, ...answers.map((answer) => answer.id)];
  return later.some((one) => one !== undefined) || (until !== undefined && isLaterClaim(until));
}

export function isLaterClaim(claim: Until): boolean {
  if ('violation' in claim) return ![ANY, ...PROPERTIES].includes(claim.violation);
  const isAdding = Object.values(claim)
    .flat()
    .some((value) => typeof value === 'string' && value.startsWith('ADD '));
  return isAdding || LATER_CLAIMS.some((name) => name in claim);
}

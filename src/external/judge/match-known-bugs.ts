import {
  FIGURE_2_MISTAKES as names,
  withMistake,
  type MistakeName,
} from '../../core/edits/bugs.js';
import { figure2, type Rules } from '../../core/raft/rules.js';
import type { Detail, Step } from '../traces/trace.js';
import type { Finding } from './finding.js';
import { compare, type Heard } from './compare.js';
import type { Hearing } from './step-checker.js';
import { isYes } from './known.js';
import { saysYes } from './reference-step.js';

/** Limit for the compared steps of a kind, enough to tell bugs apart. */
const ENOUGH = 500;

/**
 * Finds known bugs that explain the first finding of a kind and most of the others: a node with the bug would have done
 * the same. Empty if there is no such bug.
 */
export function mistakesLike(
  first: Finding,
  { findings, heard }: Hearing,
  tells: ReadonlySet<Detail>,
): readonly MistakeName[] {
  const { kind } = first.what;
  const known = names.find((name) => name === kind) ?? shownLate(first);
  if (known !== undefined) return [known];
  const wrong = new Set(findings.filter(({ what }) => what.kind === kind).map(({ step }) => step));
  const cases = heard.filter(({ step }) => wrong.has(step)).slice(0, ENOUGH);
  const [sample] = cases;
  if (sample?.step !== first.step || isRight(sample, tells, figure2)) return [];
  const like = names.filter((name) => isRight(sample, tells, withMistake(figure2, name)));
  const explained = best(like, (name) => {
    const rules = withMistake(figure2, name);
    return cases.filter((one) => isRight(one, tells, rules)).length;
  });
  const alike = heard.filter(({ step }) => isAlike(step, first.step)).slice(0, ENOUGH);
  return best(explained, (name) => -alike.filter((one) => contradicts(one, name)).length);
}

/** True if a node with these rules would have done the same. */
function isRight(one: Heard, tells: ReadonlySet<Detail>, rules: Rules): boolean {
  const { differences, isJudged } = compare(one, tells, rules);
  return isJudged && differences.length === 0;
}

/** Recognizes bugs that take effect in an earlier step than the one that shows them. */
function shownLate({ what, step }: Finding): MistakeName | undefined {
  if (what.kind === 'elected-by-few' && what.late !== null) return 'late-votes-counted';
  if (what.kind === 'matched-short' && what.matchIndex === what.confirmed - 1) {
    return 'log-from-zero';
  }
  if (what.kind !== 'matched-beyond') return undefined;
  // The leader has only just been elected.
  if (step.request?.path === '/request_vote') return 'match-not-reset';
  return what.late === null ? undefined : 'late-acks-counted';
}

function best<T>(all: readonly T[], numberOf: (one: T) => number): readonly T[] {
  if (all.length < 2) return all;
  const numbers = all.map(numberOf);
  const most = Math.max(...numbers);
  return all.filter((_, i) => numbers[i] === most);
}

const isAlike = (a: Step, b: Step) => a.event === b.event && a.request?.path === b.request?.path;

/** True if a server rejected something that a node with the bug would have accepted. */
function contradicts({ before, step }: Heard, name: MistakeName): boolean {
  const { reply } = step;
  return reply !== null && !isYes(reply) && saysYes(before, step, withMistake(figure2, name));
}

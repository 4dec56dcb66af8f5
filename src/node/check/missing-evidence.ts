import type { CaseResult } from './case-result.js';
import { CASES } from './cases.js';
import { checkTexts } from './check-texts.js';

/** Returns the undecided cases, except those that are left out. */
export const undecidedCasesOf = (results: readonly CaseResult[]): readonly CaseResult[] =>
  results.filter((result) => result.verdict === 'undecided' && !result.isLeftOut);

const REPLY_CASES = new Set(CASES.filter((one) => one.needsOnlyReplies).map(({ name }) => name));

/** Returns the reason why a node that broke no rule still cannot pass, or null if there is none. */
export function whyCheckIsInconclusive(
  results: readonly CaseResult[],
  { isStrict }: { readonly isStrict: boolean },
): string | null {
  if (results.some(({ verdict }) => verdict === 'broken')) return null;
  const ofReplies = results.filter(({ name }) => REPLY_CASES.has(name));
  if (ofReplies.every((result) => result.verdict === 'undecided'))
    return ofReplies.some(({ isDueToStall }) => isDueToStall)
      ? checkTexts.tooBusy
      : checkTexts.neverReplied;
  const { length } = undecidedCasesOf(results);
  return isStrict && length > 0 ? checkTexts.incomplete(length) : null;
}

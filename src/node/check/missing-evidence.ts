import type { CaseResult } from './case-result.js';
import { CASES } from './cases.js';
import { checkTexts } from './check-texts.js';

/** Returns the undecided cases, except those that are left out. */
export const undecidedCasesOf = (results: readonly CaseResult[]): readonly CaseResult[] =>
  results.filter((result) => result.verdict === 'undecided' && !result.isLeftOut);

const REPLY_CASES = new Set(CASES.filter((one) => one.needsOnlyReplies).map(({ name }) => name));

/** Returns the reason why a node that broke no rule still cannot pass, or null. `notRun` counts the omitted cases. */
export function whyCheckIsInconclusive(
  results: readonly CaseResult[],
  { isStrict, notRun = 0 }: { readonly isStrict: boolean; readonly notRun?: number },
): string | null {
  if (results.some(({ verdict }) => verdict === 'broken')) return null;
  if (notRun > 0) {
    // The first case always runs, so it shows nothing about the chosen ones.
    const chosen = results.length > 1 ? results.slice(1) : results;
    if (chosen.every(({ verdict }) => verdict === 'undecided')) return checkTexts.noneDecided;
    return isStrict ? checkTexts.partialButStrict : null;
  }
  const ofReplies = results.filter(({ name }) => REPLY_CASES.has(name));
  if (ofReplies.every((result) => result.verdict === 'undecided'))
    return ofReplies.some(({ isDueToStall }) => isDueToStall)
      ? checkTexts.tooBusy
      : checkTexts.neverReplied;
  const { length } = undecidedCasesOf(results);
  return isStrict && length > 0 ? checkTexts.incomplete(length) : null;
}

import { lacksVerdict, type CaseDescription, type CaseResult } from './case-result.js';
import { CASES } from './cases.js';
import { checkTexts } from './check-texts.js';

const REPLY_CASES = new Set(CASES.filter((one) => one.needsOnlyReplies).map(({ name }) => name));

/** Returns the reason why a node that broke no rule still cannot pass, or null. Only the `chosen` cases count. */
export function whyCheckIsInconclusive(
  results: readonly CaseResult[],
  {
    isStrict,
    chosen = CASES,
  }: { readonly isStrict: boolean; readonly chosen?: readonly CaseDescription[] },
): string | null {
  if (results.some(({ verdict }) => verdict === 'broken')) return null;
  const counted = results.filter(({ name }) => chosen.some((one) => one.name === name));
  const ofReplies = counted.filter(({ name }) => REPLY_CASES.has(name));
  if (chosen.length < CASES.length) {
    if (counted.every(({ verdict }) => verdict === 'undecided')) return checkTexts.noneDecided;
  } else if (ofReplies.every((result) => result.verdict === 'undecided'))
    return ofReplies.some(({ isDueToStall }) => isDueToStall)
      ? checkTexts.tooBusy
      : checkTexts.neverReplied;
  const { length } = counted.filter(lacksVerdict);
  return isStrict && length > 0 ? checkTexts.incomplete(length) : null;
}

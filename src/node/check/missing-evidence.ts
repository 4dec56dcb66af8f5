import { countsAsUndecided, type CaseDescription, type CaseResult } from './case-result.js';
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
  const missing =
    chosen.length < CASES.length ? whyNoneIsDecided(counted) : whyNoReplyIsDecided(counted);
  if (missing !== null) return missing;
  const { length } = counted.filter(countsAsUndecided);
  return isStrict && length > 0 ? checkTexts.incomplete(length) : null;
}

const whyNoneIsDecided = (results: readonly CaseResult[]): string | null =>
  results.every(({ verdict }) => verdict === 'undecided') ? checkTexts.noneDecided : null;

function whyNoReplyIsDecided(results: readonly CaseResult[]): string | null {
  const ofReplies = results.filter(({ name }) => REPLY_CASES.has(name));
  if (!ofReplies.every((result) => result.verdict === 'undecided')) return null;
  return ofReplies.some(({ isDueToStall }) => isDueToStall)
    ? checkTexts.tooBusy
    : checkTexts.neverReplied;
}

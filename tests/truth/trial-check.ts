/* Checks everything that the page says about the trials of one comparison. */
import { labelsOf } from '../../src/app/features/course/comparison/describe-rows.js';
import { describeVerdict } from '../../src/app/features/course/comparison/describe-verdict.js';
import { en } from '../../src/i18n/en/words.js';
import { zh } from '../../src/i18n/zh/words.js';
import { checkRows } from './compared-runs-claims.js';
import { createSentenceReport, type SentenceReport } from './compared-runs-sentences.js';
import { checkHeadline, numbersIn, TRIAL_COUNT } from './trial-claims.js';
import type { ReplayedTrials } from './trial-replay.js';
import { findBrokenRules } from './trial-rules.js';

/** Checks the rules of each trial, and the texts that the page shows for the user's pair and for each chosen dot. */
export function checkTrials(trials: ReplayedTrials): SentenceReport {
  const { own, outcome, kept, leftOut } = trials;
  const report = createSentenceReport();
  const { problems } = report;
  const seeds = new Set([
    ...kept.map((pair) => pair.comparison.seed),
    ...leftOut.map(({ seed }) => seed),
  ]);
  if (typeof outcome !== 'string' && seeds.size < TRIAL_COUNT)
    problems.push(`only ${seeds.size} seeds were tried`);
  for (const { seed, obstacle } of leftOut)
    if (obstacle === undefined) problems.push(`seed ${seed}: left out without a reason`);
  for (const trial of kept)
    problems.push(...findBrokenRules(own, trial), ...checkRows(trial).problems);

  for (const shown of [own, ...kept]) {
    const { comparison } = shown;
    const headline = describeVerdict(comparison, outcome, en, 'en');
    const checked = checkHeadline(headline, trials, shown);
    problems.push(...checked.problems);
    report.texts.push(`${headline.title}. ${headline.why}`);
    for (const kind of checked.kinds) report.kinds.add(kind);

    const chinese = describeVerdict(comparison, outcome, zh, 'zh');
    const numbers = numbersIn(headline, Object.values(labelsOf(comparison, 'en')));
    if (numbersIn(chinese, Object.values(labelsOf(comparison, 'zh'))).join() !== numbers.join())
      problems.push(`the numbers ${numbers.join()} differ from "${chinese.title} ${chinese.why}"`);
  }
  return report;
}

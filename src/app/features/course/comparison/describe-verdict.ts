/* Writes the headline of a comparison from its trials. */
import { commandLabel } from '../../../../i18n/command-labels.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import type { SetupComparisonWords } from '../../../../i18n/en/setup-comparison.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Language } from '../../../../i18n/languages.js';
import type { Headline } from '../../../../i18n/phrases.js';
import type { SetupComparison } from '../../../../teaching/comparison/compare-setups.js';
import { MIN_TRIALS } from '../../../../teaching/comparison/comparison-trials.js';
import {
  canBeLuck,
  figureOf,
  isUsual,
  isWorse,
  type Measurement,
} from '../../../../teaching/comparison/measurements.js';
import { COMPARISON_SIDES } from '../../../../teaching/comparison/run-pair.js';
import {
  judgeTrials,
  SAFETY_FIGURES,
  type SafetyFigureName,
  type TrialOutcome,
  type TrialVerdict,
} from '../../../../teaching/comparison/trial-verdict.js';
import { describeOtherAction, labelsOf } from './describe-rows.js';

interface VerdictContext {
  readonly comparison: SetupComparison;
  readonly label: string;
  readonly words: SetupComparisonWords;
  readonly page: Words;
  /** The numbers of trials that remain and that were played. */
  readonly remaining: number;
  readonly played: number;
}

/** Says what the change usually does, and how the shown pair relates to that. `trials` is null while they are played. */
export function describeVerdict(
  comparison: SetupComparison,
  trials: TrialOutcome | null,
  page: Words,
  language: Language,
): Headline {
  const words = setupComparisonWords[language];
  const labels = labelsOf(comparison, language);
  if (trials === null) return { title: labels.with, why: words.verdict.pending };
  const { results = [], leftOut = [] } = typeof trials === 'string' ? {} : trials;
  const remaining = results.length;
  const played = remaining + leftOut.length;
  const context = { comparison, label: labels.with, words, page, remaining, played };
  const verdict = judgeTrials(trials);
  if (verdict.kind === 'unsafe') return describeBreaches(verdict, context);

  // A breach of safety is the headline even if only the shown pair has it.
  for (const figure of SAFETY_FIGURES) {
    const side = COMPARISON_SIDES.findLast((one) => figureOf(figure, comparison[one].summary)! > 0);
    if (side === undefined) continue;
    const why =
      'main' in verdict ? words.verdict.rare(remaining) : explainNoVerdict(verdict, context);
    return { title: words.inRun(labels[side], words.breaches[figure]), why };
  }
  if (verdict.kind === 'same' || verdict.kind === 'unclear')
    return describeNoEffect(verdict.main, verdict.kind === 'same', context);
  if ('main' in verdict)
    return describeEffects(
      verdict.main,
      verdict.kind === 'mixed' ? verdict.opposite : undefined,
      context,
    );
  const reasons = [explainNoVerdict(verdict, context), noteOtherAction(context)];
  return { title: words.verdict.none(labels.with), why: words.sentences(reasons) };
}

function noteOtherAction({ comparison, words, page }: VerdictContext): string | undefined {
  const clause = describeOtherAction(comparison, words, page);
  return clause && words.otherAction.sentence(clause);
}

function explainNoVerdict(
  verdict: Exclude<TrialVerdict, { main: Measurement }>,
  { words: { verdict: words }, page, remaining, played }: VerdictContext,
): string {
  if (verdict.kind !== 'too-few') return words[verdict.kind](MIN_TRIALS);
  const { obstacle } = verdict;
  const action = obstacle === 'no-leader' ? null : commandLabel(page.commandLabels, obstacle);
  return words.tooFew(remaining, played, action);
}

function describeBreaches(
  { main, also }: Extract<TrialVerdict, { kind: 'unsafe' }>,
  context: VerdictContext,
): Headline {
  const { label, words, remaining, played } = context;
  const countsOf = ({ figure, pairs }: Measurement): readonly [string, number, number] => [
    words.breaches[figure as SafetyFigureName],
    pairs.filter((pair) => pair.with > 0).length,
    pairs.filter((pair) => pair.without > 0).length,
  ];
  const [breach, changed, original] = countsOf(main);
  const reasons = [
    words.verdict.unsafeBefore(original),
    also && words.verdict.alsoUnsafe(...countsOf(also)),
    describeLuck([main], context),
  ];
  return {
    title: words.verdict.unsafe(label, breach, changed, words.trials(remaining, played)),
    why: words.sentences(reasons),
  };
}

/** Counts the trials that have a figure. If all remaining trials have it, this also says how many were left out. */
const countTrials = (
  { pairs }: Measurement,
  { words, remaining, played }: VerdictContext,
): string => words.trials(pairs.length, pairs.length === remaining ? played : pairs.length);

function describeNoEffect(main: Measurement, isSame: boolean, context: VerdictContext): Headline {
  const { comparison, label, words, remaining, played } = context;
  const { figure, median } = main;
  const first = isSame
    ? words.verdict.same(words.trials(remaining, played))
    : words.verdict.medians(countTrials(main, context), figure, median.with, median.without);
  const mayBeLuck = canBeLuck(main) && directionOfRows(main, comparison) !== 0;
  const second = noteOtherAction(context) ?? (mayBeLuck ? words.verdict.mayBeLuck : undefined);
  return { title: words.verdict.unclear(label), why: words.sentences([first, second]) };
}

/** Describes an effect, and any that points the opposite way. */
function describeEffects(
  main: Measurement,
  opposite: Measurement | undefined,
  context: VerdictContext,
): Headline {
  const { verdict: words, sentences } = context.words;
  const effects = opposite === undefined ? [main] : [main, opposite];
  const clauses = effects.map((one) => words.effect(one.figure, isWorse(one), isUsual(one)));
  const [first, detail] = describeFigures(main, opposite, context);
  const second = describeLuck(effects, context) ?? noteOtherAction(context) ?? detail;
  return { title: words.effects(context.label, clauses), why: sentences([first, second]) };
}

/** Returns the sentence with an effect's figure, and one with further detail if there is any. */
function describeFigures(
  main: Measurement,
  opposite: Measurement | undefined,
  context: VerdictContext,
): readonly [string, string | undefined] {
  const words = context.words.verdict;
  const { figure, pairs, higher, lower, median } = main;
  const trials = countTrials(main, context);
  const [often, seldom] = [Math.max(higher, lower), Math.min(higher, lower)];
  const other =
    opposite && words.medians(null, opposite.figure, opposite.median.with, opposite.median.without);
  // The medians do not show an effect that only some trials have.
  if (Math.sign(median.with - median.without) !== Math.sign(higher - lower))
    return [words.counts(figure, isWorse(main), often, seldom, trials), other];
  if (other !== undefined)
    return [words.medians(trials, figure, median.with, median.without), other];
  return [
    words.mediansAlone(trials, figure, median.with, median.without),
    words.agreement(figure, isWorse(main), often, pairs.length),
  ];
}

/** Returns 1 if the lower row has the higher figure, -1 if it has the lower one, and otherwise 0. */
function directionOfRows({ figure }: Measurement, comparison: SetupComparison): number {
  const [original, changed] = COMPARISON_SIDES.map((side) =>
    figureOf(figure, comparison[side].summary),
  );
  return original == null || changed == null ? 0 : Math.sign(changed - original);
}

/** Says that the shown pair contradicts one of the stated effects, if it does. */
function describeLuck(
  effects: readonly Measurement[],
  { comparison, words, page }: VerdictContext,
): string | undefined {
  const contradicted = effects.find(
    (one) => !canBeLuck(one) && directionOfRows(one, comparison) === (isWorse(one) ? -1 : 1),
  );
  if (contradicted === undefined) return undefined;
  const cause = describeOtherAction(comparison, words, page);
  return effects.length === 1
    ? words.verdict.luck(cause)
    : words.verdict.luckIn(contradicted.figure, !isWorse(contradicted), cause);
}

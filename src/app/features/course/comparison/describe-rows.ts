import type { ActionMark } from '../../../../teaching/comparison/action-marks.js';
import type { SetupComparison } from '../../../../teaching/comparison/compare-setups.js';
import type { BothSides, ComparisonSide } from '../../../../teaching/comparison/run-pair.js';
import type { RunSummary } from '../../../../teaching/comparison/run-summary.js';
import { setupComparisonWords } from '../../../../i18n/catalogs/setup-comparison.js';
import { commandLabel } from '../../../../i18n/command-labels.js';
import type { SetupComparisonWords } from '../../../../i18n/en/setup-comparison.js';
import type { Words } from '../../../../i18n/en/words.js';
import type { Language } from '../../../../i18n/languages.js';
import type { Headline } from '../../../../i18n/phrases.js';
import { describeSetupChange } from './describe-setup-change.js';

/** The texts of one of two compared runs. */
export interface ComparedRunText extends Headline {
  /** Which of the two runs it is, such as "With pre-vote". */
  readonly label: string;
  /** The elections, the time without a working leader and the losses. They continue the title. */
  readonly figures: string;
}

/** A title names the leaders in order up to this many. */
const MAX_LEADERS_IN_ORDER = 3;
const MAX_SENTENCES = 2;

function describeChange(
  { without, change }: SetupComparison,
  language: Language,
): ReturnType<typeof describeSetupChange> {
  return describeSetupChange(change, without.run.branch(without.branch).tip.world, language);
}

/** Names the two shown runs, such as "Your run" and "With pre-vote". */
export function labelsOf(comparison: SetupComparison, language: Language): BothSides<string> {
  const { yourRun, originalRun, withSeed } = setupComparisonWords[language];
  const { seed, hasUserActed } = comparison;
  const own = hasUserActed ? yourRun : originalRun;
  return {
    without: seed === null ? own : withSeed(seed),
    with: describeChange(comparison, language).label,
  };
}

/** States the facts of both shown runs. */
export function describeRows(
  comparison: SetupComparison,
  page: Words,
  language: Language,
): BothSides<ComparedRunText> {
  const words = setupComparisonWords[language];
  const labels = labelsOf(comparison, language);
  function describeRun(side: ComparisonSide, inFull: string | null): ComparedRunText {
    const { summary, duration } = comparison[side];
    const details = [...(inFull === null ? [] : [inFull]), ...listDetails(summary, words, page)];
    return {
      label: labels[side],
      title: words.inRun(labels[side], describeLeaders(summary, words)),
      figures: words.figures.join(duration, listFigures(summary, words)),
      why: words.sentences(details.slice(0, MAX_SENTENCES)),
    };
  }
  const { inFull } = describeChange(comparison, language);
  return { without: describeRun('without', null), with: describeRun('with', inFull) };
}

/** Describes the first fault or repair that differs from the user's, as a clause. A request that fares differently is a result instead. */
export function describeOtherAction(
  { without, with: changed }: SetupComparison,
  { otherAction }: SetupComparisonWords,
  { commandLabels }: Words,
): string | undefined {
  for (const [i, { command, note }] of changed.marks.entries()) {
    if (command.do === 'request') continue;
    const action = commandLabel(commandLabels, command);
    if (note?.kind === 'other-role') return otherAction.role(action, note.node, note.role);
    if (note?.kind === 'impossible' && without.marks[i]?.note === null)
      return otherAction.impossible(action);
  }
  return undefined;
}

function describeLeaders(summary: RunSummary, { leaders: words }: SetupComparisonWords): string {
  const leaders = summary.leaders.filter((id, i, all) => id !== all[i - 1]);
  const [first] = leaders;
  if (first === undefined) return words.none;
  if (summary.leaders.length === 1 && summary.leaderlessMs === 0 && !summary.isLeaderlessAtEnd)
    return words.throughout(first);
  return leaders.length <= MAX_LEADERS_IN_ORDER
    ? words.inOrder(leaders)
    : words.inTurns([...new Set(leaders)].toSorted());
}

function listFigures(summary: RunSummary, { figures }: SetupComparisonWords): readonly string[] {
  const { elections, leaderlessMs, isLeaderlessAtEnd, confirmedLost, unconfirmedLost, diskLoss } =
    summary;
  const losses = [
    diskLoss !== null && figures.diskLoss(diskLoss.kind, diskLoss.nodes),
    confirmedLost > 0 && figures.confirmedLost(confirmedLost),
    unconfirmedLost > 0 && figures.unconfirmedLost(unconfirmedLost),
  ].filter((text) => text !== false);
  return [
    figures.elections(elections, summary.wonElections),
    leaderlessMs === 0 && !isLeaderlessAtEnd
      ? figures.alwaysLed
      : figures.leaderless(leaderlessMs, isLeaderlessAtEnd),
    ...(losses.length === 0 ? [figures.nothingLost] : losses),
  ];
}

function listDetails(
  summary: RunSummary,
  { details }: SetupComparisonWords,
  { safety }: Words,
): readonly string[] {
  const { violation, cutOffLeaders, resigned, refused, unanswered, slowestAnswerMs } = summary;
  const { diskLoss, confirmed, confirmedLost } = summary;
  return [
    violation !== null && details.violated(safety.properties[violation]),
    diskLoss !== null && confirmed > 0 && confirmedLost === 0 && details.noWriteLost,
    cutOffLeaders.length > 0 && details.cutOffLeaders(cutOffLeaders),
    resigned !== null && details.resigned(resigned),
    refused + unanswered > 0 && details.failed(refused, unanswered, summary.requests),
    slowestAnswerMs !== null && details.slowest(slowestAnswerMs),
  ].filter((text) => text !== false);
}

/** Names an action, and says how it differs from the user's. */
export function describeActionMark(
  { command, note }: ActionMark,
  { marks }: SetupComparisonWords,
  { commandLabels }: Words,
): string {
  const action = commandLabel(commandLabels, command);
  if (note === null) return action;
  if (note.kind === 'other-role') return marks[note.kind](action, note.node, note.role);
  return note.kind === 'impossible' && note.reason === 'no-leader'
    ? marks.noLeader(action)
    : marks[note.kind](action);
}

import type { ActionMark } from '../../../../teaching/comparison/action-marks.js';
import type {
  SetupComparison,
  SummarizedBranch,
} from '../../../../teaching/comparison/compare-setups.js';
import {
  compareSummaries,
  hasResignedInstead,
  type RunDifference,
} from '../../../../teaching/comparison/compare-summaries.js';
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
  /** The elections, the time without writes and the losses. They continue the title. */
  readonly figures: string;
}

export interface SetupComparisonText {
  readonly headline: Headline;
  readonly without: ComparedRunText;
  readonly with: ComparedRunText;
}

/** A title names the leaders in order up to this many. */
const MAX_LEADERS_IN_ORDER = 3;
const MAX_SENTENCES = 2;

export function describeSetupComparison(
  comparison: SetupComparison,
  page: Words,
  language: Language,
): SetupComparisonText {
  const words = setupComparisonWords[language];
  const { without, with: changed, hasOtherRandomFaults } = comparison;
  const { world } = without.run.branch(without.branch).tip;
  const { label, inFull } = describeSetupChange(comparison.change, world, language);
  const describeRun = (
    name: string,
    { summary, duration }: SummarizedBranch,
    isChanged: boolean,
  ): ComparedRunText => ({
    label: name,
    title: words.inRun(name, describeLeaders(summary, words)),
    figures: words.figures.join(duration, [
      ...listFigures(summary, words),
      ...(isChanged && hasOtherRandomFaults ? [words.figures.otherRandomFaults] : []),
    ]),
    why: words.sentences(
      [
        ...(isChanged && inFull !== null ? [inFull] : []),
        ...listDetails(summary, words, page),
      ].slice(0, MAX_SENTENCES),
    ),
  });
  return {
    headline: describeVerdict(comparison, label, words, page),
    without: describeRun(words.yourRun, without, false),
    with: describeRun(label, changed, true),
  };
}

function describeVerdict(
  comparison: SetupComparison,
  label: string,
  words: SetupComparisonWords,
  page: Words,
): Headline {
  const { result, differences } = compareSummaries(comparison);
  const [first = result === 'same' ? words.noDifference : words.noClearDifference, second] =
    differences.map((one) => describeDifference(one, comparison, words, page));
  // Anything else that differs between the runs matters more than a second result, which the rows also show.
  const next = comparison.hasOtherRandomFaults
    ? words.otherRandomFaults
    : (describeOtherAction(comparison, words, page) ?? second);
  return {
    title: words.verdict(label, result),
    why: words.sentences(next === undefined ? [first] : [first, next]),
  };
}

/** Describes the first fault or repair that differs from the user's. A request that fares differently is a result instead. */
function describeOtherAction(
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

function describeDifference(
  { measure, before, after }: RunDifference,
  { without: { summary: original }, with: { summary: changed } }: SetupComparison,
  { differences }: SetupComparisonWords,
  { safety }: Words,
): string {
  if (measure === 'violation') {
    const property = safety.properties[(changed.violation ?? original.violation)!];
    return after > before ? differences.violated(property) : differences.notViolated(property);
  }
  if (
    measure === 'blockedMs' &&
    after > before &&
    changed.isBlockedAtEnd &&
    !original.isBlockedAtEnd
  )
    return differences.stillBlocked(after, before);
  if (measure === 'diskLoss' && before === 0)
    return differences.newDiskLoss(changed.diskLoss!.kind, changed.diskLoss!.nodes);
  if (measure === 'cutOffLeaders' && after === 0 && hasResignedInstead(changed, original))
    return differences.resigned(changed.resigned!);
  return differences[measure](after, before);
}

function describeLeaders(summary: RunSummary, { leaders: words }: SetupComparisonWords): string {
  const leaders = summary.leaders.filter((id, i, all) => id !== all[i - 1]);
  const [first] = leaders;
  if (first === undefined) return words.none;
  if (summary.leaders.length === 1 && summary.blockedMs === 0 && !summary.isBlockedAtEnd)
    return words.throughout(first);
  return leaders.length <= MAX_LEADERS_IN_ORDER
    ? words.inOrder(leaders)
    : words.inTurns([...new Set(leaders)].toSorted());
}

function listFigures(summary: RunSummary, { figures }: SetupComparisonWords): readonly string[] {
  const { elections, blockedMs, isBlockedAtEnd, confirmedLost, unconfirmedLost, diskLoss } =
    summary;
  const losses = [
    diskLoss !== null && figures.diskLoss(diskLoss.kind, diskLoss.nodes),
    confirmedLost > 0 && figures.confirmedLost(confirmedLost),
    unconfirmedLost > 0 && figures.unconfirmedLost(unconfirmedLost),
  ].filter((text) => text !== false);
  return [
    figures.elections(elections, summary.wonElections),
    blockedMs === 0 && !isBlockedAtEnd
      ? figures.neverBlocked
      : figures.blocked(blockedMs, isBlockedAtEnd),
    ...(losses.length === 0 ? [figures.nothingLost] : losses),
  ];
}

function listDetails(
  summary: RunSummary,
  { details, differences }: SetupComparisonWords,
  { safety }: Words,
): readonly string[] {
  const { violation, cutOffLeaders, resigned, refused, unanswered, slowestAnswerMs } = summary;
  const { diskLoss, confirmed, confirmedLost } = summary;
  return [
    violation !== null && differences.violated(safety.properties[violation]),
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

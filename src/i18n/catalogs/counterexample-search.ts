import type { ModelCheckResult } from '../../teaching/model-check/find-counterexample.js';
import type { IdleEditNote } from '../../teaching/model-check/idle-edits.js';
import type { ModelAction } from '../../teaching/model-check/model-move.js';
import type {
  CounterexampleStep,
  TimedMove,
} from '../../teaching/model-check/counterexample-steps.js';
import type {
  RunPerformance,
  EditPerformanceComparison,
} from '../../teaching/model-check/measure-edit-performance.js';
import {
  enCounterexampleSearch,
  type CounterexampleSearchWords,
} from '../en/counterexample-search.js';
import type { Language } from '../languages.js';
import { zhCounterexampleSearch } from '../zh/counterexample-search.js';
import { formatHandMove } from './hand-move-text.js';

/** The text of the counterexample search, loaded when a line of Figure 2 is edited. */
export const counterexampleSearchWords: Readonly<Record<Language, CounterexampleSearchWords>> = {
  en: enCounterexampleSearch,
  zh: zhCounterexampleSearch,
};

/**
 * Describes the violation, crash or stall that the search found, followed by any caveats. Returns null if it found
 * none.
 */
export function formatFinding(
  { broken, stall }: ModelCheckResult,
  words: CounterexampleSearchWords,
): readonly [answer: string, ...notes: string[]] | null {
  if (stall !== null && !('hasFaults' in stall))
    return [words.missedGoal(stall).stuck, words.missedGoalNote(stall.seconds)];
  if (stall?.hasFaults) return [words.withFaults.stuck, words.withFaults.note(stall.seconds)];
  if (broken === null) return stall && [words.stuck(stall), words.stallNote(stall)];
  const {
    violation,
    steps,
    origin: { nodes = 0 },
  } = broken;
  return violation === 'panic'
    ? [words.crashes(steps.length, nodes), words.crashNote]
    : [words.broken(violation, steps.length, nodes)];
}

/** Says that an edited line needs a capability that is switched off. */
export const formatIdleEdit = (
  { label, anyOf, offIn }: IdleEditNote,
  words: CounterexampleSearchWords,
): string =>
  [words.idleEdit(label, anyOf), offIn === 'search' ? words.offInSearch : words.offInRun].join(
    words.space,
  );

/** Describes a finished search that has found no violation of safety. */
export const formatCoverage = (
  { searched: { steps, nodes, randomRuns } }: ModelCheckResult,
  words: CounterexampleSearchWords,
): string => words.noneFound(steps, nodes, randomRuns.toLocaleString('en'));

interface ListedStep {
  readonly text: string;
  /** The number of the event that the step is about. */
  readonly event: number;
}

/** The steps of the run that the search has found, if any. */
export function listCounterexampleSteps(
  { broken, stall }: ModelCheckResult,
  words: CounterexampleSearchWords,
): readonly ListedStep[] {
  const steps = ((broken ?? stall)?.steps ?? []).map((step) => ({
    text: [
      ...('move' in step ? formatSearchStep(step, words) : formatHandMove(step, words)),
      ...formatSearchStepResults(step, words),
    ].join(words.space),
    event: step.event,
  }));
  if (stall === null) return steps;
  const [lastStep, reason] = describeStall(stall, words);
  return [
    ...steps,
    { text: lastStep, event: stall.event },
    {
      text: [reason, ...(stall.reason.isDecidedByEdit ? [words.decides] : [])].join(words.space),
      event: stall.reason.event,
    },
  ];
}

function describeStall(
  stall: NonNullable<ModelCheckResult['stall']>,
  words: CounterexampleSearchWords,
): readonly [lastStep: string, reason: string] {
  if ('hasFaults' in stall)
    return [
      stall.hasFaults ? words.withFaults.step : words.lastStallStep(stall),
      words.stallReason(stall.reason),
    ];
  const { step, end } = words.missedGoal(stall);
  return [step, end];
}

const nodeIdAt = (position: number) => `S${position + 1}`;

/** The step's action, the nodes that it reaches, and any network fault. */
function formatSearchStep(
  { move: { action, node, group, delay, trips } }: TimedMove,
  words: CounterexampleSearchWords,
): readonly [title: string, ...details: string[]] {
  const others = Array.from({ length: 9 }, (_, i) => i).filter(
    (i) => i !== node && (group & (1 << i)) !== 0,
  );
  return [
    (words.actions[action.what] as (node: string, action: ModelAction) => string)(
      nodeIdAt(node),
      action,
    ),
    ...(action.what === 'restart' || action.what === 'compact'
      ? []
      : [words.reachable(others.map(nodeIdAt))]),
    ...(trips === undefined ? [] : [words.fails(trips)]),
    ...(delay === null ? [] : [delay.isCopy ? words.doubled : words.delayed]),
  ];
}

/** The elections won and entries committed in a step. Of a leader's successive commits, only the last is mentioned. */
function formatSearchStepResults(
  { results, lines }: CounterexampleStep,
  words: CounterexampleSearchWords,
): readonly string[] {
  return [
    ...results
      .filter(
        ({ kind, node }, i) =>
          kind !== 'committed' || results[i + 1]?.kind !== kind || results[i + 1]?.node !== node,
      )
      .map((fact) =>
        fact.kind === 'committed'
          ? words.commits(fact.node, fact.to)
          : words.wins(fact.node, fact.term),
      ),
    ...(lines.length > 0 ? [words.decides] : []),
  ];
}

/** The formatter for each performance measure, in display order. */
export const PERFORMANCE_METRIC_FORMATTERS: readonly (readonly [
  keyof RunPerformance,
  (value: number) => string,
])[] = [
  ['committed', String],
  ['leaderless', (ms) => `${(ms / 1000).toFixed(1)} s`],
  ['elections', String],
];

/** Compares the edited rules' performance with Figure 2's. */
export function formatPerformanceVerdict(
  { figure2, edited }: EditPerformanceComparison,
  words: CounterexampleSearchWords,
): string {
  const isComparable =
    edited.committed >= 0.9 * figure2.committed &&
    edited.leaderless <= figure2.leaderless + 500 &&
    edited.elections <= figure2.elections + 2;
  return isComparable ? words.alike : words.worse;
}

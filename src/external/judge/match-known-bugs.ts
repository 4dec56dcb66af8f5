import { FIGURE_2_BUG_NAMES, withBug, type BugName } from '../../core/edits/bugs.js';
import { FIGURE_2_RULES, type Rules } from '../../core/raft/rules.js';
import type { TraceFieldName, TraceStep } from '../traces/trace.js';
import type { JudgeFinding } from './finding.js';
import { buildStepComparison, type TraceStepWithPriorState } from './build-step-comparison.js';
import type { TraceStepChecker } from './step-checker.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';
import { wouldReferenceNodeAccept } from './step-reference-node.js';

/** The maximum number of steps to compare for one kind of finding, which is enough to distinguish the bugs. */
const MAX_COMPARED_STEPS = 500;

/**
 * Returns the known bugs that explain the finding `first` and most other findings of its kind. A bug explains a finding
 * if a node with that bug would have taken the same step.
 */
export function findMatchingBugs(
  first: JudgeFinding,
  { findings, comparedSteps }: TraceStepChecker,
  recordedFields: ReadonlySet<TraceFieldName>,
): readonly BugName[] {
  const { kind } = first.divergence;
  const directMatch = FIGURE_2_BUG_NAMES.find((name) => name === kind) ?? bugFromSymptom(first);
  if (directMatch !== undefined) return [directMatch];
  const wrongSteps = new Set(
    findings.filter(({ divergence }) => divergence.kind === kind).map(({ step }) => step),
  );
  const cases = comparedSteps
    .filter(({ step }) => wrongSteps.has(step))
    .slice(0, MAX_COMPARED_STEPS);
  const [sample] = cases;
  if (sample?.step !== first.step || behavesLike(sample, recordedFields, FIGURE_2_RULES)) return [];
  const candidates = FIGURE_2_BUG_NAMES.filter((name) =>
    behavesLike(sample, recordedFields, withBug(FIGURE_2_RULES, name)),
  );
  const bestMatches = withHighestScore(candidates, (name) => {
    const rules = withBug(FIGURE_2_RULES, name);
    return cases.filter((item) => behavesLike(item, recordedFields, rules)).length;
  });
  const similarSteps = comparedSteps
    .filter(({ step }) => isSameKindOfStep(step, first.step))
    .slice(0, MAX_COMPARED_STEPS);
  return withHighestScore(
    bestMatches,
    (name) => -similarSteps.filter((item) => contradictsBug(item, name)).length,
  );
}

/** True if a node with these rules would have done the same. */
function behavesLike(
  item: TraceStepWithPriorState,
  recordedFields: ReadonlySet<TraceFieldName>,
  rules: Rules,
): boolean {
  const { divergences, isJudged } = buildStepComparison(item, recordedFields, rules);
  return isJudged && divergences.length === 0;
}

/** Recognizes bugs that the comparison of a single step does not show. */
function bugFromSymptom({ divergence, step }: JudgeFinding): BugName | undefined {
  if (divergence.kind === 'elected-by-few' && divergence.late !== null) return 'late-votes-counted';
  if (divergence.kind === 'matched-short' && divergence.matchIndex === divergence.confirmed - 1) {
    return 'log-from-zero';
  }
  if (divergence.kind === 'heartbeats-missing') return 'one-timer';
  if ('missingIndex' in divergence && divergence.missingIndex !== null) return 'no-bounds-check';
  if (divergence.kind !== 'matched-beyond') return undefined;
  // The leader has only just been elected, so the matchIndex must be left over from an earlier term.
  if (step.request?.path === '/request_vote') return 'match-not-reset';
  return divergence.late === null ? undefined : 'late-acks-counted';
}

function withHighestScore<T>(items: readonly T[], scoreOf: (item: T) => number): readonly T[] {
  if (items.length < 2) return items;
  const scores = items.map(scoreOf);
  const maxScore = Math.max(...scores);
  return items.filter((_, i) => scores[i] === maxScore);
}

const isSameKindOfStep = (a: TraceStep, b: TraceStep) =>
  a.event === b.event && a.request?.path === b.request?.path;

/** True if a server rejected something that a node with the bug would have accepted. */
function contradictsBug({ before, step }: TraceStepWithPriorState, name: BugName): boolean {
  const { reply } = step;
  return (
    reply !== null &&
    !isSuccessOrVoteGranted(reply) &&
    wouldReferenceNodeAccept(before, step, withBug(FIGURE_2_RULES, name))
  );
}

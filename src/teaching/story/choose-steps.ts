/*
 * Chooses the steps that get a page or a slide: actions, outcomes, conclusions, and the first step with each kind of
 * subject. For example, a lecture's first election gets three pages: the timeout, the votes and the win. When that leader
 * crashes, only the crash and "S3 took over" follow, because the election between them has nothing new.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import { isAtViolation, type Moment } from '../../core/history/moment.js';
import { outcomesSince } from '../../core/history/record/run-record.js';
import type { RunOutcome } from '../../core/history/record/outcome-types.js';
import { isByUser } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findLatestAction } from '../episodes/latest-action.js';
import { hasMajorNews } from '../spans/span-changes.js';
import { summarizeSpan, type SpanSummary } from '../spans/summarize-span.js';
import { actionsAt } from './faults.js';
import { trailNoteOf } from './server-notes.js';
import { listSettingsOfInstant } from './staged-settings.js';
import { kindsOfEvent } from './subject-kinds.js';
import { findAllLeaders, findLeader } from '../../core/simulation/world.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findConcludingEvent } from '../episodes/concluding-event.js';

export interface LectureStep {
  /** The moment at which the step ends. */
  readonly moment: Moment;
  readonly span: SpanSummary;
  /** Set if the step sums up the run, instead of explaining its events. */
  readonly summary: 'conclusion' | 'cycle' | null;
  /** True if it must be shown, for example because the lecturer has delayed its message. */
  readonly isRequired: boolean;
}

const isAction = ({ moment }: RunEvent): boolean =>
  actionsAt(moment).some(({ isAutomatic }) => !isAutomatic);

const hasFact = ({ span }: LectureStep, kind: Fact['kind']): boolean =>
  span.events.some(({ after }) => after.event.facts.some((fact) => fact.kind === kind));

const isRequest = (step: LectureStep): boolean =>
  step.span.events.some(isAction) && hasFact(step, 'client-asked');

const isDecisionByHand = (event: RunEvent): boolean =>
  isByUser(event.after.event) && hasMajorNews(event) && !isAction(event);

const mainEventOf = ({ span }: LectureStep): RunEvent | undefined => span.subject?.events.at(-1);

/** A read or a deletion is an event of its own, which is chosen like any other. */
const outcomesOf = ({ span, moment }: LectureStep): readonly RunOutcome['kind'][] =>
  outcomesSince(moment.record, span.events[0]?.before.events ?? Infinity)
    .map(({ kind }) => kind)
    .filter((kind) => !['served-read', 'stuck-read', 'deletion'].includes(kind));

const isFailure = (kind: RunOutcome['kind']): boolean =>
  kind === 'split-election' || kind === 'lost-election';

/** True if a follower accepts entries after its leader has searched for a match. */
export const endsTrail = ({ after, moment }: RunEvent): boolean =>
  after.event.facts.some((fact) => trailNoteOf(fact, moment) !== null);

/** True if an event answers an action such as a read. */
const answersAction = ({ moment }: RunEvent): boolean =>
  moment.world.stream === null &&
  moment.world.event.facts.some((fact) => factTrait(fact, 'episode') === 'result') &&
  findLatestAction(moment)?.isSettled === true;

/** True for a step with an action or an outcome. A failed election counts at the step that announces it. */
function isLandmark(step: LectureStep): boolean {
  const { events, subject } = step.span;
  if (subject?.failure?.kind === 'lost-election' && !subject.failure.isRepeat) return true;
  return (
    outcomesOf(step).some((kind) => !isFailure(kind)) ||
    events.some(
      (event) =>
        isAction(event) ||
        isDecisionByHand(event) ||
        answersAction(event) ||
        isAtViolation(event.moment),
    )
  );
}

/** Leaves out the turns that follow the step which names a cycle, until the next fault, repair or different outcome. */
function withoutFurtherTurns<Step extends LectureStep>(steps: readonly Step[]): readonly Step[] {
  let isInCycle = false;
  const repeated = new Set<RunOutcome['kind']>();
  return steps.filter((step) => {
    const { events } = step.span;
    const outcomes = outcomesOf(step);
    // A request has its own pages, while the cycle goes on beside it.
    const isOfRequest = isRequest(step) || hasFact(step, 'client-answered');
    if (isOfRequest && step.moment.world.stream === null) return true;
    if (events.some(isAction)) repeated.clear();
    const isDifferent =
      step.summary === 'conclusion' ||
      events.some((event) => isAction(event) || isAtViolation(event.moment)) ||
      outcomes.some((kind) => !repeated.has(kind) && !isFailure(kind));
    if (isInCycle && !isDifferent) return step.isRequired;
    isInCycle = step.summary === 'cycle';
    for (const kind of outcomes) repeated.add(kind);
    return true;
  });
}

const splitTermOf = ({ span: { subject } }: LectureStep): number | undefined =>
  subject?.failure?.kind === 'split-election' ? subject.failure.term : undefined;

function startedTermOf(step: LectureStep): number | undefined {
  const fact = mainEventOf(step)?.fact;
  return fact?.kind === 'election-started' ? fact.term : undefined;
}

/**
 * Decides the steps that tell split votes, and returns null for any other step. The first split has its timeouts, the
 * votes for different candidates and its result. A later one has only its result, and several in a row count as one.
 * The timeout that ends them is shown too.
 */
function keepsSplitVoteStep(step: LectureStep, splitTerms: readonly number[]): boolean | null {
  const retryTerms = splitTerms.map((term) => term + 1);
  const [split, started] = [splitTermOf(step), startedTermOf(step)];
  if (split !== undefined) return !retryTerms.includes(split);
  const [vote, otherVote] = step.span.subject?.changes ?? [];
  if (vote?.fact.kind === 'vote-granted' && otherVote)
    return vote.fact.term === splitTerms[0] || null;
  if (started === undefined || step.summary !== null) return null;
  if (splitTerms.includes(started)) return started === splitTerms[0];
  return retryTerms.includes(started) || null;
}

/** True if two steps are parts of one move, such as setting several timers or Deliver all. */
function areOneMove(earlier: LectureStep, later: LectureStep): boolean {
  const [[first], [next]] = [earlier.span.events, later.span.events];
  if (first === undefined || next === undefined) return false;
  if (listSettingsOfInstant(next.moment).some(({ event }) => event === first.after.events))
    return true;
  return (
    [first, next].every(isDecisionByHand) &&
    summarizeSpan([first, next]).subject?.changes.length === 1
  );
}

/** True if a second server does the same as the first, so that one picture shows both. */
function isDoneAgain(earlier: LectureStep, later: LectureStep): boolean {
  const [first, next] = [mainEventOf(earlier), mainEventOf(later)];
  if (first === undefined || first.fact.kind !== next?.fact.kind) return false;
  switch (first.fact.kind) {
    case 'killed':
    case 'restarted':
      // A leader's crash and a lost disk each need their own explanation.
      return (
        first.after.time === next.after.time &&
        findLeader(first.before)?.id === findLeader(next.after)?.id &&
        areCommitsSafe(next.moment)
      );
    case 'entries-deleted':
      return 'from' in next.fact && first.fact.from === next.fact.from;
    default:
      return false;
  }
}

/**
 * True if a later page also tells a familiar step. That is a conclusion after a win or a repair, a rival's timeout after
 * the first one, or the commit of a write.
 */
function isSummedUpBy(earlier: LectureStep, later: LectureStep): boolean {
  if (earlier.span.events.some(endsTrail)) return false;
  const isOnly = (step: LectureStep, kind: RunOutcome['kind']): boolean =>
    outcomesOf(step).join() === kind;
  if (later.summary === 'conclusion')
    return (
      findConcludingEvent(later.moment) === mainEventOf(earlier)?.after.events &&
      (isOnly(earlier, 'won-election') || isOnly(earlier, 'log-repair'))
    );
  const term = startedTermOf(earlier);
  if (term !== undefined) return term === startedTermOf(later) && !isLandmark(earlier);
  const commit = mainEventOf(later)?.fact;
  return (
    isRequest(earlier) &&
    hasFact(earlier, 'entry-stored') &&
    isOnly(later, 'committed-write') &&
    commit?.kind === 'committed' &&
    commit.to === commit.from + 1
  );
}

/** Lists what a step shows. A conclusion can come twice, for example before and after a delayed message, and counts once. */
function kindsOfStep({ summary, span, moment }: LectureStep): readonly string[] {
  if (summary === null) return (span.subject?.events ?? []).flatMap(kindsOfEvent);
  return [`${summary} ${summary === 'cycle' ? moment.world.events : findConcludingEvent(moment)}`];
}

/** Returns the steps that a lecture shows, in order. */
export function chooseSteps<Step extends LectureStep>(all: readonly Step[]): readonly Step[] {
  const steps = withoutFurtherTurns(all);
  const splitTerms = steps.flatMap((step) => splitTermOf(step) ?? []);
  // A split vote shows rival candidates, so no other election has to.
  const shown = new Set<string>(splitTerms.length > 0 ? ['rivals'] : []);
  const chosen = steps.flatMap((step) => {
    const kinds = kindsOfStep(step);
    const isNew = kinds.some((kind) => !shown.has(kind));
    for (const kind of kinds) shown.add(kind);
    const isWanted =
      step.isRequired || isLandmark(step) || (keepsSplitVoteStep(step, splitTerms) ?? isNew);
    return isWanted ? { step, isNew } : [];
  });
  return chosen.flatMap(({ step, isNew }, i) => {
    const next = chosen[i + 1]?.step;
    if (next === undefined) return step;
    // With two leaders, a win has the same reason as its conclusion.
    const isFamiliar =
      !isNew || (next.summary !== null && findAllLeaders(next.moment.world).length > 1);
    const isCovered = isDoneAgain(step, next) || (isFamiliar && isSummedUpBy(step, next));
    return areOneMove(step, next) || (isCovered && !step.isRequired) ? [] : step;
  });
}

/* Chooses the steps that get a page or a slide: actions, outcomes, and the first step with each kind of subject. */
import { factTrait } from '../../core/history/fact-traits.js';
import { isAtViolation } from '../../core/history/moment.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import { isByUser } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findLatestAction } from '../episodes/latest-action.js';
import { hasMajorNews } from '../spans/span-changes.js';
import { summarizeSpan, type SpanSummary } from '../spans/summarize-span.js';
import { actionsAt } from './faults.js';
import { listSettingsOfInstant } from './staged-settings.js';
import { kindsOfEvent } from './subject-kinds.js';

export interface LectureStep {
  readonly span: SpanSummary;
  /** True if it must be shown, for example because the lecturer has delayed its message. */
  readonly isRequired: boolean;
}

const isAction = ({ moment }: RunEvent): boolean =>
  actionsAt(moment).some(({ isAutomatic }) => !isAutomatic);

const isDecisionByHand = (event: RunEvent): boolean =>
  isByUser(event.after.event) && hasMajorNews(event) && !isAction(event);

/** True if an event ends a write, a repair, a term of office or a successful election, or answers an action such as a read. */
function concludes({ before, moment }: RunEvent): boolean {
  const outcomes = [...outcomesSince(moment.outcomes, before.events)];
  if (outcomes.some(({ kind }) => kind !== 'split-election' && kind !== 'lost-election'))
    return true;
  return (
    moment.world.stream === null &&
    moment.world.event.facts.some((fact) => factTrait(fact, 'episode') === 'result') &&
    findLatestAction(moment)?.isSettled === true
  );
}

/** True for a step with an action or an outcome. A failed election counts at the step that announces it. */
function isLandmark({ events, subject }: SpanSummary): boolean {
  const failure = subject?.failure ?? null;
  if (failure !== null && (failure.kind === 'split-election' || !failure.isRepeat)) return true;
  return events.some(
    (event) =>
      isAction(event) || isDecisionByHand(event) || concludes(event) || isAtViolation(event.moment),
  );
}

/** True if two steps are parts of one move, such as setting several timers or Deliver all. The later page shows both. */
function isContinuedBy({ events: [first] }: SpanSummary, { events: [next] }: SpanSummary): boolean {
  if (first === undefined || next === undefined) return false;
  if (listSettingsOfInstant(next.moment).some(({ event }) => event === first.after.events))
    return true;
  return (
    [first, next].every(isDecisionByHand) &&
    summarizeSpan([first, next]).subject?.changes.length === 1
  );
}

/** True for a timeout or a vote in one of some terms. */
const isElectionOf = (terms: readonly number[], { fact }: RunEvent): boolean =>
  (fact.kind === 'election-started' || fact.kind === 'vote-granted') && terms.includes(fact.term);

/** Returns the steps that a lecture shows, in order. A split vote is shown whole, and so is the election that follows it. */
export function chooseSteps<Step extends LectureStep>(steps: readonly Step[]): readonly Step[] {
  const wholeTerms = steps.flatMap(({ span: { subject } }) =>
    subject?.failure?.kind === 'split-election'
      ? [subject.failure.term, subject.failure.term + 1]
      : [],
  );
  const shown = new Set<string>();
  const chosen = steps.filter(({ span, isRequired }) => {
    const events = span.subject?.events ?? [];
    const kinds = events.flatMap(kindsOfEvent);
    const isNew = kinds.some((kind) => !shown.has(kind));
    for (const kind of kinds) shown.add(kind);
    return (
      isNew || isRequired || isLandmark(span) || events.some((one) => isElectionOf(wholeTerms, one))
    );
  });
  return chosen.filter(({ span }, i) => {
    const next = chosen[i + 1];
    return next === undefined || !isContinuedBy(span, next.span);
  });
}

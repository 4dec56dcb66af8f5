import { RUN_FILE_DEFAULTS } from '../../../../core/history/run-validators.js';
import { axisOf } from '../../../../core/history/run-axis.js';
import type { RunPoint } from '../../../../core/history/run-point.js';
import { findClusterSettleTime } from '../../../../teaching/scenarios/outcome-time.js';
import { isAtUserOrScriptCommand } from '../../../../teaching/scenarios/lesson-step-ranges.js';
import type { SimulationCommand } from '../../../../core/simulation/command.js';
import type {
  Lesson,
  LessonPart,
  RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { MAX_EXTRA_LESSON_PARTS } from '../../../../teaching/scenarios/scenario-document.js';
import { LESSON_LIMITS, type LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { saveEditedDescription } from './lesson-draft.js';
import { editableRunDescription, saveLessonEdit } from './lesson-editing-edition.js';
import { afterStepAdded, afterStepMoved } from './lesson-editing-chapters.js';
import {
  groupStepsIntoLessonParts,
  lessonPartsInEditor,
  withStepChanges,
  withStepsRewritten,
  type EditorStep,
  type LessonStepChanges,
  type LessonStepWithStart,
  type StepStart,
} from './lesson-editing-parts.js';
import { branchMatchesLessonActions, editorSteps } from './lesson-editing-run.js';

/**
 * The reason why the editor rejected a change. In each case, a question could not have stayed at its moment in the run.
 */
export type EditRejectionReason = 'other-branch' | 'no-start' | 'too-many-parts';

const currentDescription = ({ store }: Raftarium): RunDescription =>
  editableRunDescription(store.getState().runDescription);

export function updateRunDescription(raftarium: Raftarium, changes: Partial<RunDescription>): void {
  const runDescription = { ...currentDescription(raftarium), ...changes };
  saveParts(raftarium, lessonPartsInEditor(runDescription.lesson), runDescription);
}

export const currentPartSteps = ({ lesson }: RunDescription): readonly LessonStep[] =>
  lessonPartsInEditor(lesson).flatMap(({ steps }) => steps);

/** A lesson made from a run begins this long before the first action. */
const LEAD_IN_MS = 20;

/** Creates a part without steps that plays the open branch. */
function partOnOpenBranch(raftarium: Raftarium): LessonPart {
  const { lesson, marks } = currentDescription(raftarium);
  const { view = RUN_FILE_DEFAULTS.view, expect = [] } = lesson?.parts[lesson.part] ?? {};
  const {
    run,
    view: { branch },
  } = toRunDocument(raftarium);
  return { run, view: { ...view, branch, events: 0, time: 0 }, from: 0, steps: [], expect, marks };
}

/** Replaces the parts that the editor shows. Without any part, the run is no longer a lesson. */
function saveParts(
  raftarium: Raftarium,
  changed: readonly LessonPart[],
  description: RunDescription = currentDescription(raftarium),
): EditRejectionReason | null {
  const { lesson, ...runDescription } = description;
  const { parts: before = [], test = false } = lesson ?? {};
  const replaced = lessonPartsInEditor(lesson);
  const part = replaced[0] === undefined ? 0 : before.indexOf(replaced[0]);
  // Keep an empty part for the open run even if its last step was removed, because the lesson may still have steps in
  // other runs.
  const kept = changed.length > 0 ? changed : [partOnOpenBranch(raftarium)];
  const marked = kept.map((one) =>
    one.marks === runDescription.marks ? one : { ...one, marks: runDescription.marks },
  );
  const parts = before.toSpliced(part, replaced.length, ...marked);
  if (parts.length > 1 + MAX_EXTRA_LESSON_PARTS) return 'too-many-parts';
  if (parts.some(({ steps }) => steps.length > 0))
    saveLessonEdit(raftarium, runDescription, { name: null, ...lesson, parts, part, test });
  else saveEditedDescription(raftarium, runDescription);
  return null;
}

/** Changes the steps of all runs of the lesson. `first` is the index among them of the editor's first step. */
export function rewriteLessonSteps(
  raftarium: Raftarium,
  rewrite: (steps: readonly LessonStep[], first: number) => readonly LessonStep[],
): void {
  const { lesson, ...description } = currentDescription(raftarium);
  if (lesson === undefined) return;
  const parts = withStepsRewritten(lesson.parts, (steps) =>
    rewrite(steps, stepsBeforeEditor(lesson).length),
  );
  if (parts.some((part, i) => part !== lesson.parts[i]))
    saveLessonEdit(raftarium, description, { ...lesson, parts });
}

/** Lists the steps of the runs that come before the one in the editor. */
export const stepsBeforeEditor = (lesson: Lesson): readonly LessonStep[] =>
  lesson.parts
    .slice(0, lesson.parts.indexOf(lessonPartsInEditor(lesson)[0]!))
    .flatMap(({ steps }) => steps);

function saveStepsIn(
  raftarium: Raftarium,
  base: LessonPart,
  steps: readonly LessonStepWithStart[],
): EditRejectionReason | null {
  const parts = groupStepsIntoLessonParts(base, steps);
  return parts === null ? 'no-start' : saveParts(raftarium, parts);
}

function saveStepsOnOpenBranch(
  raftarium: Raftarium,
  steps: readonly LessonStepWithStart[],
): EditRejectionReason | null {
  if (!branchMatchesLessonActions(raftarium.branch(), editorSteps(raftarium)))
    return 'other-branch';
  return saveStepsIn(raftarium, partOnOpenBranch(raftarium), steps);
}

/**
 * Replaces the editor's steps, and bases the lesson on the branch that is being shown. If that would move a question or
 * change a button's action, the lesson keeps its previous run instead.
 */
export function saveSteps(
  raftarium: Raftarium,
  steps: readonly LessonStepWithStart[],
): EditRejectionReason | null {
  const part = editorSteps(raftarium)[0]?.part;
  const refusal = saveStepsOnOpenBranch(raftarium, steps);
  return refusal === null || part === undefined ? refusal : saveStepsIn(raftarium, part, steps);
}

/**
 * Stores in a step the number of the command that its button runs. The button then keeps that command when other steps
 * are added or removed.
 */
export function withFixedCommandNumber(placed: EditorStep): EditorStep {
  const command = placed.range.commands[0]?.number ?? null;
  return command === null ? placed : { ...placed, step: { ...placed.step, command } };
}

/** Starts a lesson with these steps, shortly before the run's first action. */
export function setLessonSteps(raftarium: Raftarium, steps: readonly LessonStep[]): void {
  const from = Math.max(0, (raftarium.branch().actions[0]?.timed.at ?? 0) - LEAD_IN_MS);
  saveParts(raftarium, [{ ...partOnOpenBranch(raftarium), from, steps }]);
}

function withChanges(
  { step, start }: LessonStepWithStart,
  changes: LessonStepChanges,
): LessonStepWithStart {
  return { step: withStepChanges(step, changes), start };
}

/**
 * Changes a step. If the run has no steps yet, a first step is created at the playhead, and `untilOutcome` chooses
 * where it ends.
 */
export function updateStep(
  raftarium: Raftarium,
  index: number,
  changes: LessonStepChanges,
): EditRejectionReason | null {
  const canMoveButtons = 'until' in changes || 'do' in changes;
  const steps: LessonStepWithStart[] = editorSteps(raftarium).map((one) =>
    canMoveButtons ? withFixedCommandNumber(one) : one,
  );
  if (steps.length === 0) {
    raftarium.pause();
    steps.push({ step: untilOutcome(raftarium), start: startAtPlayhead(raftarium) });
  }
  return saveSteps(raftarium, steps.with(index, withChanges(steps[index]!, changes)));
}

function untilOutcome(raftarium: Raftarium): LessonStep {
  const { moment } = raftarium.playhead();
  const at = findClusterSettleTime(
    raftarium.run(),
    raftarium.branch().id,
    moment,
    playheadTimeMs(raftarium),
  );
  return { until: { at } };
}

/** Returns the start of a step at the playhead. Only a first step starts between events; others start at the latest event. */
function startAtPlayhead(
  raftarium: Raftarium,
  others: readonly LessonStepWithStart[] = [],
): StepStart {
  const { world } = raftarium.playhead().moment;
  const isFirst = others.every(({ start }) => start.events > world.events);
  return { events: world.events, time: isFirst ? playheadTimeMs(raftarium) : world.time };
}

export const countStepsUpTo = (
  steps: readonly LessonStepWithStart[],
  { events }: StepStart,
): number => steps.findLastIndex(({ start }) => start.events <= events) + 1;

const endingAt = (placed: LessonStepWithStart, { time }: StepStart): LessonStepWithStart =>
  withChanges(placed, { until: { at: Math.floor(time) } });

/**
 * Inserts a step in chronological order. The previous step then ends where the new step starts, and the new step ends
 * where the next step starts.
 */
export function withStepInserted(
  steps: readonly LessonStepWithStart[],
  added: LessonStepWithStart,
): readonly LessonStepWithStart[] {
  const index = countStepsUpTo(steps, added.start);
  const next = steps[index];
  return steps
    .map((one, i) => (i === index - 1 ? endingAt(one, added.start) : one))
    .toSpliced(index, 0, next === undefined ? added : endingAt(added, next.start));
}

/**
 * Moves a step's start to the playhead. If the step's old end is not after the new start, `untilOutcome` chooses a new
 * end.
 */
export function moveStepStartToPlayhead(
  raftarium: Raftarium,
  index: number,
): EditRejectionReason | null {
  const others = editorSteps(raftarium).map(withFixedCommandNumber);
  const { step, range } = others.splice(index, 1)[0]!;
  const start = startAtPlayhead(raftarium, others);
  const moved = range.ends > start.events ? step : { ...step, ...untilOutcome(raftarium) };
  const refusal = saveStepsOnOpenBranch(
    raftarium,
    withStepInserted(others, { step: moved, start }),
  );
  if (refusal !== null) return refusal;
  const to = countStepsUpTo(others, start);
  rewriteLessonSteps(raftarium, (all, first) =>
    afterStepMoved(all, first + index, first + to, to === 0),
  );
  return null;
}

/**
 * Creates a step for each action in the run, lasting until just before the next action. A run without actions gets one
 * step that lasts until its end.
 */
export function stepsFromUserActions(
  raftarium: Raftarium,
  describe: (command: SimulationCommand) => string,
): readonly LessonStep[] {
  const run = raftarium.run();
  const { id, actions, tip } = raftarium.branch();
  const end = tip.world.time;
  if (actions.length === 0) return [{ until: { at: end } }];
  let moment = run.at(id, 0);
  let command = 0;
  return actions.slice(0, LESSON_LIMITS.steps).map(({ after, timed }, i) => {
    while (moment.world.events <= after) {
      moment = run.peek(id, moment);
      if (isAtUserOrScriptCommand(moment.world)) command++;
    }
    return { do: describe(timed.command), command, until: { at: actions[i + 1]?.timed.at ?? end } };
  });
}

/** Returns the playhead's time in ms, rounded down as on the page. */
const playheadTimeMs = (raftarium: Raftarium): number => Math.floor(raftarium.playhead().time);

/**
 * Returns the point of the playhead, at the time `at` in ms. It names the latest event if more events follow in that
 * millisecond, or if the author may yet choose more by hand.
 */
export function runPointAtPlayhead(
  raftarium: Raftarium,
  at: number = playheadTimeMs(raftarium),
): RunPoint {
  const { moment } = raftarium.playhead();
  const { events, time } = moment.world;
  const branch = raftarium.branch();
  const isByHand = time === at && axisOf(branch).hasSlot(events);
  return isByHand || raftarium.run().nextAt(branch.id, moment) === at ? { at, events } : { at };
}

/**
 * Adds a step for a question about the current moment, and returns its index. Existing questions keep their moments.
 */
export function addStepAtPlayhead(raftarium: Raftarium): number | EditRejectionReason {
  raftarium.pause();
  const steps = editorSteps(raftarium).map(withFixedCommandNumber);
  const start = startAtPlayhead(raftarium, steps);
  const index = countStepsUpTo(steps, start);
  const previous = steps[index - 1];
  let others: readonly LessonStepWithStart[] = steps;
  let added: LessonStepWithStart = { step: untilOutcome(raftarium), start };
  if (previous !== undefined && (previous.range.acts ?? 0) > start.events) {
    // The previous step's action is still to come, so its button belongs after the new question.
    const { ask, answers, do: label, command, until, seen, seenAbout } = previous.step;
    if ((ask ?? answers) === undefined)
      return moveStepStartToPlayhead(raftarium, index - 1) ?? index - 1;
    added = withChanges(added, { do: label, command, until, seen, seenAbout });
    others = others.with(
      index - 1,
      withChanges(previous, {
        do: undefined,
        command: undefined,
        seen: undefined,
        seenAbout: undefined,
      }),
    );
  }
  const refusal = saveStepsOnOpenBranch(raftarium, withStepInserted(others, added));
  if (refusal !== null) return refusal;
  const beginsRun = index === 0 && steps.length > 0;
  rewriteLessonSteps(raftarium, (all, first) => afterStepAdded(all, first + index, beginsRun));
  return index;
}

/** Returns a localized text with one language's version replaced, or undefined if no text is left. */
export function withTranslation(
  wording: LocalizedText | undefined,
  language: string,
  text: string,
): LocalizedText | undefined {
  if (wording === undefined || typeof wording === 'string') return text === '' ? undefined : text;
  const translations = Object.entries({ ...wording, [language]: text }).filter(
    ([, one]) => one !== '',
  );
  return translations.length === 0 ? undefined : Object.fromEntries(translations);
}

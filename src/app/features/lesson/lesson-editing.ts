import { RUN_FILE_DEFAULTS } from '../../../core/history/run-validators.js';
import { resultChecksum } from '../../../formats/lesson-result.js';
import { findOutcomeTime } from '../../../teaching/scenarios/outcome-time.js';
import {
  isAtNumberedCommand,
  type LessonStepRange,
} from '../../../teaching/scenarios/lesson-step-ranges.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { World } from '../../../core/simulation/world.js';
import {
  MARK_LETTERS,
  type Lesson,
  type MarkTimes,
  type LessonPart,
  type RunSubject,
} from '../../../teaching/scenarios/scenario-document.js';
import {
  LESSON_LIMITS,
  type LessonStep,
  type LocalizedText,
} from '../../../teaching/scenarios/lesson-steps.js';
import { toRunDocument } from '../../store/runs/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { EMPTY_DESCRIPTION, saveEditedSubject } from './lesson-draft.js';
import { cachedStepRanges } from './step-lookup.js';

/** The run's description for editing. Of a library scenario, only the marks are kept. An edit outdates the outline. */
export function editableRunDescription(subject: RunSubject | null): RunSubject {
  if (subject?.name !== null)
    return { ...EMPTY_DESCRIPTION, ...(subject?.marks && { marks: subject.marks }) };
  const { outline: _, ...description } = subject;
  return description;
}

const currentDescription = ({ store }: Raftarium): RunSubject =>
  editableRunDescription(store.getState().subject);

export function updateRunDescription(raftarium: Raftarium, changes: Partial<RunSubject>): void {
  const subject = { ...currentDescription(raftarium), ...changes };
  if (subject.lesson === undefined) saveEditedSubject(raftarium, subject);
  else setPart(raftarium, editablePart(raftarium), subject);
}

export const currentPartSteps = ({ lesson }: RunSubject): readonly LessonStep[] =>
  lesson?.parts[lesson.part]?.steps ?? [];

/** A lesson made from a run begins this long before the first action. */
const LEAD_IN_MS = 20;

/** The lesson's current part, or a new one. It moves to the current branch, unless that would change what a button does. */
function editablePart(raftarium: Raftarium): LessonPart {
  const { lesson, marks } = currentDescription(raftarium);
  const {
    run,
    view: { branch },
  } = toRunDocument(raftarium);
  const part = lesson?.parts[lesson.part];
  if (part === undefined) {
    const from = Math.max(0, (raftarium.branch().actions[0]?.timed.at ?? 0) - LEAD_IN_MS);
    return { run, view: { ...RUN_FILE_DEFAULTS.view, branch }, from, steps: [], expect: [], marks };
  }
  if (branch === part.view.branch && isSameJson(run, part.run)) return part;
  const moved = { ...part, run, view: { ...part.view, branch } };
  const keepsButtons = cachedStepRanges(part).every(
    ({ commands: [command] }, i) =>
      command === undefined || isSameJson(command, cachedStepRanges(moved)[i]?.commands[0]),
  );
  return keepsButtons ? moved : part;
}

const isSameJson = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Replaces the current part. Without steps, the run is no longer a lesson. */
function setPart(
  raftarium: Raftarium,
  changed: LessonPart,
  { lesson, ...subject }: RunSubject = currentDescription(raftarium),
): void {
  const {
    parts: before,
    part,
    test,
  }: Omit<Lesson, 'name'> = lesson ?? { parts: [changed], part: 0, test: false };
  if (changed.steps.length === 0 && before.length === 1) {
    saveEditedSubject(raftarium, subject);
    return;
  }
  // The start may have been picked on a longer branch.
  const events = Math.min(
    changed.view.events,
    changed.run.branches[changed.view.branch]?.events ?? 0,
  );
  const parts = before.with(part, {
    ...changed,
    view: { ...changed.view, events },
    marks: subject.marks,
  });
  // A changed lesson no longer belongs to the course. Its title identifies its progress and results, if it has one.
  const name = subject.title === null ? `untitled-${resultChecksum(JSON.stringify(parts))}` : null;
  saveEditedSubject(raftarium, { ...subject, lesson: { name, parts, part, test } });
}

/** The part with each button tied to its command, so that steps can move or go. */
function partWithNamedCommands(raftarium: Raftarium): LessonPart {
  const part = editablePart(raftarium);
  const steps = part.steps.map((step, i) => {
    const command = cachedStepRanges(part)[i]?.commands[0]?.number ?? null;
    return command === null ? step : { ...step, command };
  });
  return { ...part, steps };
}

export function setLessonSteps(raftarium: Raftarium, steps: readonly LessonStep[]): void {
  setPart(raftarium, { ...editablePart(raftarium), steps });
}

/** Undefined removes a field. */
export type LessonStepChanges = { readonly [Key in keyof LessonStep]: LessonStep[Key] | undefined };

/** In a run without steps, this creates the first one: from the current moment until its outcome. */
export function updateStep(raftarium: Raftarium, index: number, changes: LessonStepChanges): void {
  const canMoveButtons = 'until' in changes || 'do' in changes;
  let part = canMoveButtons ? partWithNamedCommands(raftarium) : editablePart(raftarium);
  if (part.steps.length === 0) {
    raftarium.pause();
    part = { ...startingAtPlayhead(raftarium, part), steps: [untilOutcome(raftarium)] };
  }
  const fields = Object.entries({ ...part.steps[index], ...changes }).filter(
    ([, one]) => one !== undefined,
  );
  setPart(raftarium, { ...part, steps: part.steps.with(index, Object.fromEntries(fields)) });
}

function untilOutcome(raftarium: Raftarium): LessonStep {
  const { moment } = raftarium.playhead();
  const at = findOutcomeTime(
    raftarium.run(),
    raftarium.branch().id,
    moment,
    playheadTimeMs(raftarium),
  );
  return { until: { at } };
}

/** Uses the view, because `from` cannot tell the events of one millisecond apart. */
function startingAtPlayhead(raftarium: Raftarium, part: LessonPart): LessonPart {
  const { moment, time } = raftarium.playhead();
  return { ...part, from: 0, view: { ...part.view, events: moment.world.events, time } };
}

/** A first step that would be over by then lasts until the outcome of the new moment. */
export function startLessonAtPlayhead(raftarium: Raftarium): void {
  const part = startingAtPlayhead(raftarium, partWithNamedCommands(raftarium));
  const [first] = cachedStepRanges(part);
  const isEmpty = first !== undefined && first.begins === first.ends;
  const steps = isEmpty
    ? part.steps.with(0, { ...part.steps[0], ...untilOutcome(raftarium) })
    : part.steps;
  setPart(raftarium, { ...part, steps });
}

export function removeStep(raftarium: Raftarium, index: number): void {
  const part = partWithNamedCommands(raftarium);
  // The lesson then begins where its second step did.
  const from = index === 0 ? (cachedStepRanges(part)[0]?.at ?? 0) : part.from;
  setPart(raftarium, { ...part, from, steps: part.steps.toSpliced(index, 1) });
}

/**
 * A step for each action in the run, which lasts until just before the next one. There is at least one step, up to
 * the end of the run.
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
      if (isAtNumberedCommand(moment.world)) command++;
    }
    return { do: describe(timed.command), command, until: { at: actions[i + 1]?.timed.at ?? end } };
  });
}

/** Rounded down, as the page shows it. */
export const playheadTimeMs = (raftarium: Raftarium): number =>
  Math.floor(raftarium.playhead().time);

/** Adds a step that ends at the current moment. The lesson begins earlier if it has to. */
export function addStepAtPlayhead(raftarium: Raftarium): void {
  let part = partWithNamedCommands(raftarium);
  const time = playheadTimeMs(raftarium);
  const { events } = raftarium.playhead().moment.world;
  if (time <= Math.max(part.from, part.view.time))
    part = {
      ...part,
      from: Math.max(0, time - LEAD_IN_MS),
      view: { ...part.view, events: 0, time: 0 },
    };
  const steps = withStepEndingAt(part.steps, cachedStepRanges(part), { time, events });
  setPart(raftarium, { ...part, steps });
}

/**
 * Adds a step that ends at a time in ms. A time inside an existing step splits that step, and its action stays in the
 * part where it happens.
 */
export function withStepEndingAt(
  steps: readonly LessonStep[],
  ranges: readonly Pick<LessonStepRange, 'acts' | 'ends' | 'at'>[],
  { time, events }: Pick<World, 'time' | 'events'>,
): readonly LessonStep[] {
  const until = { at: time };
  const i = ranges.findIndex(({ ends }) => ends > events);
  const step = steps[i];
  const range = ranges[i];
  if (step === undefined || range === undefined) return [...steps, { until }];
  const isAfterAction = range.acts !== null && range.acts <= events;
  if (!isAfterAction) return steps.toSpliced(i, 0, { until });
  const rest = { until: step.until ?? { at: range.at } };
  return steps.toSpliced(i, 1, { ...step, until }, rest);
}

/** Adds a stop at a time in ms, with the first free letter. */
export function withMark(marks: MarkTimes = {}, at: number): MarkTimes {
  const letter = MARK_LETTERS.find((one) => !(one in marks));
  return letter === undefined ? marks : { ...marks, [letter]: at };
}

/** Changes a text in one language; undefined if no text is left. */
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

import { RUN_FILE_DEFAULTS } from '../../../core/history/run-validators.js';
import type { LessonStepRange } from '../../../teaching/scenarios/lesson-step-ranges.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { World } from '../../../core/simulation/world.js';
import {
  MARK_LETTERS,
  type Lesson,
  type MarkTimes,
  type LessonPart,
  type RunSubject,
} from '../../../teaching/scenarios/scenario-document.js';
import type { LessonStep, LocalizedText } from '../../../teaching/scenarios/lesson-steps.js';
import { toRunDocument } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { cachedStepRanges } from './step-lookup.js';

const EMPTY_DESCRIPTION: RunSubject = { name: null, title: null, watch: null, expect: null };

/** The run's description for editing. Of a library scenario, only the marks are kept. An edit outdates the outline. */
export function editableRunDescription(subject: RunSubject | null): RunSubject {
  if (subject?.name !== null)
    return { ...EMPTY_DESCRIPTION, ...(subject?.marks && { marks: subject.marks }) };
  const { outline: _, ...description } = subject;
  return description;
}

/** In a lesson, this also updates the current part to the current branch. */
export function updateRunDescription(raftarium: Raftarium, changes: Partial<RunSubject>): void {
  const subject = { ...editableRunDescription(raftarium.store.getState().subject), ...changes };
  const { lesson, marks } = subject;
  if (lesson === undefined) {
    raftarium.setSubject(subject);
    return;
  }
  const { run, view } = toRunDocument(raftarium);
  const partChanges = { run, view: { ...RUN_FILE_DEFAULTS.view, branch: view.branch }, marks };
  raftarium.setSubject({ ...subject, lesson: withPart(lesson, partChanges) });
}

/** A changed lesson no longer belongs to the course. */
function withPart(lesson: Lesson, changes: Partial<LessonPart>): Lesson {
  const { parts, part } = lesson;
  return {
    ...lesson,
    name: null,
    parts: parts.map((one, i) => (i === part ? { ...one, ...changes } : one)),
  };
}

export const currentPartSteps = ({ lesson }: RunSubject): readonly LessonStep[] =>
  lesson?.parts[lesson.part]?.steps ?? [];

/** A lesson made from a run begins this long before the first action. */
const LEAD_IN_MS = 20;

/** Replaces the steps of the run. Without steps, it is no longer a lesson. */
export function setLessonSteps(raftarium: Raftarium, steps: readonly LessonStep[]): void {
  const subject = editableRunDescription(raftarium.store.getState().subject);
  if (steps.length === 0 && (subject.lesson?.parts.length ?? 1) === 1) {
    const { lesson: _, ...rest } = subject;
    raftarium.setSubject(rest);
    return;
  }
  const { run, view } = toRunDocument(raftarium);
  // Anything long before the first action has already happened when the lesson begins.
  const from = Math.max(0, (raftarium.branch().actions[0]?.timed.at ?? 0) - LEAD_IN_MS);
  const firstPart: LessonPart = { run, view, from, steps, expect: [], marks: subject.marks };
  const lesson = subject.lesson ?? { name: null, parts: [firstPart], part: 0, test: false };
  updateRunDescription(raftarium, { lesson: withPart(lesson, { steps }) });
}

/**
 * A step for each action in the run, which lasts until just before the next one. There is at least one step, up to
 * the end of the run.
 */
export function stepsFromUserActions(
  raftarium: Raftarium,
  describe: (command: SimulationCommand) => string,
): readonly LessonStep[] {
  const { actions, tip } = raftarium.branch();
  const end = tip.world.time;
  if (actions.length === 0) return [{ until: { at: end } }];
  return actions.map(({ timed }, i) => ({
    do: describe(timed.command),
    until: { at: Math.max(timed.at, (actions[i + 1]?.timed.at ?? end + 1) - 1) },
  }));
}

/** Rounded down, as the page shows it. */
export const playheadTimeMs = (raftarium: Raftarium): number =>
  Math.floor(raftarium.playhead().time);

/** Adds a step that ends at the current moment. The lesson begins earlier if it has to. */
export function addStepAtPlayhead(raftarium: Raftarium, { lesson }: RunSubject): void {
  const part = lesson?.parts[lesson.part];
  if (lesson === undefined || part === undefined) return;
  const time = playheadTimeMs(raftarium);
  const { events } = raftarium.playhead().moment.world;
  const from = time > part.from ? part.from : Math.max(0, time - LEAD_IN_MS);
  const steps = withStepEndingAt(part.steps, cachedStepRanges({ ...part, from }), { time, events });
  updateRunDescription(raftarium, { lesson: withPart(lesson, { from, steps }) });
}

/**
 * Adds a step that ends at a time in ms. A time inside an existing step splits that step, and its action stays in the
 * part where it happens.
 */
export function withStepEndingAt(
  steps: readonly LessonStep[],
  ranges: readonly LessonStepRange[],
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

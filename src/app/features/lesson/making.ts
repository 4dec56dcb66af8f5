import { usual } from '../../../core/history/run-schema.js';
import type { Stretch } from '../../../teaching/scenarios/step-ranges.js';
import type { Command } from '../../../core/simulation/command.js';
import type { World } from '../../../core/simulation/world.js';
import {
  LETTERS,
  type Lesson,
  type Marks,
  type Part,
  type Subject,
} from '../../../teaching/scenarios/document.js';
import type { Step, Wording } from '../../../teaching/scenarios/steps.js';
import { documentOf } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { stretchesIn } from './places.js';

const NOTHING: Subject = { name: null, title: null, watch: null, expect: null };

/** The run's description for editing. Of a library scenario, only the bookmarks are kept. */
export function draftOf(subject: Subject | null): Subject {
  return subject?.name === null
    ? subject
    : { ...NOTHING, ...(subject?.marks && { marks: subject.marks }) };
}

/** In a lesson, this also updates the current part to the current branch. */
export function tell(raftarium: Raftarium, changes: Partial<Subject>): void {
  const subject = { ...draftOf(raftarium.store.getState().subject), ...changes };
  const { lesson, marks } = subject;
  if (lesson === undefined) {
    raftarium.tellSubject(subject);
    return;
  }
  const { run, view } = documentOf(raftarium);
  const now = { run, view: { ...usual.view, branch: view.branch }, marks };
  raftarium.tellSubject({ ...subject, lesson: withPart(lesson, now) });
}

/** A changed lesson no longer belongs to the course. */
function withPart(lesson: Lesson, changes: Partial<Part>): Lesson {
  const { parts, part } = lesson;
  return {
    ...lesson,
    name: null,
    parts: parts.map((one, i) => (i === part ? { ...one, ...changes } : one)),
  };
}

export const stepsOf = ({ lesson }: Subject): readonly Step[] =>
  lesson?.parts[lesson.part]?.steps ?? [];

/** A lesson made from a run begins this long before the first action. */
const LEAD = 20;

/** Replaces the steps of the run. Without steps, it is no longer a lesson. */
export function putSteps(raftarium: Raftarium, steps: readonly Step[]): void {
  const subject = draftOf(raftarium.store.getState().subject);
  if (steps.length === 0 && (subject.lesson?.parts.length ?? 1) === 1) {
    const { lesson: _, ...rest } = subject;
    raftarium.tellSubject(rest);
    return;
  }
  const { run, view } = documentOf(raftarium);
  // Anything long before the first action has already happened when the lesson begins.
  const from = Math.max(0, (raftarium.branch().actions[0]?.timed.at ?? 0) - LEAD);
  const first: Part = { run, view, from, steps, expect: [], marks: subject.marks };
  const lesson = subject.lesson ?? { name: null, parts: [first], part: 0, test: false };
  tell(raftarium, { lesson: withPart(lesson, { steps }) });
}

/**
 * A step for each action in the run, which lasts until just before the next one. There is at least one step, up to
 * the end of the run.
 */
export function firstSteps(
  raftarium: Raftarium,
  name: (command: Command) => string,
): readonly Step[] {
  const { actions, tip } = raftarium.branch();
  const end = tip.world.time;
  if (actions.length === 0) return [{ until: { at: end } }];
  return actions.map(({ timed }, i) => ({
    do: name(timed.command),
    until: { at: Math.max(timed.at, (actions[i + 1]?.timed.at ?? end + 1) - 1) },
  }));
}

/** Rounded down, as the page shows it. */
export const hereIn = (raftarium: Raftarium): number => Math.floor(raftarium.playhead().time);

/** Adds a step that ends at the current moment. The lesson begins earlier if it has to. */
export function addStep(raftarium: Raftarium, { lesson }: Subject): void {
  const part = lesson?.parts[lesson.part];
  if (lesson === undefined || part === undefined) return;
  const time = hereIn(raftarium);
  const { events } = raftarium.playhead().moment.world;
  const from = time > part.from ? part.from : Math.max(0, time - LEAD);
  const steps = withStepAt(part.steps, stretchesIn({ ...part, from }), { time, events });
  tell(raftarium, { lesson: withPart(lesson, { from, steps }) });
}

/**
 * Adds a step that ends at a time in ms. A time inside an existing step splits that step, and its action stays in the
 * part where it happens.
 */
export function withStepAt(
  steps: readonly Step[],
  stretches: readonly Stretch[],
  { time, events }: Pick<World, 'time' | 'events'>,
): readonly Step[] {
  const until = { at: time };
  const i = stretches.findIndex(({ ends }) => ends > events);
  const step = steps[i];
  const stretch = stretches[i];
  if (step === undefined || stretch === undefined) return [...steps, { until }];
  const isActed = stretch.acts !== null && stretch.acts <= events;
  if (!isActed) return steps.toSpliced(i, 0, { until });
  const rest = { until: step.until ?? { at: stretch.at } };
  return steps.toSpliced(i, 1, { ...step, until }, rest);
}

/** Adds a bookmark at a time in ms, with the first free letter. */
export function withMark(marks: Marks = {}, at: number): Marks {
  const letter = LETTERS.find((one) => !(one in marks));
  return letter === undefined ? marks : { ...marks, [letter]: at };
}

/** Changes a text in one language; undefined if no text is left. */
export function reword(
  wording: Wording | undefined,
  language: string,
  text: string,
): Wording | undefined {
  if (wording === undefined || typeof wording === 'string') return text === '' ? undefined : text;
  const all = Object.entries({ ...wording, [language]: text }).filter(([, one]) => one !== '');
  return all.length === 0 ? undefined : Object.fromEntries(all);
}

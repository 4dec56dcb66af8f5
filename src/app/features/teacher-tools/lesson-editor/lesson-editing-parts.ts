import { deepEqual } from 'fast-equals';
import type { LessonStepRange } from '../../../../teaching/scenarios/lesson-step-ranges.js';
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { Lesson, LessonPart } from '../../../../teaching/scenarios/run-description.js';
import { cachedStepRanges } from '../../course/progress/step-lookup.js';

/*
 * A lesson file groups its steps into parts. Only a part stores a start time, and each further step begins where the
 * previous step ends. In the editor, every step has its own start. This module converts between the two forms.
 */

/** The moment at which a step's question is asked: the number of events so far, and the time in ms. */
export interface StepStart {
  readonly events: number;
  readonly time: number;
}

export interface LessonStepWithStart {
  readonly step: LessonStep;
  readonly start: StepStart;
}

export interface EditorStep extends LessonStepWithStart {
  readonly part: LessonPart;
  readonly range: LessonStepRange;
}

/** Changes to a step's fields. A value of undefined removes the field. */
export type LessonStepChanges = { readonly [Key in keyof LessonStep]: LessonStep[Key] | undefined };

export const withStepChanges = (step: LessonStep, changes: LessonStepChanges): LessonStep =>
  Object.fromEntries(
    Object.entries({ ...step, ...changes }).filter(([, value]) => value !== undefined),
  );

/** Changes the steps of all parts, but not their number. An unchanged part stays the same object, which is cached. */
export function withStepsRewritten(
  parts: readonly LessonPart[],
  rewrite: (steps: readonly LessonStep[]) => readonly LessonStep[],
): readonly LessonPart[] {
  const rest = [...rewrite(parts.flatMap(({ steps }) => steps))];
  return parts.map((part) => {
    const steps = rest.splice(0, part.steps.length);
    return deepEqual(steps, part.steps) ? part : { ...part, steps };
  });
}

/** Returns the parts that the editor shows: the open part, and its neighbours that play the same run. */
export function lessonPartsInEditor(lesson: Lesson | undefined): readonly LessonPart[] {
  if (lesson === undefined) return [];
  const { parts, part } = lesson;
  const runs = parts.map(({ run, view, expect, marks }) => [run, view.branch, expect, marks]);
  const differs = runs.map((run) => !deepEqual(run, runs[part]));
  const end = differs.indexOf(true, part);
  return parts.slice(differs.lastIndexOf(true, part) + 1, end === -1 ? undefined : end);
}

/** Lists the steps of a part, each with the moment at which it starts. */
export function stepsWithStartMoments(part: LessonPart): readonly EditorStep[] {
  return cachedStepRanges(part).map((range, i) => {
    const time = i === 0 ? Math.max(range.beginsAt, part.from, part.view.time) : range.beginsAt;
    return { step: part.steps[i]!, start: { events: range.begins, time }, part, range };
  });
}

/**
 * Splits a list of steps into lesson parts, which all use the run of `base`. Within a part, each step continues from
 * the previous step, so a step whose `start` is elsewhere begins a new part. Returns null if a step cannot begin at its
 * `start`, for example because that moment is after the step's action.
 */
export function groupStepsIntoLessonParts(
  base: LessonPart,
  steps: readonly LessonStepWithStart[],
): readonly LessonPart[] | null {
  // Extend the saved run to the last step's start, because a part can only start at an event that the run has reached.
  const lastStart = Math.max(...steps.map(({ start }) => start.events));
  const branches = base.run.branches.map((branch, i) =>
    i === base.view.branch ? { ...branch, events: Math.max(branch.events, lastStart) } : branch,
  );
  const extended = { ...base, run: { ...base.run, branches } };
  const parts: LessonPart[] = [];
  for (let rest = steps; rest.length > 0;) {
    const part = longestPart(extended, rest);
    if (part === null) return null;
    parts.push(endingAtNextStep(part, part.steps.length - 1, rest[part.steps.length]));
    rest = rest.slice(part.steps.length);
  }
  return parts;
}

/**
 * Builds a lesson part from as many leading `steps` as possible, such that each step begins at its requested `start`.
 * Returns null if even the first step cannot begin there.
 */
function longestPart(base: LessonPart, steps: readonly LessonStepWithStart[]): LessonPart | null {
  const view = { ...base.view, ...steps[0]?.start };
  let part: LessonPart = {
    ...base,
    from: 0,
    fromEvents: undefined,
    view,
    steps: steps.map(({ step }) => step),
  };
  for (const [i, placed] of steps.entries()) {
    const startsInPlace = (one: LessonPart): boolean =>
      deepEqual(stepsWithStartMoments(one)[i]?.start, placed.start);
    if (startsInPlace(part)) continue;
    // Name an event only if a time is not enough, because a time is easier to read and edit in the file.
    part = i === 0 ? { ...part, fromEvents: view.events } : endingAtNextStep(part, i - 1, placed);
    if (!startsInPlace(part))
      return steps.length === 1 ? null : longestPart(base, steps.slice(0, Math.max(1, i)));
  }
  return part;
}

/**
 * Ends a step at the event at which the next step starts, if both are in one millisecond. Later events could give away
 * the answer to the next question, and the learner needs to see the earlier ones.
 */
function endingAtNextStep(
  part: LessonPart,
  index: number,
  next: LessonStepWithStart | undefined,
): LessonPart {
  if (next === undefined) return part;
  const { step, range } = stepsWithStartMoments(part)[index]!;
  const until = { at: Math.floor(next.start.time), events: next.start.events };
  const endsLate = range.at === until.at && range.ends > until.events;
  // A gap before a button is left by a removed step, whose action must stay out.
  const endsEarly =
    range.ends < until.events &&
    next.step.do === undefined &&
    deepEqual(step.until, { at: until.at });
  if (!endsLate && !endsEarly) return part;
  const changed = { ...part, steps: part.steps.with(index, { ...step, until }) };
  return cachedStepRanges(changed)[index]?.ends === range.ends ? part : changed;
}

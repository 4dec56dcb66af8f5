import { deepEqual } from 'fast-equals';
import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import { withStepChanges } from './lesson-editing-parts.js';

/*
 * Three fields of a step describe its place in the lesson, and the editor does not show them. `chapter` and `shows` also
 * apply to the steps that follow, and `nextLabel` announces them. These functions keep the fields in their place when a
 * step is removed, added or moved. Each takes the steps of all runs, as they are after that change.
 */

type Steps = readonly LessonStep[];

/** Hands the fields of a step that was removed at `index` to its neighbours. A chapter ends only with its last step. */
export const afterStepRemoved = (steps: Steps, index: number, removed: LessonStep): Steps =>
  steps.map((step, i) => {
    if (i === index - 1)
      return withStepChanges(step, { nextLabel: removed.nextLabel ?? step.nextLabel });
    if (i !== index) return step;
    const { chapter = removed.chapter, shows = removed.shows } = step;
    return withStepChanges(step, { chapter, shows });
  });

/** Takes the fields of a restored step back from its neighbours. `previous` preceded it when it was removed. */
export function afterStepRestored(
  steps: Steps,
  index: number,
  previous: LessonStep | undefined,
): Steps {
  const restored = steps[index]!;
  return steps.map((step, i) => {
    if (i === index - 1 && deepEqual(step.nextLabel, restored.nextLabel))
      return withStepChanges(step, { nextLabel: previous?.nextLabel });
    if (i !== index + 1) return step;
    return withStepChanges(step, {
      ...(deepEqual(step.chapter, restored.chapter) && { chapter: undefined }),
      ...(step.shows === restored.shows && { shows: undefined }),
    });
  });
}

/** Puts a new step into the chapter of the step before it or, if it begins a run, into that of the step after it. */
export function afterStepAdded(steps: Steps, index: number, beginsRun: boolean): Steps {
  const neighbour = beginsRun ? index + 1 : index - 1;
  const { chapter, shows, nextLabel } = steps[neighbour] ?? {};
  const taken = withStepChanges({}, beginsRun ? { chapter, shows } : { nextLabel });
  const given = Object.fromEntries(Object.keys(taken).map((field) => [field, undefined]));
  return steps.map((step, i) => {
    if (i === index) return { ...taken, ...step };
    return i === neighbour ? withStepChanges(step, given) : step;
  });
}

/** Treats a step that has changed places as removed and added. The only step of a chapter takes the chapter along. */
export function afterStepMoved(steps: Steps, from: number, to: number, beginsRun: boolean): Steps {
  if (from === to) return steps;
  const moved = steps[to]!;
  const others = steps.toSpliced(to, 1);
  const hasSuccessor = others[from] !== undefined && others[from].chapter === undefined;
  const rest = afterStepRemoved(others, from, moved);
  const added = withStepChanges(moved, {
    chapter: hasSuccessor ? undefined : moved.chapter,
    // At an earlier place, the step still needs the parts of the page that it introduced.
    shows: to < from ? moved.shows : undefined,
    nextLabel: undefined,
  });
  return afterStepAdded(rest.toSpliced(to, 0, added), to, beginsRun && added.chapter === undefined);
}

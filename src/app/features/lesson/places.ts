import type { Lesson, Part } from '../../../teaching/scenarios/document.js';
import type { Step } from '../../../teaching/scenarios/steps.js';
import { stretchesOf, type Stretch } from '../../../teaching/scenarios/step-ranges.js';
import type { State, Taking } from '../../store/state.js';

/** The position of a step in its lesson: its run, and its place in that run. */
export interface Place {
  readonly part: number;
  readonly step: Step;
  readonly stretch: Stretch;
}

const known = new WeakMap<Part, readonly Stretch[]>();

/** The stretches of a run's steps, cached. */
export function stretchesIn(part: Part): readonly Stretch[] {
  const stretches = known.get(part) ?? stretchesOf(part);
  known.set(part, stretches);
  return stretches;
}

export const stepsIn = ({ parts }: Lesson): number =>
  parts.reduce((sum, { steps }) => sum + steps.length, 0);

/** The position of a step, counted through all runs of the lesson; null after the last step. */
export function placeOf({ parts }: Lesson, at: number): Place | null {
  let before = 0;
  for (const [i, part] of parts.entries()) {
    const step = part.steps[at - before];
    if (step !== undefined) {
      return { part: i, step, stretch: stretchesIn(part)[at - before] as Stretch };
    }
    before += part.steps.length;
  }
  return null;
}

/**
 * What a step waits for: an answer, an action by the learner, or the run. 'over' means that all of it is visible,
 * and 'away' that the learner has left the lesson's run to try something.
 */
export type Phase = 'asks' | 'acts' | 'runs' | 'over' | 'away';

export function phaseOf(
  { step, stretch: { acts, ends } }: Place,
  { step: at, path, said }: Taking,
  { branch, moment }: Pick<State, 'branch' | 'moment'>,
): Phase {
  if (branch.id !== path) return 'away';
  const isAsked = step.answers !== undefined || step.points !== undefined;
  if (isAsked && said[at] === undefined) return 'asks';
  const { events } = moment.world;
  if (acts !== null && events < acts) return 'acts';
  return events < ends ? 'runs' : 'over';
}

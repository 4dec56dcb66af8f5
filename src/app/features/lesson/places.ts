import type { Lesson, Part } from '../../../teaching/scenarios/document.js';
import type { Step } from '../../../teaching/scenarios/steps.js';
import { stretchesOf, type Stretch } from '../../../teaching/scenarios/step-ranges.js';
import type { State, Taking } from '../../store/state.js';

/** A step, the index of the lesson part that contains it, and its range of events in that part's run. */
export interface Place {
  readonly part: number;
  readonly step: Step;
  readonly stretch: Stretch;
}

const known = new WeakMap<Part, readonly Stretch[]>();

export function stretchesIn(part: Part): readonly Stretch[] {
  const stretches = known.get(part) ?? stretchesOf(part);
  known.set(part, stretches);
  return stretches;
}

export const stepsIn = ({ parts }: Lesson): number =>
  parts.reduce((sum, { steps }) => sum + steps.length, 0);

/** `index` counts through all parts of the lesson. Returns null after the last step. */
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
 * A step waits for an answer ('asks'), an action by the learner ('acts'), or the run ('runs'). 'over' means that it is
 * complete, and 'away' that the learner has left the lesson's run to try something.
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

import type { RunData } from '../../core/history/run.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import type { LessonStepRange } from './lesson-step-ranges.js';
import { endPointOfStep, type LessonStep } from './lesson-steps.js';
import type { LessonProblemKind } from './validate-lesson.js';

/**
 * Warns if a lesson step does something other than its button's label says. Labels are free text, so only the editor's
 * default labels (`labelsOf`) can be checked.
 */
export function findMislabelledStepButtons(
  step: LessonStep,
  { commands }: LessonStepRange,
  { origin, branches }: RunData,
  labelsOf: (command: SimulationCommand) => readonly string[],
): readonly LessonProblemKind[] {
  const { do: label, command: number } = step;
  const [first, ...later] = commands;
  if (label === undefined || first === undefined) return [];
  const texts = typeof label === 'string' ? [label] : Object.values(label);
  const fitsLabel = ({ command }: { readonly command: SimulationCommand }): boolean =>
    labelsOf(command).some((one) => texts.includes(one));
  const saved = branches.flatMap(({ actions }) => actions.map(({ timed }) => timed));
  const isKnownLabel = [...(origin.agenda ?? []), ...saved].some(fitsLabel);
  // Accept a label that fits any command at this time, because a script can use several commands for one action.
  const atOnce = commands.filter(({ at }) => at === first.at);
  if (isKnownLabel && !atOnce.some(fitsLabel)) return ['other-action'];
  // Such a step plays only the events that its author chose by hand, and does so on purpose.
  if (number !== undefined && endPointOfStep(step)?.events !== undefined) return [];
  return later.some(({ by }) => by === 'you') ? ['more-actions'] : [];
}

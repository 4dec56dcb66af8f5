import type { Run } from '../../../../core/history/run.js';
import { applyUserCommand } from '../../../../core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../../core/simulation/command.js';
import type { World } from '../../../../core/simulation/world.js';
import type { AwaitedAction } from '../../../store/state/app-state.js';

/** Serializes a world for comparison, without its last event and its scheduled commands. */
const comparableJson = (world: World): string =>
  JSON.stringify({ ...world, cuts: world.cuts.toSorted(), agenda: null, event: null });

/** Describes the command at event number `acts` of a branch. Returns null if that event is not a command. */
export function findAwaitedAction(run: Run, branch: number, acts: number): AwaitedAction | null {
  const { tip } = run.branch(branch);
  let before = run.at(branch, Math.min(acts - 1, tip.world.events));
  while (before.world.events < acts - 1) before = run.peek(branch, before);
  const { event, time, cuts } = run.peek(branch, before).world;
  if (event.kind !== 'command') return null;
  const effectOf = (command: SimulationCommand): string =>
    comparableJson(applyUserCommand(before.world, { at: time, command }));
  return {
    command: event.command,
    cutLinks: cuts.filter((link) => !before.world.cuts.includes(link)),
    hasSameEffectAs: (command) => effectOf(command) === effectOf(event.command),
  };
}

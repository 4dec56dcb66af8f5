import type { SimulationCommand } from '../../core/simulation/command.js';
import type { SetupChange } from '../../core/simulation/world.js';

export const changedCluster = <Cluster extends SetupChange>(
  cluster: Cluster,
  change: SetupChange,
): Cluster => ({ ...cluster, ...change, settings: { ...cluster.settings, ...change.settings } });

/** Keeps a command from undoing the change. Returns null if nothing is left of the command. */
export function changedCommand(
  command: SimulationCommand,
  { settings = {}, ...cluster }: SetupChange,
): SimulationCommand | null {
  if (command.do === 'cluster') return { ...command, ...cluster };
  if (command.do !== 'configure') return command;
  const all = Object.entries(command.settings);
  const kept = all.filter(([name]) => !(name in settings));
  if (kept.length === all.length) return command;
  return kept.length === 0 ? null : { ...command, settings: Object.fromEntries(kept) };
}

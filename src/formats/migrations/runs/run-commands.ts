import type { LineEdits } from '../../../core/edits/editable-lines.js';
import type { RunData } from '../../../core/history/run.js';
import type { SimulationCommand, TimedCommand } from '../../../core/simulation/command.js';

/** Lists the commands of a saved run's script and of all its branches. */
export const timedCommandsOf = ({ origin, branches }: RunData): readonly TimedCommand[] => [
  ...(origin.agenda ?? []),
  ...branches.flatMap(({ actions }) => actions.map(({ timed }) => timed)),
];

/** Lists the edits with which a run starts, and those of each `edit` command. */
export const editsOfRun = (run: RunData): readonly LineEdits[] => [
  run.origin.edits ?? {},
  ...timedCommandsOf(run).flatMap(({ command }) => (command.do === 'edit' ? command.edits : [])),
];

/** Converts each command that `timedCommandsOf` lists. */
export function mapRunCommands(
  { origin, branches }: RunData,
  convert: (command: SimulationCommand) => SimulationCommand,
): RunData {
  const convertTimed = (timed: TimedCommand): TimedCommand => ({
    ...timed,
    command: convert(timed.command),
  });
  return {
    origin: origin.agenda ? { ...origin, agenda: origin.agenda.map(convertTimed) } : origin,
    branches: branches.map((branch) => ({
      ...branch,
      actions: branch.actions.map((action) => ({ ...action, timed: convertTimed(action.timed) })),
    })),
  };
}

/** Converts each set of edits that `editsOfRun` lists. */
export function mapRunEdits(run: RunData, convert: (edits: LineEdits) => LineEdits): RunData {
  const { origin, branches } = mapRunCommands(run, (command) =>
    command.do === 'edit' ? { ...command, edits: convert(command.edits) } : command,
  );
  return { origin: origin.edits ? { ...origin, edits: convert(origin.edits) } : origin, branches };
}

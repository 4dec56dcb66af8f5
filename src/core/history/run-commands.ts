import type { LineEdits } from '../edits/editable-lines.js';
import type { UserCommandAtEvent } from './run-source.js';
import type { SimulationCommand, TimedCommand } from '../simulation/command.js';
import type { RunData } from './run.js';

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

/** A branch's actions, after those that it shares with its ancestors. */
export function actionsLeadingTo(run: RunData, branch: number): readonly UserCommandAtEvent[] {
  const { parent, fork, actions } = run.branches[branch]!;
  const inherited = parent === null ? [] : actionsLeadingTo(run, parent);
  return [...inherited.filter(({ after }) => after < fork), ...actions];
}

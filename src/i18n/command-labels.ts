import type { SimulationCommand } from '../core/simulation/command.js';

/** A button label for each command. A missing one fails the type check. */
export type CommandLabels = {
  readonly [Do in SimulationCommand['do']]: (
    command: Extract<SimulationCommand, { do: Do }>,
  ) => string;
};

export function commandLabel(labels: CommandLabels, command: SimulationCommand): string {
  const label = labels[command.do] as (command: SimulationCommand) => string;
  return label(command);
}

/** Names an undoable change that cannot be labeled by its simulation commands, such as renaming a branch. */
type RunEditName =
  | 'start-over'
  | 'new-cluster'
  | 'replace-run'
  | 'change-members'
  | 'make-leader'
  | 'correct-run'
  | 'rename-branch'
  | 'delete-branch'
  | 'remove-step'
  | 'change-run';

export type RunEditLabels = Readonly<Record<RunEditName, string>>;

/** The source of an action's label in Undo: the name of an edit, or the commands that were issued. */
export type UserActionName = RunEditName | readonly SimulationCommand[];

import type { Command } from '../core/simulation/command.js';

/** A button label for each command. A missing one fails the type check. */
export type Deeds = {
  readonly [Do in Command['do']]: (command: Extract<Command, { do: Do }>) => string;
};

export function nameDeed(deeds: Deeds, command: Command): string {
  const name = deeds[command.do] as (command: Command) => string;
  return name(command);
}

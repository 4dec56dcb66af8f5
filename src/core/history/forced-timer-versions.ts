import {
  isForcedTimer,
  type ForcedTimerCommand,
  type TimedCommand,
} from '../simulation/command.js';
import { mapRunCommands } from './run-commands.js';
import type { RunData } from './run.js';

/** The first file version in which a forced timer moves its server's clock. */
export const CLOCK_SKIP_VERSION = 6;

export const skipsClock = ({ command }: TimedCommand): boolean =>
  isForcedTimer(command) && command.keepsClock !== true;

/** Returns the run that a file describes. Before version 6, every forced timer keeps the clock without saying so. */
export function withExplicitClockRule(run: RunData, fileVersion: number): RunData {
  if (fileVersion >= CLOCK_SKIP_VERSION) return run;
  return mapForcedTimers(run, (command) => ({ ...command, keepsClock: true }));
}

/** The inverse of `withExplicitClockRule`: leaves out the field that a file of this version does not have. */
export function withImplicitClockRule(run: RunData, fileVersion: number): RunData {
  if (fileVersion >= CLOCK_SKIP_VERSION) return run;
  return mapForcedTimers(run, (command) => ({ do: command.do, node: command.node }));
}

const mapForcedTimers = (
  run: RunData,
  convert: (command: ForcedTimerCommand) => ForcedTimerCommand,
): RunData =>
  mapRunCommands(run, (command) => (isForcedTimer(command) ? convert(command) : command));

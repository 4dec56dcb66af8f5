import {
  isForcedTimer,
  type ForcedTimerCommand,
  type TimedCommand,
} from '../simulation/command.js';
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

function mapForcedTimers(
  { origin, branches }: RunData,
  convert: (command: ForcedTimerCommand) => ForcedTimerCommand,
): RunData {
  const convertTimed = (timed: TimedCommand): TimedCommand =>
    isForcedTimer(timed.command) ? { ...timed, command: convert(timed.command) } : timed;
  return {
    origin: origin.agenda ? { ...origin, agenda: origin.agenda.map(convertTimed) } : origin,
    branches: branches.map((branch) => ({
      ...branch,
      actions: branch.actions.map((action) => ({ ...action, timed: convertTimed(action.timed) })),
    })),
  };
}

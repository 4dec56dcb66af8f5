import type { BranchOfRun, RepeatedCommand } from '../../core/history/repeat-branch.js';
import type { World } from '../../core/simulation/world.js';
import { scaleProgress } from '../../core/util/progress-generators.js';

type ShiftedBranch = BranchOfRun & { readonly offset: number };

/** False if neither the settings at the start nor any command can cause a random fault. This spares most runs a replay. */
export const mayHaveRandomFaults = (start: World, commands: readonly RepeatedCommand[]): boolean =>
  start.settings.loss > 0 ||
  commands.some(({ command }) => ['weather', 'configure', 'link'].includes(command.do));

/**
 * Returns whether two runs both have random faults or randomly lost messages between two times, but not the same ones.
 * Yields its progress from 0 to 1.
 */
export function* haveDifferentRandomFaults(
  [one, other]: readonly [ShiftedBranch, ShiftedBranch],
  from: number,
  to: number,
): Generator<number, boolean> {
  const first = yield* scaleProgress(listRandomFaults(one, from, to), 0, 0.5);
  if (first.length === 0) return false;
  const second = yield* scaleProgress(listRandomFaults(other, from, to), 0.5, 1);
  return second.length > 0 && first.join() !== second.join();
}

function* listRandomFaults(
  { run, branch, offset }: ShiftedBranch,
  from: number,
  to: number,
): Generator<number, readonly string[]> {
  const faults: string[] = [];
  let moment = run.atTime(branch, from + offset - 1);
  while (run.nextAt(branch, moment) <= to + offset) {
    moment = run.next(branch, moment);
    const time = moment.world.time - offset;
    const fault = randomFaultIn(moment.world);
    if (fault !== undefined) faults.push(`${time} ${JSON.stringify(fault, withoutExchangeId)}`);
    yield (time - from) / (to - from);
  }
  return faults;
}

const withoutExchangeId = (key: string, value: unknown): unknown =>
  key === 'exchange' ? undefined : value;

function randomFaultIn({ event }: World): object | undefined {
  if (event.kind === 'command') return event.by === 'weather' ? event.command : undefined;
  return event.facts.find((fact) => fact.kind === 'message-lost' && fact.loss === 'chance');
}

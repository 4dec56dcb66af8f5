import type { NodeId } from '../../core/raft/node.js';
import { serversIn } from '../traces/clusters.js';
import { renamed, type Names } from '../traces/renaming.js';
import type { Trace } from '../traces/trace.js';

/** Longer names don't fit into the diagrams. */
const ROOM = 4;

/** The names on the page, by the names in the files. */
export type ShortNames = Names;

/**
 * A trace in which all servers have names that fit the drawing, and the original names of those that were renamed: S1,
 * S2 and so on, by the numbers in their names, otherwise in order.
 */
export function shortened(trace: Trace): { readonly trace: Trace; readonly names: ShortNames } {
  const all = [...new Set(trace.recordings.flatMap(({ servers }) => servers))];
  const fit = new Set(all.filter(({ length }) => length <= ROOM));
  const long = all.filter((name) => !fit.has(name));
  const numbers = numbersIn(long, fit) ?? freeNumbers(long.length, fit);
  const names = new Map(long.map((name, i) => [name, `S${numbers[i]}`]));
  if (names.size === 0) return { trace, names };
  const recordings = trace.recordings.map((recording) => {
    const steps = recording.steps.map((step) => renamed(step, names));
    return { servers: serversIn(steps), steps };
  });
  return { trace: { ...trace, recordings }, names };
}

/** The numbers at the end of names, such as 3 in `etcd-3`; null if they are not distinct. */
function numbersIn(names: readonly NodeId[], taken: ReadonlySet<NodeId>): readonly number[] | null {
  const numbers = names.map((name) => Number(/(?:^|\D)(\d{1,3})$/.exec(name)?.[1]));
  const areFree = numbers.every((number) => number >= 0 && !taken.has(`S${number}`));
  return areFree && new Set(numbers).size === names.length ? numbers : null;
}

/** The lowest numbers from 1 that no name uses. */
function freeNumbers(count: number, taken: ReadonlySet<NodeId>): readonly number[] {
  const numbers: number[] = [];
  for (let number = 1; numbers.length < count; number++) {
    if (!taken.has(`S${number}`)) numbers.push(number);
  }
  return numbers;
}

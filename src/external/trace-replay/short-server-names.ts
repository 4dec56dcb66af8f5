import type { NodeId } from '../../core/raft/node.js';
import { renameServersInStep, type ServerRenames } from '../traces/rename-servers.js';
import { serverIdsInSteps, type SingleClusterTrace, type Trace } from '../traces/trace.js';

/** The longest server name that fits into the diagrams. */
const MAX_NAME_LENGTH = 4;

/** Maps the server names in the files to the names on the page. */
export type ShortServerNames = ServerRenames;

/**
 * Renames servers whose names are too long to draw to S1, S2 and so on, using the numbers in their names if possible.
 * Returns the new trace and the renames.
 */
export function shortenServerNames(trace: Trace): {
  readonly trace: Trace;
  readonly names: ShortServerNames;
} {
  const all = [...new Set(trace.recordings.flatMap(({ servers }) => servers))];
  const shortEnough = new Set(all.filter(({ length }) => length <= MAX_NAME_LENGTH));
  const tooLong = all.filter((name) => !shortEnough.has(name));
  const numbers = trailingNumbers(tooLong, shortEnough) ?? freeNumbers(tooLong.length, shortEnough);
  const names = new Map(tooLong.map((name, i) => [name, `S${numbers[i]}`]));
  if (names.size === 0) return { trace, names };
  // Rename each step only once, because both readings of a trace must share their steps.
  const renamed = new Map(
    trace.recordings.flatMap(({ steps }) =>
      steps.map((step) => [step, renameServersInStep(step, names)] as const),
    ),
  );
  const rename = (recording: SingleClusterTrace): SingleClusterTrace => {
    const steps = recording.steps.map((step) => renamed.get(step)!);
    return { ...recording, servers: serverIdsInSteps(steps), steps };
  };
  const recordings = trace.recordings.map(rename);
  const question = trace.question && {
    ...trace.question,
    ifLost: recordings,
    ifSplit: trace.question.ifSplit.map(rename),
  };
  return { trace: { ...trace, recordings, question }, names };
}

/** An etcd member's ID or the end of a UUID, whose last digits are random. */
const HEXADECIMAL_ID = /\b[\da-f]{6,}$/i;

/** The numbers at the end of names, such as 3 in `etcd-3`; null if they are not distinct. */
function trailingNumbers(
  names: readonly NodeId[],
  taken: ReadonlySet<NodeId>,
): readonly number[] | null {
  if (names.some((name) => HEXADECIMAL_ID.test(name))) return null;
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

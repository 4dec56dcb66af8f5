import { groupBy } from '../../core/util/group-by.js';
import { namesInSteps, writersOf, type ParsedOutput } from './trace.js';

/**
 * Separates the folders that each contain a whole cluster, such as one folder for each test run. The files of any other
 * folder, such as one for each server, count as files of its parent.
 */
export function groupByFolder(
  outputs: readonly ParsedOutput[],
): readonly (readonly ParsedOutput[])[] {
  if (outputs.length === 1) return [outputs];
  const allWriters = new Set(outputs.flatMap((output) => [...writersOf(output)]));
  const isWholeCluster = (members: readonly ParsedOutput[]): boolean => {
    const writers = new Set(members.flatMap((output) => [...writersOf(output)]));
    const mentioned = members.flatMap(({ steps }) => [...namesInSteps(steps)]);
    return writers.size > 1 && mentioned.every((id) => writers.has(id) || !allWriters.has(id));
  };
  const groups: (readonly ParsedOutput[])[] = [];
  let rest = outputs;
  const deepest = outputs.reduce((depth, { folder }) => Math.max(depth, folder.length), 0);
  for (let depth = deepest; depth > 0; depth--) {
    const deepEnough = rest.filter(({ folder }) => folder.length >= depth);
    const folders = groupBy(deepEnough, ({ folder }) => folder.slice(0, depth).join('/'));
    const whole = [...folders.values()].filter(isWholeCluster);
    const taken = new Set(whole.flat());
    groups.push(...whole);
    rest = rest.filter((output) => !taken.has(output));
  }
  return rest.length > 0 ? [...groups, rest] : groups;
}

import type { Branch } from '../../core/history/run-source.js';
import { preparesTimersFor } from '../../core/history/script-timing.js';
import type { Words } from '../../i18n/en/words.js';
import { commandLabel } from '../../i18n/command-labels.js';
import { binarySearch } from '../../core/util/binary-search.js';

/**
 * Returns the name that the user gave a branch, or else a label for the branch's first action. A branch from a file may
 * have neither, and is then named by its number.
 */
export function branchDisplayName(
  { id, name, parent, fork, actions }: Branch,
  { branches, commandLabels }: Words,
): string {
  if (name !== null) return name;
  if (parent === null) return branches.first;
  let index = binarySearch(0, actions.length, (i) => actions[i]!.after >= fork);
  while (preparesTimersFor(actions[index], actions[index + 1])) index++;
  const first = actions[index];
  return first === undefined
    ? branches.number(id + 1)
    : commandLabel(commandLabels, first.timed.command);
}

import type { Branch } from '../../core/history/run-source.js';
import type { Words } from '../../i18n/en/words.js';

/** The user's name for a branch, or its number. */
export function branchDisplayName({ id, name }: Branch, { branches }: Words): string {
  return name ?? (id === 0 ? branches.first : branches.number(id + 1));
}

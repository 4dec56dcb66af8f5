import type { Branch } from '../../core/history/run-source.js';
import type { Messages } from '../../i18n/en/messages.js';

/** The user's name for a branch, or its number. */
export function branchName({ id, name }: Branch, { branches }: Messages): string {
  return name ?? (id === 0 ? branches.first : branches.number(id + 1));
}

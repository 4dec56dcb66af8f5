import { commandLabel, type UserActionName } from '../../i18n/command-labels.js';
import type { Words } from '../../i18n/en/words.js';
import { joinSentences } from './screen-reader-announcer.js';

export function userActionLabel(
  name: UserActionName,
  { commandLabels, runEditLabels }: Words,
): string {
  if (typeof name === 'string') return runEditLabels[name];
  return joinSentences([...new Set(name.map((command) => commandLabel(commandLabels, command)))]);
}

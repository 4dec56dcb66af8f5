import { EDITABLE_LINES, type EditableLineName } from '../../../core/edits/editable-lines.js';
import type { Words } from '../../../i18n/en/words.js';
import { findMode } from '../../store/modes/mode-stack.js';
import type { AppState } from '../../store/state/app-state.js';
import type { HeadlineContent } from './episode-headline.js';

/**
 * Introduces a counterexample that is paused at its start, which is how it opens with reduced motion. The headline names
 * the bug or the edit, and says how to go on. Returns null at any other time.
 */
export function counterexampleHeadline(
  { modeStack, playing, moment: { world } }: AppState,
  { counterexample: texts, bugNames }: Words,
): HeadlineContent | null {
  if (playing || world.events > 0 || findMode(modeStack, 'counterexample') === undefined)
    return null;
  for (const { command } of world.agenda) {
    if (command.do === 'mistake' && command.mistake !== null)
      return { title: texts.ofBug(bugNames[command.mistake]), why: texts.howToGoOn };
  }
  const rules = Object.entries(world.edits).map(
    ([name, text]) => `${EDITABLE_LINES[name as EditableLineName].label} ${text}`,
  );
  if (rules.length === 0) return null;
  return { title: texts.ofEdits(rules.length), why: texts.editsSay(rules) + texts.howToGoOn };
}

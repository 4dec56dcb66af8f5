import { EDITABLE_LINES, type EditableLineName } from '../../../core/edits/editable-lines.js';
import type { Moment } from '../../../core/history/moment.js';
import type { World } from '../../../core/simulation/world.js';
import type { Words } from '../../../i18n/en/words.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { DemonstrationEnd } from '../../../teaching/bug-lab/demonstration-end.js';
import { findMode } from '../../store/modes/mode-stack.js';
import type { AppState } from '../../store/state/app-state.js';
import { headlineForMoment, type HeadlineContent } from './headline-content.js';

const findScheduledBug = ({ agenda }: World) =>
  agenda.flatMap(({ command }) => (command.do === 'mistake' && command.mistake) || [])[0];

/** True if a counterexample is paused at its start, which is how it opens with reduced motion. */
export const isAtCounterexampleStart = ({ modeStack, playing, moment }: AppState): boolean =>
  !playing &&
  moment.world.events === 0 &&
  findMode(modeStack, 'counterexample') !== undefined &&
  (findScheduledBug(moment.world) !== undefined || Object.keys(moment.world.edits).length > 0);

/** Introduces a counterexample. The headline names the bug or the edit, and says how to go on. */
export function counterexampleHeadline(
  world: World,
  { counterexample: texts, bugNames }: Words,
): HeadlineContent {
  const bug = findScheduledBug(world);
  if (bug !== undefined) return { title: texts.ofBug(bugNames[bug]), why: texts.howToGoOn };
  const rules = Object.entries(world.edits).map(
    ([name, text]) => `${EDITABLE_LINES[name as EditableLineName].label} ${text}`,
  );
  return { title: texts.ofEdits(rules.length), why: texts.editsSay(rules) + texts.howToGoOn };
}

/** Names the harm at the end of a bug's demonstration, and says how the bug has led to it. */
export function demonstrationEndHeadline(
  { title, why }: DemonstrationEnd,
  moment: Moment,
  words: Words,
): HeadlineContent {
  return {
    title: localizeText(title ?? headlineForMoment(moment, words).title, words.language),
    why: localizeText(why, words.language),
  };
}

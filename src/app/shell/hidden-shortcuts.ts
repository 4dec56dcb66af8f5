import type { PagePart } from '../../teaching/scenarios/hidden-page-parts.js';
import { awaitedLessonAction, partsHiddenByLesson } from '../store/modes/lesson-view.js';
import type { AppState } from '../store/state/app-state.js';

/** The part of the page that has a shortcut's control. The other shortcuts belong to controls that every lesson offers. */
const PART_BY_KEY: Readonly<Record<string, PagePart>> = {
  h: 'acts',
  g: 'acts',
  m: 'acts',
  r: 'acts',
  t: 'acts',
  f: 'acts',
  'shift+n': 'acts',
  e: 'time',
  c: 'time',
  a: 'time',
  q: 'time',
  '[': 'time',
  ']': 'time',
  i: 'details',
  v: 'details',
  w: 'details',
};

/** A server's menu offers these commands whenever a lesson's step asks for them. */
const COMMANDS_BY_KEY: Readonly<Record<string, readonly string[]>> = {
  t: ['time-out'],
  f: ['freeze', 'thaw'],
};

/** Returns whether a lesson hides the control of a shortcut. While Experiment is open, all keys work. */
export function isShortcutHidden(state: AppState, lowerKey: string, shiftKey: boolean): boolean {
  const part = (shiftKey ? PART_BY_KEY[`shift+${lowerKey}`] : undefined) ?? PART_BY_KEY[lowerKey];
  const hidden = partsHiddenByLesson(state);
  if (part === undefined || !hidden.includes(part)) return false;
  if (state.isExperimentOpen && !hidden.includes('acts')) return false;
  const awaited = awaitedLessonAction(state)?.command.do ?? '';
  return COMMANDS_BY_KEY[lowerKey]?.includes(awaited) !== true;
}

import { describe, expect, it } from 'vitest';
import { isShortcutHidden } from '../../../src/app/shell/hidden-shortcuts.js';
import type { AppState, AwaitedAction } from '../../../src/app/store/state/app-state.js';
import type { PagePart } from '../../../src/teaching/scenarios/hidden-page-parts.js';
import { stateInLesson } from '../lesson-state.js';

/** A capital letter is typed with Shift. */
const hiddenOf = (keys: string, state: AppState): string =>
  keys.replaceAll(/./g, (key) =>
    isShortcutHidden(state, key.toLowerCase(), /[A-Z]/.test(key)) ? key : '',
  );

describe('A lesson', () => {
  it.each<[PagePart, string]>([
    ['commit', 'hgmrtfNecaq[]ivw'],
    ['acts', 'ecaq[]ivw'],
    ['time', 'ivw'],
    ['next', 'ivw'],
    ['details', ''],
  ])('that shows the page up to %s hides the keys "%s"', (shows, hidden) => {
    expect(hiddenOf('hgmrtfNnecaq[]ivw', stateInLesson([{ shows }]))).toBe(hidden);
  });

  it('hides a letter also if it is typed with Shift', () => {
    expect(hiddenOf('H', stateInLesson([{ shows: 'commit' }]))).toBe('H');
  });

  it.each<[PagePart, string]>([
    ['commit', 'hei'],
    ['acts', ''],
  ])('that shows the page up to %s hides "%s" while Experiment is open', (shows, hidden) => {
    expect(hiddenOf('hei', stateInLesson([{ shows }], { isExperimentOpen: true }))).toBe(hidden);
  });

  it.each([
    ['time-out', 'f'],
    ['freeze', 't'],
    ['thaw', 't'],
    ['kill', 'tf'],
  ])('that asks for %s hides only "%s" of the keys t and f', (action, hidden) => {
    const awaitedAction = () => ({ command: { do: action, node: 'S1' } }) as AwaitedAction;
    expect(hiddenOf('tf', stateInLesson([{ shows: 'log' }], {}, { awaitedAction }))).toBe(hidden);
  });
});

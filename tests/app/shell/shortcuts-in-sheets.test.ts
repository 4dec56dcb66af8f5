import { describe, expect, it, onTestFinished } from 'vitest';
import { installKeyboardShortcuts } from '../../../src/app/shell/keyboard-listeners.js';
import { shortcutActionFor } from '../../../src/app/shell/shortcuts.js';
import type { SheetName } from '../../../src/app/store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { enHelp } from '../../../src/i18n/en/help.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const SHEETS = Object.keys(en.sheets) as SheetName[];

/** All printable ASCII characters but the space. */
const CHARACTERS = Array.from({ length: 94 }, (_, i) => String.fromCodePoint(33 + i));

/** Opens a page with messages in flight. */
function openPage(presenting = false): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  page.setPresenting(presenting);
  return page;
}

const hasAction = (page: Raftarium, key: string): boolean =>
  [false, true].some((shiftKey) => shortcutActionFor(page, { key, shiftKey }) !== null);

/** Returns the characters that are shortcuts while a server, a link or a message is selected. */
function activeCharacters(page: Raftarium, sheet: SheetName | null): string {
  const exchange = page.playhead().moment.world.exchanges[0]!;
  const active = (
    [
      { kind: 'node', id: 'S1' },
      { kind: 'link', from: 'S1', to: 'S2' },
      { kind: 'message', exchange, hasEnded: false },
    ] as const
  ).flatMap((selection) => {
    page.store.setState({ selection, sheet });
    return CHARACTERS.filter((key) => hasAction(page, key));
  });
  return CHARACTERS.filter((key) => active.includes(key)).join('');
}

it('Without a sheet, every letter that Help lists is a shortcut', () => {
  const letters = enHelp.help.keyList.flatMap(([keys]) =>
    keys.startsWith('Ctrl') ? [] : (keys.match(/\b[A-Z]\b/g) ?? []),
  );
  expect(new Set(activeCharacters(openPage(), null).match(/[A-Z]/g))).toEqual(new Set(letters));
});

describe.each(SHEETS)('In the sheet %s', (sheet) => {
  it('the only character that is a shortcut opens Help', () => {
    expect(activeCharacters(openPage(), sheet)).toBe('?');
  });

  it('a presenter also has the black screen and the clicker’s steps, with or without a second window', () => {
    const page = openPage(true);
    for (const presenterWindow of [null, {} as Window]) {
      page.store.setState({ presenterWindow });
      expect(activeCharacters(page, sheet)).toBe('.?Bb');
      const steps = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowDown', ' '];
      expect(steps.filter((key) => hasAction(page, key))).toEqual(steps);
    }
  });

  it('Escape closes it', () => {
    const page = openPage();
    page.toggleSheet(sheet);
    shortcutActionFor(page, { key: 'Escape', shiftKey: false })?.();
    expect(page.store.getState().sheet).toBeNull();
  });
});

it('No key is a shortcut while a dialog is open', () => {
  let dialog: object | null = {};
  const page = Object.assign(new EventTarget(), {
    querySelector: (selector: string) => (selector === 'dialog[open]' ? dialog : null),
  });
  onTestFinished(installKeyboardShortcuts(openPage(), page as unknown as Document));
  const isHandled = (key: string): boolean =>
    !page.dispatchEvent(Object.assign(new Event('keydown', { cancelable: true }), { key }));
  expect([...CHARACTERS, ' ', 'PageDown', 'Escape'].filter(isHandled)).toEqual([]);
  dialog = null;
  expect(isHandled('m')).toBe(true);
});

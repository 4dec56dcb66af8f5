import { expect, it } from 'vitest';
import { shortcutKeyOf, undoDirectionOf } from '../../../src/app/ui/shortcut-key.js';

const NO_MODIFIERS = { ctrlKey: false, metaKey: false, altKey: false };

it.each([
  ['Russian', 'з', 'KeyP', {}, 'p'],
  ['Russian', 'Т', 'KeyN', {}, 'n'],
  ['Russian', 'х', 'BracketLeft', {}, '['],
  ['Russian', 'ю', 'Period', {}, '.'],
  ['Greek', 'π', 'KeyP', {}, 'p'],
  ['Greek', ';', 'KeyQ', {}, 'q'],
  ['Hebrew', "'", 'KeyW', {}, 'w'],
  ['Arabic', 'لا', 'KeyB', {}, 'b'],
  ['Thai', 'ิ', 'KeyB', {}, 'b'],
  ['Dvorak', 'p', 'KeyR', {}, 'p'],
  ['French', ',', 'KeyM', {}, ','],
  ['German', 'ü', 'BracketLeft', {}, 'ü'],
  ['German Mac', '[', 'Digit5', { altKey: true }, '['],
  ['German Windows', ']', 'Digit9', { altKey: true, ctrlKey: true }, ']'],
  ['US Mac', 'π', 'KeyP', { altKey: true }, null],
  ['US Mac', '[', 'BracketLeft', { metaKey: true }, null],
  ['US', 'd', 'KeyD', { altKey: true }, null],
  ['US', '1', 'Digit1', { altKey: true }, null],
  ['US', 'ArrowLeft', 'ArrowLeft', { altKey: true }, null],
  ['US', '-', 'Minus', { ctrlKey: true }, null],
  ['Russian', 'з', 'KeyP', { ctrlKey: true }, null],
])('On a %s keyboard, %s at %s with %j counts as %s', (_, key, code, modifiers, expected) => {
  expect(shortcutKeyOf({ key, code, ...NO_MODIFIERS, ...modifiers })).toBe(expected);
});

it.each([
  ['Ctrl+Z in Russian', 'я', 'KeyZ', { ctrlKey: true }, 'undo'],
  ['⌘Z in Hebrew', 'ז', 'KeyZ', { metaKey: true }, 'undo'],
  ['Ctrl+Z in German', 'z', 'KeyY', { ctrlKey: true }, 'undo'],
  ['Ctrl+Shift+Z', 'Z', 'KeyZ', { ctrlKey: true, shiftKey: true }, 'redo'],
  ['Ctrl+Y in Russian', 'н', 'KeyY', { ctrlKey: true }, 'redo'],
  ['⌘Y', 'y', 'KeyY', { metaKey: true }, null],
  ['AltGr+Z in Polish', 'ż', 'KeyZ', { ctrlKey: true, altKey: true }, null],
  ['Z alone', 'z', 'KeyZ', {}, null],
])('Undo and Redo read %s', (_, key, code, modifiers, direction) => {
  expect(undoDirectionOf({ key, code, shiftKey: false, ...NO_MODIFIERS, ...modifiers })).toBe(
    direction,
  );
});

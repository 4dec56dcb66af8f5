import { expect, it } from 'vitest';
import { shortenCommand } from '../../../src/app/ui/shorten-command.js';

it.each([
  ['x=201', 5, 'x=201'],
  ['x=201', 4, 'x=…'],
  ['x+=201', 5, 'x+=…'],
  ['name=hello', 9, 'name=…'],
  ['greeting=1', 6, 'greet…'],
  ['key12=1', 5, 'ke…'],
  ['C1#12 x=201', 6, 'C1#12…'],
  ['C1#12 x=201', 5, '…'],
])('Shortening %s to %i characters never truncates a value', (text, max, short) => {
  expect(shortenCommand(text, max)).toBe(short);
});

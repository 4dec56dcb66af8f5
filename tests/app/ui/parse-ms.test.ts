import { expect, it } from 'vitest';
import { parseMs } from '../../../src/app/ui/parse-ms.js';

it.each([
  ['1', 1],
  [' 160 ms ', 160],
  ['160毫秒', 160],
  ['1,500', 1500],
  ['１，５００', 1500],
])('reads "%s" as %i ms', (text, ms) => {
  expect(parseMs(text, [1, 1500])).toBe(ms);
});

it.each(['', '0', '1501', '-5', '1.5', '1,5', '0,500', '1e3', '2 s', '10–20'])(
  'rejects "%s"',
  (text) => {
    expect(parseMs(text, [1, 1500])).toBeNull();
  },
);

import { describe, expect, it } from 'vitest';
import {
  formatKvCommand,
  MAX_KV_COMMAND_LENGTH,
  parseKvCommand,
} from '../../../src/core/kv/command.js';

describe('parsing a command', () => {
  it.each([
    ['SET x 5', { do: 'SET', key: 'x', value: '5' }],
    ['SET x = 5', { do: 'SET', key: 'x', value: '5' }],
    ['SET x=5', { do: 'SET', key: 'x', value: '5' }],
    ['  set   colour   dark-blue  ', { do: 'SET', key: 'colour', value: 'dark-blue' }],
    ['GET x', { do: 'GET', key: 'x' }],
    ['get x', { do: 'GET', key: 'x' }],
    ['DEL x', { do: 'DEL', key: 'x' }],
    ['x = 5', { do: 'SET', key: 'x', value: '5' }],
    ['x=5', { do: 'SET', key: 'x', value: '5' }],
    ['SET x ＝ 5', { do: 'SET', key: 'x', value: '5' }],
    ['ＳＥＴ　ｘ＝５', { do: 'SET', key: 'x', value: '5' }],
    ['ｘ＝５', { do: 'SET', key: 'x', value: '5' }],
    ['ＧＥＴ ｘ', { do: 'GET', key: 'x' }],
    // A value that the first release accepted stays the same value.
    ['SET x = ５', { do: 'SET', key: 'x', value: '５' }],
  ])('accepts %s', (text, command) => {
    expect(parseKvCommand(text)).toEqual({ ok: true, command });
  });

  it.each([
    ['', 'empty'],
    ['   ', 'empty'],
    ['PUT x 5', 'unknown-verb'],
    ['x 5', 'unknown-verb'],
    ['x =', 'no-value'],
    ['PUT x = 5', 'unknown-verb'],
    ['x = 5 6', 'extra'],
    ['SETx 5', 'unknown-verb'],
    ['SET', 'no-key'],
    ['GET', 'no-key'],
    ['SET = 5', 'no-key'],
    ['SET x', 'no-value'],
    ['SET x =', 'no-value'],
    ['SET x 5 6', 'extra'],
    ['GET x y', 'extra'],
    ['DEL x = 5', 'extra'],
  ])('rejects "%s" with the error %s', (text, error) => {
    expect(parseKvCommand(text)).toEqual({ ok: false, error });
  });

  it.each([
    ['SET x=', 'SET x = '],
    ['GET ', ' get  '],
  ])('limits %s… to 40 characters, not counting extra white space', (short, long) => {
    const rest = 'v'.repeat(MAX_KV_COMMAND_LENGTH - short.length);
    expect(parseKvCommand(`${short}${rest}`).ok).toBe(true);
    expect(parseKvCommand(`${long}${rest} `).ok).toBe(true);
    const length = MAX_KV_COMMAND_LENGTH + 1;
    expect(parseKvCommand(`${long}${rest}v`)).toEqual({ ok: false, error: 'too-long', length });
  });
});

describe('formatting a command', () => {
  it.each(['SET x = 5', 'GET x', 'DEL x'])('returns the parsed text for %s', (text) => {
    const parsed = parseKvCommand(text);
    expect(parsed.ok && formatKvCommand(parsed.command)).toBe(text);
  });
});

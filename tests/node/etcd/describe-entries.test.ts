import { describe, expect, it, vi } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import { stateMachineStateAt } from '../../../src/core/server/state-machine-at-index.js';
import { lastOpaqueEntryIndex } from '../../../src/external/trace-replay/opaque-etcd-commands.js';
import { describeEtcdEntry } from '../../../src/node/etcd/describe-entries.js';
import { EtcdRoster } from '../../../src/node/etcd/roster.js';
import { message } from './wal-writer.js';

const { names } = new EtcdRoster({ S1: { url: 'S1' } });

describe('An etcd entry after x = 5', () => {
  it.each([
    ['SET x = 7', 4, { 1: 'x', 2: '7' }, '7', false],
    ['SET x to its old value', 4, { 1: 'x', 5: 1 }, '5', false],
    ['SET x = 7 with lease', 4, { 1: 'x', 2: '7', 3: 1234 }, '5', true],
    ['SET x = 8 with lease', 4, { 1: 'x', 2: '8', 6: 1 }, '5', true],
    ['alarm', 10, {}, '5', false],
    ['alarm raised', 10, { 1: 1, 3: 1 }, '5', true],
    ['auth enabled', 1000, {}, '5', true],
    ['auth', 1106, {}, '5', false],
  ])(
    'is shown as “%s”, with a warning if its effect is unknown',
    (text, field, request, x, warns) => {
      const data = message({ [field]: message(request) });
      const command = describeEtcdEntry({ type: 0, term: 1, index: 2, data }, names);
      const log = Log.of(['SET x = 5', command].map((item) => ({ term: 1, command: item })));
      expect(command).toBe(text);
      expect(stateMachineStateAt(log, 2).machine).toEqual({ x });
      expect(lastOpaqueEntryIndex(log, 2)).toBe(warns ? 2 : 0);
    },
  );
});

describe('An etcd entry with a long key and value', { tags: 'slow' }, () => {
  it.each([
    ['binary', Buffer.alloc(10_000, 255), `SET …ff${'%ff'.repeat(7)} = …f${'%ff'.repeat(3)}`],
    ['text', `${'é'.repeat(5000)} end`, `SET …${'é'.repeat(19)}␣end = …${'é'.repeat(6)}␣end`],
  ])('is shortened before it is formatted if they are %s', (_, long, expected) => {
    const data = message({ 4: message({ 1: long, 2: long }) });
    const replaceAll = vi.spyOn(String.prototype, 'replaceAll');
    const command = describeEtcdEntry({ type: 0, term: 1, index: 2, data }, names);
    const lengths = replaceAll.mock.contexts.map((text) => String(text).length);
    replaceAll.mockRestore();
    expect(command).toBe(expected);
    expect(Math.max(...lengths)).toBeGreaterThan(0);
    expect(Math.max(...lengths)).toBeLessThan(1000);
  });
});

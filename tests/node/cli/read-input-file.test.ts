import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { runJudgeCommand } from '../../../src/node/cli/judge-command.js';
import { readInputFile } from '../../../src/node/cli/read-input-file.js';
import { runScenarioCommand } from '../../../src/node/cli/scenario-command.js';

const LIMIT = { maxBytes: 100, refusal: 'too much' };

afterEach(() => void vi.restoreAllMocks());

function fileWith(content: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-input-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'input');
  writeFileSync(file, content);
  return file;
}

it('reads a file of exactly the limit, and refuses one more byte', async () => {
  const text = 'x'.repeat(100);
  expect(await readInputFile(fileWith(text), LIMIT)).toEqual({ text, size: 100 });
  expect(await readInputFile(fileWith(`${text}x`), LIMIT)).toEqual({ error: 'too much' });
});

it('refuses a small file that unpacks to more than the limit', async () => {
  const packed = fileWith(gzipSync('x'.repeat(101)));
  expect(await readInputFile(packed, LIMIT)).toEqual({ error: 'too much' });
});

it('stops reading standard input when it passes the limit', async () => {
  let chunks = 0;
  vi.spyOn(process.stdin, Symbol.asyncIterator).mockImplementation(async function* () {
    for (; chunks < 1000; chunks++) yield await Promise.resolve(Buffer.alloc(60));
    return undefined;
  });
  expect(await readInputFile('-', LIMIT)).toEqual({ error: 'too much' });
  expect(chunks).toBeLessThan(4);
});

it.each([
  ['scenario', runScenarioCommand, 5_000_001, /the limit is 5 MB/],
  ['judge', runJudgeCommand, 500_000_001, /500 MB/],
])('%s refuses a file past its limit, and names the limit', async (_, run, size, sentence) => {
  const file = fileWith('');
  truncateSync(file, size);
  const err = vi.fn<(line: string) => void>();
  expect(await run([file], { out: () => undefined, err })).toBe(2);
  expect(err.mock.calls).toEqual([[expect.stringMatching(sentence)]]);
});

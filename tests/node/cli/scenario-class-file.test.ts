import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { formatClassFile } from '../../../src/formats/class-file.js';
import { runScenarioCommand } from '../../../src/node/cli/scenario-command.js';

it.each([
  [{ seed: 1, expect: [{ by: 500, leader: 'any' }] }, 0, 'a class of 2 items, no problems'],
  [{ seed: 1, expect: [{ by: 5, leader: 'any' }] }, 1, 'item 2: 0 of 1 expectation met'],
  [{ seed: 1, expects: [] }, 2, 'items[1].run.expects'],
  [{ seed: 'x' }, 2, 'items[1].run.seed'],
])('checks a class with the run %j', async (run, code, sentence) => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'class.json');
  writeFileSync(
    file,
    formatClassFile({ name: 'A', items: [{ lesson: 'write' }, { title: 'B', run }] }),
  );
  const errors: string[] = [];
  expect(
    await runScenarioCommand([file], { out() {}, err: (line) => void errors.push(line) }),
  ).toBe(code);
  expect(errors.join('\n')).toContain(sentence);
});

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import {
  compareUnderSeed,
  type SetupComparison,
} from '../../src/teaching/comparison/compare-setups.js';
import { compareOrThrow } from '../support/compared-runs.js';
import { documentOf } from './stored-samples.js';

/* A file and a link of version 18, which adds the chosen pair of a comparison. Every later release must show that pair. */

const readSample = (name: string): string =>
  readFileSync(`tests/compat/stored-version-18/${name}`, 'utf8');

it.each([
  ['file', async () => parseRunFile(readSample('chosen-pair.json'), 0)],
  [
    'link',
    async () => decodeRunLink(readSample('chosen-pair-link.txt').trim().replace('#run=', '')),
  ],
])('shows the chosen pair of a %s with the same crashes and results', async (_, read) => {
  const { run, compare } = documentOf(await read());
  const { seed, ...change } = compare!;
  const own = compareOrThrow({ run: SavedRunReplayer.of(run).run, branch: 0 }, change);
  const pair = runGeneratorToEnd(compareUnderSeed(own, seed)) as SetupComparison;
  const rows = [pair.without, pair.with].map(({ run: played, summary }) => ({
    actions: played.branch(0).actions.map(({ timed }) => timed),
    leaders: summary.leaders,
    leaderlessMs: summary.leaderlessMs,
  }));
  expect(rows).toEqual([
    {
      actions: [{ at: 723, command: { do: 'kill', node: 'S4' } }],
      leaders: ['S4', 'S1'],
      leaderlessMs: 174,
    },
    {
      actions: [{ at: 864, command: { do: 'kill', node: 'S4' } }],
      leaders: ['S4', 'S5'],
      leaderlessMs: 755,
    },
  ]);
});

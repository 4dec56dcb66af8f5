import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { contentOfItem } from '../../src/formats/class-document.js';
import { parseClassFile } from '../../src/formats/class-file.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { compareOrThrow } from '../support/compared-runs.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { openSampleLink, visitStops } from './sample-pages.js';
import { documentOf } from './stored-samples.js';

/*
 * Files and links of version 17. Every later release must read them in the same way. Most runs end with a late
 * rejection, after which S2's nextIndex is 5 if the leader has ignored it, and 2 otherwise.
 */

const readSample = (name: string): string =>
  readFileSync(`tests/compat/stored-version-17/${name}`, 'utf8');

const nextIndexPerBranch = ({ run }: ScenarioDocument): readonly (number | undefined)[] =>
  SavedRunReplayer.of(run).run.branches.map(
    ({ tip }) => tip.world.servers[0]?.node.leadership?.nextIndex['S2'],
  );

it.each([
  'late-rejection-of-a-program',
  'earlier-rule-saved-again',
  'earlier-rule-ended-by-an-action',
])('opens the link "%s" with its state', async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

it('keeps the earlier rule in a file’s old branch, and not in the branch of a later action', () => {
  const document = documentOf(parseRunFile(readSample('run-version-17.json'), 0));
  expect(nextIndexPerBranch(document)).toEqual([2, 5]);
});

it('repeats a compared run with the same forced timeout, gap and result', () => {
  const { run, compare } = documentOf(parseRunFile(readSample('comparison-version-17.json'), 0));
  const repeated = compareOrThrow({ run: SavedRunReplayer.of(run).run, branch: 0 }, compare!).with;
  expect(repeated.run.branch(0).actions.map(({ timed }) => timed)).toEqual([
    { at: 146, command: { do: 'time-out', node: 'S5' }, scripted: true },
    { at: 814, command: { do: 'kill', node: 'S5' } },
  ]);
  expect(repeated.summary).toMatchObject({ leaders: ['S5', 'S3'], leaderlessMs: 1158 });
});

it('keeps the rule of each run in a class', () => {
  const read = parseClassFile(readSample('class-version-17.json'));
  const items = read.ok ? read.value.items : [];
  expect(items.map((item) => nextIndexPerBranch(contentOfItem(item).document!))).toEqual([
    [5],
    [2],
  ]);
});

it.each([
  [0, '161 values, 168 values, 178 values, 188 values, 226 values, 245 values'],
  [1, '0 roles, 168 roles, 203 roles, 332 values, 424 cluster'],
])('keeps the times and pictures of item %i in a class with Values and Roles', async (i, stops) => {
  const read = parseClassFile(readSample('class-with-pictures.json'));
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  if (read.ok) await openClassItem(page, read.value.items[i]!, 1, () => {});
  const seen = visitStops(page).map(([time, , picture]) => [time, picture].join(' '));
  expect(seen.join(', ')).toBe(stops);
});

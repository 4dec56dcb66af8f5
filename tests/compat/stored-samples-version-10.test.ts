import { expect, it } from 'vitest';
import { loadBestChallengeScores } from '../../src/app/features/course/scenarios/challenge-scores.js';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { replayChallengeSolution } from '../../src/formats/challenge-solution.js';
import { findResultLines } from '../support/result-lines.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { documentOf, installSamplesOf, openWithoutNotes } from './stored-samples.js';

/* A file, a result and browser storage of release 47d16c77. Every later release must read them in the same way. */

const readSample = installSamplesOf('47d16c77');

it.each([
  ['the file of version 10', () => readSample('run-version-10.json')],
  ['the browser tab’s run', () => readSavedBrowserTab()?.run as string],
])('opens %s at the end of its challenge', (_, read) => {
  const document = documentOf(parseRunFile(read(), 0));
  const { world } = openWithoutNotes(document).playhead().moment;
  expect(document.runDescription).toMatchObject({ name: 'delete-two' });
  expect(world).toMatchObject({ events: 68, time: 469, servers: { length: 5 } });
  expect(findLeader(world)).toMatchObject({ id: 'S2', node: { currentTerm: 3 } });
  for (const { node } of world.servers) {
    expect(Array.from(node.log, ({ command }) => command)).toEqual([
      'SET a = 1',
      'SET b = 1',
      'SET e = 1',
    ]);
    expect(node.commitIndex).toBe(3);
  }
});

it('accepts the challenge’s result with its two steps', async () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  expect(results).toMatchObject([{ studentName: 'Zoë Müller' }]);
  expect(await replayChallengeSolution(results[0]!)).toMatchObject({ steps: 2 });
});

it('keeps the best scores of a lesson’s goal and of a challenge', () => {
  expect(loadBestChallengeScores()).toEqual({ 'stored-not-applied': 2, 'delete-two': 2 });
});

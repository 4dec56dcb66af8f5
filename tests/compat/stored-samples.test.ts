import { expect, it } from 'vitest';
import { findAttempt } from '../../src/app/features/explore/log-questions/exercise-attempts.js';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { replayChallengeSolution } from '../../src/formats/challenge-solution.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { parseRunFile, parseScenario } from '../../src/formats/run-file.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { COURSE_EXAM_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import homework from '../app/features/teacher-tools/marking/homework-samples.json';
import { returningVisitorPreferences } from '../support/preferences.js';
import { documentOf, installSamplesOf, progressIn } from './stored-samples.js';

/* Files, results and browser storage of release 579c74b1. Every later release must read them in the same way. */

const readSample = installSamplesOf('579c74b1');

it.each([
  ['a file', () => readSample('run-version-6.json')],
  ['a browser tab', () => readSavedBrowserTab()?.run as string],
])('opens the run of version 6 from %s', (_, readText) => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(openRunDocument(page, documentOf(parseRunFile(readText(), 0)))).toEqual([]);
  const { world } = page.playhead().moment;
  expect([world.events, world.time, findLeader(world)?.id]).toEqual([32, 83, 'S1']);
  expect(
    world.servers.map(({ node }) => [
      node.commitIndex,
      ...Array.from(node.log, ({ command }) => command),
    ]),
  ).toEqual([
    [1, 'SET a = 1', 'SET b = 2'],
    [1, 'SET a = 1'],
    [1, 'SET a = 1'],
  ]);
  expect(page.store.getState().loadNotes).toBeNull();
});

it('gives each kind of result its mark', async () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  expect(await replayChallengeSolution(results.pop()!)).toMatchObject({ steps: 2 });
  expect(results.map((result) => [result.studentName, scoreLessonResult(result)])).toEqual([
    ['José García 007', { right: 1, questions: 2 }],
    ['Ada Lovelace 1815', { right: 0, questions: 4 }],
    ['张伟', { right: 4, questions: 14 }],
    ['Zoë Müller', { right: 2, questions: 6 }],
    ['Grace Hopper', { right: 1, questions: 3 }],
  ]);
});

it('finds the answers to a teacher’s lesson with ids', () => {
  const progress = progressIn(parseRunFile(readSample('lesson-with-ids.json'), 0));
  expect(progress).toMatchObject({
    step: 2,
    done: true,
    right: 1,
    questions: 2,
    wrote: { 2: 'Votes split, 平票' },
  });
});

it('does not ask again about older answers that the student has confirmed', async () => {
  const progress = progressIn(await decodeRunLink(homework.weekThreeLink.replace('#run=', '')));
  expect(progress).toMatchObject({ done: true, right: 1, questions: 3, inherited: 'confirmed' });
});

it('finds the finished test', async () => {
  const progress = progressIn(parseScenario((await COURSE_EXAM_LOADERS['test-a']()).default));
  expect(progress).toMatchObject({ done: true, right: 4, questions: 14 });
});

it('finds the finished exercise', () => {
  const attempt = findAttempt({ code: 'occur.elect.safe-5-1-m7q2-v2', who: 'grace hopper' });
  expect(attempt?.who).toBe('Grace Hopper');
  expect(attempt?.finished).toBeTypeOf('number');
});

import { expect, it } from 'vitest';
import { findAttempt } from '../../src/app/features/explore/log-questions/exercise-attempts.js';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { parseRunFile, parseScenario } from '../../src/formats/run-file.js';
import { decodeRunLink } from '../../src/formats/run-link.js';
import { parseAssignment } from '../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../src/teaching/log-questions/exercises/exercise-generator.js';
import { COURSE_EXAM_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { endPointOfStep } from '../../src/teaching/scenarios/lesson-steps.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { documentOf, installSamplesOf, openWithoutNotes, progressIn } from './stored-samples.js';

/* Files, results and browser storage of release f4cce3b5. Every later release must read them in the same way. */

const readSample = installSamplesOf('f4cce3b5');
const readFile = (name: string) => documentOf(parseRunFile(readSample(name), 0));
const afterEqualsSign = (name: string) => readSample(name).trim().split('=')[1]!;

const openingWorldOf = (document: ScenarioDocument) =>
  openWithoutNotes(document).playhead().moment.world;

it.each([
  ['a file', () => readSample('run-version-7.json')],
  ['a browser tab', () => readSavedBrowserTab()?.run as string],
])('opens the run of version 7 from %s', (_, readText) => {
  const world = openingWorldOf(documentOf(parseRunFile(readText(), 0)));
  expect([world.events, world.time, findLeader(world)?.id]).toEqual([21, 0, 'S1']);
  const commands = ['SET 账户余额 = 一百万元', 'SET customer_name = Margaret'];
  expect(
    world.servers.map(({ status, node }) => [
      status,
      ...Array.from(node.log, ({ command }) => command),
    ]),
  ).toEqual([
    ['up', ...commands],
    ['up', ...commands],
    ['down', commands[0]],
  ]);
});

it('finds By hand switched on in the tab', () => {
  expect(readSavedBrowserTab()?.modes).toEqual([{ mode: 'by-hand' }]);
});

it('stops a scenario after its events', () => {
  const scenario = readFile('scenario-with-events.json');
  expect(openingWorldOf(scenario).events).toBe(0);
  expect(scenario.runDescription).toMatchObject({
    stops: [{ events: 1 }, { events: 2 }],
    end: { events: 3 },
  });
  expect(findLeader(playScenario(scenario, []).last.world)?.id).toBe('S1');
});

it('starts and ends the steps of a lesson at their events', () => {
  const lesson = readFile('lesson-with-events.json');
  expect(openingWorldOf(lesson).events).toBe(1);
  const { steps } = lesson.runDescription!.lesson!.parts[0]!;
  expect(steps.map((step) => endPointOfStep(step)?.events)).toEqual([2, 3]);
});

it('opens the lesson from the editor, and finds its answer', async () => {
  const read = await decodeRunLink(afterEqualsSign('lesson-link.txt'));
  const world = openingWorldOf(documentOf(read));
  expect([world.events, world.servers[2]?.node.currentTerm]).toEqual([16, 2]);
  expect(progressIn(read)).toMatchObject({ right: 1, questions: 1 });
});

it('gives each result its mark', () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  expect(results.map((result) => [result.studentName, scoreLessonResult(result)])).toEqual([
    ['Grace Hopper', { right: 2, questions: 3 }],
    ['张伟', { right: 4, questions: 14 }],
    ['Zoë Müller', { right: 1, questions: 1 }],
  ]);
});

it('finds the finished second version of test B', async () => {
  const progress = progressIn(parseScenario((await COURSE_EXAM_LOADERS['test-b']()).default));
  expect(progress).toMatchObject({ done: true, right: 4, questions: 14 });
});

it('draws the same logs for the exercise, and finds it finished', { tags: 'slow' }, () => {
  const code = afterEqualsSign('exercise-link.txt');
  const tasks = generateExercise(parseAssignment(code)!, 'Grace Hopper');
  expect(tasks.map(({ logs }) => logs.map((log) => log.join(' ')).join(' / '))).toEqual([
    '1 8 9 / 1 6 / 1 5 7 11 / 1 5 7 10 / 1 5 7 11',
    '1 1 3 3 3 / 1 1 3 3 3 5 / 1 1 2 4 / 1 1 3 3 3 3 / 1 1 3 3 3',
    '1 3 3 4 6 6 / 1 3 / 1 3 3 4 / 1 5 5 / 1 3 3 4',
  ]);
  expect(findAttempt({ code: code, who: 'Grace Hopper' })?.finished).toBeTypeOf('number');
});

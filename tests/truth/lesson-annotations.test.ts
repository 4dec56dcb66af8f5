import { beforeAll, describe, expect, it } from 'vitest';
import { indexVariableLabels } from '../../src/app/diagrams/log/index-values.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
} from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { showAnswer } from '../../src/app/features/explore/gallery/open-search-destination.js';
import type { AppState } from '../../src/app/store/state/app-state.js';
import { areElectionsScripted } from '../../src/app/store/modes/lesson-view.js';
import { mainViewOf } from '../../src/app/store/modes/authored-picture.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import { LESSON_NAMES, type LessonName } from '../../src/teaching/scenarios/lesson-names.js';
import { ENDING_STEP } from '../../src/teaching/scenarios/run-description.js';
import { scenarioAt } from '../support/opened-scenario.js';
import { renderReplication, textOfClass } from '../support/rendered-replication.js';

beforeAll(() => loadLanguage('en'));

/** The page's state before and after each step plays, for all steps or the first `count`. */
async function playSteps(name: LessonName, count?: number) {
  const raftarium = scenarioAt('replication');
  const { getState } = raftarium.store;
  await openLessonByName(raftarium, name);
  return Array.from(
    { length: count ?? countLessonSteps(getState().runDescription!.lesson!) },
    (_, index) => {
      openLessonStep(raftarium, getState().runDescription!, index);
      const before = getState();
      const { step, range } = activeLessonStep(before)!;
      answerLessonQuestion(raftarium, 0);
      while (activeLessonStep(getState())!.phase !== 'complete') {
        if (!getState().playing) raftarium.play();
        else getState().tool!.onAdvance!('step');
      }
      return {
        page: raftarium,
        number: index + 1,
        step,
        plays: range.ends > range.begins,
        before,
        after: getState(),
      };
    },
  );
}

const annotationsOf = ({ highlight }: AppState) =>
  highlight?.events.flatMap(({ annotations }) => annotations) ?? [];
const numbersOf = (steps: readonly { number: number }[]) => steps.map(({ number }) => number);

describe.each(LESSON_NAMES)('In the lesson "%s"', { tags: 'slow' }, (name) => {
  it('each step has a highlight target, and a result if it plays', async () => {
    const steps = await playSteps(name);
    const withPicture = steps.filter(({ step }) => !step.figure && step !== ENDING_STEP);
    expect(numbersOf(withPicture.filter(({ step }) => !step.about))).toEqual([]);
    expect(numbersOf(steps.filter(({ step, plays }) => plays && !step.seen))).toEqual([]);
  });

  it('each highlighted entry and event is visible', async () => {
    const missing = (await playSteps(name)).filter(({ step, before, after }) =>
      (
        [
          [step.about, before],
          [step.seenAbout, after],
        ] as const
      ).some(
        ([about, state]) =>
          about &&
          !('servers' in about) &&
          annotationsOf(state).length + state.highlight!.highlightedServers.length === 0,
      ),
    );
    expect(numbersOf(missing)).toEqual([]);
  });

  it('no tick or cross is shown while a question is unanswered', async () => {
    const questions = (await playSteps(name)).filter(({ step }) => step.answers && !step.figure);
    const revealing = questions.filter(({ before }) =>
      annotationsOf(before).some(({ kind }) => kind === 'count' || kind === 'compare'),
    );
    expect(numbersOf(revealing)).toEqual([]);
  });
});

it(
  'The question about three copies of x = 2 highlights those copies, and then their overwrite',
  { tags: 'slow' },
  async () => {
    const { before, after } = (await playSteps('own-term'))[3]!;
    expect(annotationsOf(before)).toEqual(
      ['S1', 'S2', 'S3'].map((node) => ({ kind: 'spot', node, column: 2 })),
    );
    expect(annotationsOf(after)).toEqual(
      ['S2', 'S3'].map((node) => ({ kind: 'spot', node, column: 2 })),
    );
  },
);

it.each([
  ['figure-2', 3, /S3 refuses S2/],
  ['figure-2', 5, /S2 accepts/],
  ['figure-2', 7, /S1 commits/],
] as const)(
  'In the lesson "%s", step %i rests on its evidence in Replication',
  { tags: 'slow' },
  async (name, number, evidence) => {
    const { after, page } = (await playSteps(name, number)).at(-1)!;
    expect(mainViewOf(after)).toBe('replication');
    expect(textOfClass(renderReplication(page), 'strip-result')).toMatch(evidence);
  },
);

it.each([
  ['own-term', true],
  ['leader', false],
] as const)(
  'In the lesson "%s", hiding the election timers is %s',
  { tags: 'slow' },
  async (name, isHidden) => {
    const steps = await playSteps(name);
    expect(new Set(steps.map(({ before }) => areElectionsScripted(before)))).toEqual(
      new Set([isHidden]),
    );
  },
);

const indexesIn = (state: AppState) =>
  indexVariableLabels(state).map(({ node, text }) => `${node}: ${text.replaceAll('\u00A0', ' ')}`);

it('The lesson on Figure 2 shows the indexes that a result names, but none during a question', async () => {
  const steps = await playSteps('figure-2');
  expect(steps.flatMap(({ before }) => indexesIn(before))).toEqual([]);
  expect(steps.flatMap(({ after }) => indexesIn(after))).toEqual([
    'S1: commitIndex 1, lastApplied 1',
    'S3: commitIndex 0, lastApplied 0',
    'S2: nextIndex 3, matchIndex 0',
  ]);
});

it.each([
  ['commit-index', 'S3: commitIndex 4, lastApplied 4'],
  ['match-index', 'S3: nextIndex 2, matchIndex 0'],
] as const)('The answer to "%s" shows both indexes', (question, shown) => {
  const raftarium = scenarioAt('replication');
  showAnswer(raftarium, question);
  expect(indexesIn(raftarium.store.getState())).toEqual([shown]);
});

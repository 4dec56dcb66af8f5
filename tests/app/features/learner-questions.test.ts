import { afterEach, expect, it, vi } from 'vitest';
import { splitSentences } from '../../../src/app/diagrams/headline/headline-text.js';
import { activeLessonStep } from '../../../src/app/features/lesson/lesson-runner.js';
import { countLessonSteps } from '../../../src/app/features/lesson/step-lookup.js';
import { openPlace } from '../../../src/app/features/scenarios/open-place.js';
import { openQuestionByName } from '../../../src/app/features/scenarios/open-scenario.js';
import { coverHashOf } from '../../../src/app/urls/cover-hash.js';
import { currentPageMode } from '../../../src/app/store/page-modes.js';
import { currentStop } from '../../../src/app/store/scenario-stops.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { questionWords } from '../../../src/i18n/catalogs/questions.js';
import { localizeText } from '../../../src/i18n/localized-text.js';
import {
  PLACE_BY_QUESTION,
  QUESTION_NAMES,
} from '../../../src/teaching/scenarios/learner-questions.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const newPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

afterEach(() => {
  vi.unstubAllGlobals();
});

it('Each answer has one or two sentences', () => {
  const answers = Object.values(questionWords).flatMap(({ questions }) =>
    Object.values(questions).map(({ answer }) => answer),
  );
  expect(answers.filter((answer) => splitSentences(answer).length > 2)).toEqual([]);
});

/** The snapshot shows when a new or moved stop or step makes a question lead somewhere else. */
it('Each question opens the stop or the lesson step that shows its answer', async () => {
  const lines = [];
  for (const name of QUESTION_NAMES) {
    const place = PLACE_BY_QUESTION[name];
    if (place === null) continue;
    const raftarium = newPage();
    raftarium.showQuestion(name);
    await openPlace(raftarium, place);
    const state = raftarium.store.getState();
    const step = activeLessonStep(state);
    // The last step would finish the lesson.
    expect(step && step.progress.step === countLessonSteps(step.lesson) - 1).toBeFalsy();
    const shown = state.sheet ?? step?.step.ask ?? step?.step.say ?? currentStop(state)?.title;
    lines.push(`${name}: ${localizeText(shown!, 'en')}`);
  }
  expect(lines).toMatchSnapshot();
});

it('A question has an address while its answer is shown', () => {
  const raftarium = newPage();
  expect(openQuestionByName(raftarium, 'paxos')).toBe(true);
  expect(coverHashOf(raftarium.store.getState())).toBe('#question=paxos');
  raftarium.exit();
  expect(coverHashOf(raftarium.store.getState())).toBeNull();
});

it('An unknown question opens the list, and suggests the nearest name', () => {
  const raftarium = newPage();
  expect(openQuestionByName(raftarium, 'paxo')).toBe(false);
  expect(raftarium.store.getState()).toMatchObject({
    sheet: 'scenarios',
    problems: [{ kind: 'unknown', nearest: 'paxos' }],
  });
});

it.each([
  [{ bug: 'no-bounds-check' }, 'counterexample'],
  [{ comparison: 'pre-vote' }, 'comparison'],
  [{ scenario: 'split-vote', stop: 0 }, 'subject'],
] as const)('The search result %j closes the list and opens its run', async (place, mode) => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  const raftarium = newPage();
  raftarium.toggleSheet('scenarios');
  await openPlace(raftarium, place);
  expect(currentPageMode(raftarium.store.getState())).toBe(mode);
});

import { afterEach, expect, it, vi } from 'vitest';
import { splitSentences } from '../../../../../src/app/diagrams/headline/headline-text.js';
import {
  openSearchDestination,
  showAnswer,
} from '../../../../../src/app/features/explore/gallery/open-search-destination.js';
import { openQuestionByName } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { overlayHashOf } from '../../../../../src/app/urls/overlay-hash.js';
import { questionAnsweredByRun } from '../../../../../src/app/store/modes/mode-stack.js';
import { currentPageMode } from '../../../../../src/app/store/modes/page-modes.js';
import { currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { questionWords } from '../../../../../src/i18n/catalogs/questions.js';
import { localizeText } from '../../../../../src/i18n/localized-text.js';
import {
  SCENARIO_STOP_BY_QUESTION,
  QUESTION_NAMES,
} from '../../../../../src/teaching/scenarios/learner-questions.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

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

const SHOWN_QUESTIONS = QUESTION_NAMES.filter((name) => SCENARIO_STOP_BY_QUESTION[name] !== null);

/** The snapshot shows when a new or moved stop makes a question lead somewhere else. */
it('Each question opens the stop that shows its answer', { tags: 'slow' }, () => {
  const lines = SHOWN_QUESTIONS.map((name) => {
    const raftarium = newPage();
    showAnswer(raftarium, name);
    return `${name}: ${localizeText(currentStop(raftarium.store.getState())!.title!, 'en')}`;
  });
  expect(lines).toMatchSnapshot();
});

it.each(SHOWN_QUESTIONS)(
  'The question "%s" stays visible during its demonstration, and Exit returns to it',
  { tags: 'slow' },
  (name) => {
    const raftarium = newPage();
    const { getState } = raftarium.store;
    const ownRun = raftarium.run();
    showAnswer(raftarium, 'raft');
    raftarium.toggleSheet('scenarios');
    showAnswer(raftarium, name);
    expect([getState().sheet, questionAnsweredByRun(getState())]).toEqual([null, name]);
    raftarium.exit();
    expect(overlayHashOf(getState())).toBe(`#question=${name}`);
    expect(raftarium.run()).toBe(ownRun);
  },
);

it('A question has its own URL while its answer is shown', () => {
  const raftarium = newPage();
  expect(openQuestionByName(raftarium, 'paxos')).toBe(true);
  expect(overlayHashOf(raftarium.store.getState())).toBe('#question=paxos');
  raftarium.exit();
  expect(overlayHashOf(raftarium.store.getState())).toBeNull();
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
  [{ scenario: 'split-vote', stop: 0 }, 'content'],
  [{ lesson: 'write' }, 'content'],
] as const)(
  'The search result %j closes the list and opens its run',
  { tags: 'slow' },
  async (place, mode) => {
    vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
    const raftarium = newPage();
    raftarium.toggleSheet('scenarios');
    await openSearchDestination(raftarium, place);
    expect(currentPageMode(raftarium.store.getState())).toBe(mode);
  },
);

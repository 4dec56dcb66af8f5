import { expect, it } from 'vitest';
import {
  answerLessonQuestion,
  performLessonAction,
} from '../../../../src/app/features/course/lesson/lesson-runner.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { visibleVerdicts } from '../../../../src/app/store/playback/visible-verdicts.js';
import { locateLessonStep } from '../../../../src/app/features/course/progress/step-lookup.js';
import { en } from '../../../../src/i18n/en/words.js';
import { EPISODE_RUNS, startEpisode } from '../../../support/episode-runs.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { openReleasedLesson } from '../../../support/released-lessons.js';

const keysIn = (state: AppState) =>
  visibleVerdicts(state).flatMap(({ phrase, compared }) =>
    compared ? [phrase.text, compared.text] : [phrase.text],
  );

it.each([
  [{ playing: false, isAtStop: false, speed: 1 }, ['committed', 'current-term']],
  [{ playing: true, isAtStop: true, speed: 1 / 20 }, ['committed', 'current-term']],
  [{ playing: true, isAtStop: false, speed: 1 / 50 }, ['committed']],
  [{ playing: true, isAtStop: false, speed: 1 / 20 }, []],
])('With %j, a commit shows %j', (playback, keys) => {
  expect(keysIn({ ...scenarioAt('replication', 332).store.getState(), ...playback })).toEqual(keys);
});

it.each(['automatic requests', 'joint change'] as const)(
  'No verdict flashes or blinks during a run with %s',
  { tags: 'slow' },
  (name) => {
    const { reader } = startEpisode(EPISODE_RUNS[name], en);
    reader.watch(20_000);
    expect(reader.texts.filter(({ from, to }) => to - from < 1000)).toEqual([]);
  },
);

/** The lesson on Figure 8, at the question whether x = 2 can still be lost. */
const atQuestionOnOverwrite = () => openReleasedLesson('own-term', 7);

it.each([false, true])(
  'A lesson’s question hides verdicts if presenting is %s',
  { tags: 'slow' },
  (presenting) => {
    const { highlight } = scenarioAt('replication', 332).store.getState();
    const state = { ...atQuestionOnOverwrite().store.getState(), highlight, presenting };
    expect(keysIn(state)).toEqual([]);
    expect(keysIn({ ...state, tool: null })).toContain('committed');
  },
);

it(
  'An overwrite’s verdict also counts the copies deleted in earlier highlights',
  { tags: 'slow' },
  () => {
    const raftarium = atQuestionOnOverwrite();
    answerLessonQuestion(raftarium, 0);
    performLessonAction(raftarium);
    const { lesson } = raftarium.store.getState().runDescription!;
    const { ends } = locateLessonStep(lesson!, 6)!.range;
    for (
      let clock = 0;
      raftarium.playhead().moment.world.events < ends && clock < 100_000;
      clock += 20
    )
      raftarium.tick(20, clock);
    raftarium.seekEvent(ends);
    expect(visibleVerdicts(raftarium.store.getState()).at(-1)?.compared?.values).toMatchObject({
      had: 3,
      left: 1,
    });
  },
);

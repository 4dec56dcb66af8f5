import { expect, it } from 'vitest';
import {
  answerLessonQuestion,
  openLessonStep,
  performLessonAction,
} from '../../../src/app/features/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/lesson/open-lesson.js';
import type { AppState } from '../../../src/app/store/app-state.js';
import { visibleVerdicts } from '../../../src/app/store/visible-verdicts.js';
import { locateLessonStep } from '../../../src/app/features/lesson/step-lookup.js';
import { scenarioAt } from '../../support/opened-scenario.js';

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

it('An event for which the clock does not wait has a verdict only while paused', () => {
  const state = scenarioAt('replication', 332).store.getState();
  const latest = { ...state.beat!.latest, durationMs: 0 };
  const paused = { ...state, isAtStop: false, beat: { ...state.beat!, latest, events: [latest] } };
  expect(keysIn(paused)).toContain('committed');
  expect(keysIn({ ...paused, playing: true })).toEqual([]);
});

/** The lesson on Figure 8, at the question whether x = 2 can still be lost. */
async function atQuestionOnOverwrite() {
  const raftarium = scenarioAt('replication');
  await openLessonByName(raftarium, 'own-term');
  openLessonStep(raftarium, raftarium.store.getState().subject!, 6);
  return raftarium;
}

it.each([false, true])(
  'A lesson’s question hides verdicts if presenting is %s',
  async (presenting) => {
    const { beat } = scenarioAt('replication', 332).store.getState();
    const state = { ...(await atQuestionOnOverwrite()).store.getState(), beat, presenting };
    expect(keysIn(state)).toEqual([]);
    expect(keysIn({ ...state, tool: null })).toContain('committed');
  },
);

it('An overwrite also counts the copies that earlier beats have struck', async () => {
  const raftarium = await atQuestionOnOverwrite();
  answerLessonQuestion(raftarium, 0);
  performLessonAction(raftarium);
  const { lesson } = raftarium.store.getState().subject!;
  const { ends } = locateLessonStep(lesson!, 6)!.range;
  for (
    let clock = 0;
    raftarium.playhead().moment.world.events < ends && clock < 100_000;
    clock += 20
  )
    raftarium.tick(20, clock);
  raftarium.seekEvent(ends);
  expect(visibleVerdicts(raftarium.store.getState()).at(-1)?.compared?.values).toEqual({
    had: 3,
    left: 1,
    size: 5,
  });
});

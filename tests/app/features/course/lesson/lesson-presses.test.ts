import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { splitLessonText } from '../../../../../src/app/features/course/lesson/lesson-names.js';
import { awaitedLessonAction } from '../../../../../src/app/store/modes/lesson-view.js';
import { LESSON_NAMES } from '../../../../../src/teaching/scenarios/lesson-names.js';
import { textInFirstLanguage } from '../../../../../src/teaching/scenarios/localized-text.js';
import { savedAnswerIndex } from '../../../../../src/app/features/course/progress/progress-storage.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  leaveStepIfItWaits,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

it('a press on an entry answers only if an answer names it, and only once', () => {
  const parsed = parseScenario({
    raftarium: 1,
    seed: 1,
    from: 800,
    agenda: ['Rome', 'Oslo', 'Lima'].map((city) => ({
      at: 500,
      do: 'request',
      command: `SET city = ${city}`,
    })),
    steps: [
      {
        ask: 'Which came later?',
        answers: [{ say: 'city = Rome' }, { say: 'city = Oslo', right: true }],
      },
    ],
  });
  if (!parsed.ok) throw new Error('invalid lesson');
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openLessonStep(raftarium, parsed.value.runDescription!, 0);
  const answers = [3, 2, 1].map((index) => {
    raftarium.store.getState().tool?.onEntryPress?.('S2', index);
    return activeLessonStep(raftarium.store.getState())?.progress.said[0];
  });
  expect(answers).toEqual([undefined, 1, 1]);
});

/** Opens a built-in lesson at a step, which is counted from 1. */
function openStep(name: string, step: number) {
  const parsed = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/lessons/${name}.json`, 'utf8')),
  );
  if (!parsed.ok) throw new Error(name);
  const runDescription = parsed.value.runDescription!;
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  openLessonStep(raftarium, runDescription, step - 1);
  const state = () => raftarium.store.getState();
  return { raftarium, runDescription, state, current: () => activeLessonStep(state())! };
}

describe('A press on a server', () => {
  it('opens its menu instead of answering while Experiment is open', () => {
    const { raftarium, state, current } = openStep('two-leaders', 6);
    raftarium.setExperimentOpen(true);
    state().tool?.onNodePress?.('S2');
    expect([current().phase, state().selection?.kind]).toEqual(['awaiting-answer', 'node']);
    raftarium.setExperimentOpen(false);
    state().tool?.onNodePress?.('S2');
    expect(current().progress.said).toEqual({ 5: 0 });
  });

  it('does not answer if the right answer is "Both sides"', () => {
    const { state, current } = openStep('joint-consensus', 2);
    state().tool?.onNodePress?.('S2');
    expect(current().phase).toBe('awaiting-answer');
  });

  it('answers every question that asks for a choice in the picture', { tags: 'slow' }, () => {
    const phases = LESSON_NAMES.flatMap((name) =>
      openStep(name, 1)
        .runDescription.lesson!.parts.flatMap(({ steps }) => steps)
        .flatMap(({ ask = '' }, i) => {
          if (!textInFirstLanguage(ask).includes('in the picture')) return [];
          const { state, current } = openStep(name, i + 1);
          state().tool?.onNodePress?.('S3');
          state().tool?.onNodePress?.('S1');
          return current().phase;
        }),
    );
    expect(phases.length).toBeGreaterThan(2);
    expect(phases).not.toContain('awaiting-answer');
  });
});

it('A step offers its action in the picture, except while Experiment is open', () => {
  const { raftarium, state } = openStep('one-two', 3);
  const awaited = awaitedLessonAction(state());
  expect(awaited?.cutLinks.toSorted()).toEqual(['S1>S2', 'S2>S1']);
  expect(awaited?.hasSameEffectAs({ do: 'partition', groups: [['S1']] })).toBe(true);
  expect(awaited?.hasSameEffectAs({ do: 'kill', node: 'S1' })).toBe(false);
  raftarium.setExperimentOpen(true);
  expect(awaitedLessonAction(state())).toBeNull();
});

it('Stepping forward in Experiment moves the run, and leaves the question unanswered', () => {
  const { raftarium, state, current } = openStep('leader-dies', 3);
  const { events } = current();
  leaveStepIfItWaits(raftarium);
  raftarium.stepOver(1);
  expect(state().moment.world.events).toBeGreaterThan(events);
  raftarium.endDetour();
  expect(current()).toMatchObject({ phase: 'awaiting-answer', events });
});

it.each(['Next step', 'PageDown'])('In a test, %s keeps the answer after going back', (control) => {
  const { raftarium, runDescription, current } = openStep('../tests/test-a', 1);
  answerLessonQuestion(raftarium, 1);
  raftarium.stepOver(-1);
  if (control === 'PageDown') raftarium.stepOver(1);
  else goToNextStep(raftarium, runDescription);
  expect([current().progress.step, savedAnswerIndex(runDescription, 0)]).toEqual([1, 1]);
});

const namesIn = (...args: Parameters<typeof splitLessonText>) =>
  splitLessonText(...args).flatMap(({ text, object }) =>
    object === null ? [] : `${text}: ${object.term} ${object.state}`,
  );

describe('The names in a lesson’s text', () => {
  it('show no role and no commit until the question is answered', () => {
    const { raftarium, state } = openStep('two-leaders', 2);
    const text = 'S1, S2, x = 1, x = 2, term 1';
    expect(namesIn(text, state())).toEqual([
      'S1: 1 null',
      'S2: 1 null',
      'x = 1: 1 null',
      'x = 2: null null',
    ]);
    answerLessonQuestion(raftarium, 0);
    expect(namesIn(text, state())).toEqual([
      'S1: 1 leader',
      'S2: 1 follower',
      'x = 1: 1 committed',
      'x = 2: null null',
    ]);
  });

  it('show no leader and no entry before the course has explained them', () => {
    expect(namesIn('S1 has x = 1', openStep('one-two', 1).state())).toEqual(['S1: 1 follower']);
  });

  it('show no commit state while only the leader knows of the commit', () => {
    const { raftarium, state } = openStep('write', 4);
    answerLessonQuestion(raftarium, 0);
    expect(namesIn('x = 5', state())).toEqual(['x = 5: 1 null']);
  });

  it('show a committed entry as hollow while every log does', () => {
    const { raftarium, state } = openStep('disk', 6);
    answerLessonQuestion(raftarium, 0);
    expect(namesIn('x = 1', state())).toEqual(['x = 1: 1 stored']);
  });

  it('are plain beside a figure, which does not show the run', { tags: 'slow' }, () => {
    expect(namesIn('S2 has a = 1', openStep('five-logs', 6).state())).toEqual([]);
  });
});

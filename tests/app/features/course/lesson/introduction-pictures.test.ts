import { createElement } from 'react';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { visibleLogCheck } from '../../../../../src/app/diagrams/log/check-question.js';
import { LogPanel } from '../../../../../src/app/diagrams/log/log-panel.js';
import {
  clientQueueAt,
  visibleClients,
} from '../../../../../src/app/diagrams/stage/clients/use-visible-clients.js';
import { Stage } from '../../../../../src/app/diagrams/stage/stage.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
  replayLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { partsHiddenByLesson, showsCrown } from '../../../../../src/app/store/modes/lesson-view.js';
import { visibleHighlight } from '../../../../../src/app/store/playback/visible-highlight.js';
import type { NodeViewpoint } from '../../../../../src/app/store/state/app-state.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import { findMajorityOverlap } from '../../../../../src/teaching/annotations/majority-overlap.js';
import file from '../../../../../src/teaching/scenarios/lessons/30-minutes.json' with { type: 'json' };
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';
import { renderWithRoom } from '../../../../support/render-with-room.js';
import { textOfClass } from '../../../../support/rendered-replication.js';

const story = documentOf(parseScenario(file)).runDescription!;

/** Opens a step of the introduction, counted from 1. */
function openStep(number: number) {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, story, number - 1);
  const state = page.store.getState;
  let now = 0;
  /** Plays until the run stops or a condition holds. Returns the real ms that this takes. */
  function play(until = () => false): number {
    const start = now;
    while (state().playing && !until()) page.tick(16, (now += 16));
    return now - start;
  }
  function answer(until?: () => boolean): number {
    answerLessonQuestion(page, 0);
    return play(until);
  }
  return { page, state, play, answer, step: () => activeLessonStep(state())! };
}

const hidesCommit = (step: number) =>
  partsHiddenByLesson(openStep(step).state()).includes('commit');

beforeAll(() => loadLanguage('en'));

it('A step does not highlight the previous step’s last event again', () => {
  const { page, state, answer } = openStep(25);
  const start = state().moment.world.events;
  const highlighted = new Set<number>();
  answer(() => {
    const latest = visibleHighlight(page.store.getState())?.latest;
    if (latest && latest.fact.kind !== 'servers-named') highlighted.add(latest.after.events);
    return false;
  });
  expect(highlighted.size).toBeGreaterThan(0);
  expect(Math.min(...highlighted)).toBeGreaterThan(start);
});

describe('The repair in the introduction', () => {
  it('draws the question, and the “no” only after the answer', () => {
    const { state, answer } = openStep(29);
    const question = { leader: 'S2', follower: 'S3', index: 6, term: 5, refused: [] };
    expect(visibleLogCheck(state())).toEqual({ ...question, passes: null });
    answer();
    expect(visibleLogCheck(state())).toEqual({ ...question, passes: false });
  });

  it('writes the question below the logs, and its result only after the answer', () => {
    const { page, answer } = openStep(29);
    const text = () => textOfClass(renderInPage(page, createElement(LogPanel)), 'verdicts-below');
    expect(text()).toBe('S2 → S3 entry 6, from term 5?');
    answer();
    expect(text()).toBe('S2 → S3 entry 6, from term 5? no');
  });

  it('draws the question only in steps that ask for it, and not in one server’s view', () => {
    const viewpoint = { node: 'S3', computeView: vi.fn<NodeViewpoint['computeView']>() };
    expect(visibleLogCheck({ ...openStep(29).state(), viewpoint })).toBeNull();
    const { moment } = openStep(29).state();
    expect(visibleLogCheck({ ...openStep(28).state(), moment })).toBeNull();
  });

  it('steps back to the match, and keeps the mark of the “no”', () => {
    const { state, answer } = openStep(30);
    expect(visibleLogCheck(state())).toMatchObject({ index: 6 });
    answer();
    expect(visibleLogCheck(state())).toMatchObject({
      index: 5,
      term: 4,
      passes: true,
      refused: [6],
    });
  });

  it('animates the deletion before the feedback, and again on Replay', () => {
    const { page, state, play, answer, step } = openStep(31);
    const isStruck = () => state().struckOutEntries.length > 0;
    answer(isStruck);
    expect(step()).toMatchObject({ phase: 'running', isOutcomeShown: false });
    expect(play()).toBeGreaterThan(3000);
    expect(step().phase).toBe('complete');
    replayLessonStep(page);
    expect(isStruck()).toBe(false);
    expect(play()).toBeGreaterThan(3000);
  });

  it('can skip that animation, and keeps the deleted entries and the user’s answer in the picture', () => {
    const { page, state, answer, step } = openStep(31);
    answer(() => state().struckOutEntries.length > 0);
    goToNextStep(page, story);
    expect(step()).toMatchObject({ phase: 'complete', progress: { step: 30 } });
    expect(state().struckOutEntries).toMatchObject([
      { entry: { command: 'SET x = 20' }, following: [{ command: 'SET x = 30' }] },
    ]);
    expect(clientQueueAt(visibleClients(state()), 'S3')).toMatchObject([
      { command: 'SET x = 20', end: { answer: { error: 'overwritten' } } },
      { command: 'SET x = 30', end: null },
    ]);
  });
});

describe('The introduction', () => {
  it('has two majorities that share S2', () => {
    expect(findMajorityOverlap(openStep(28).state().moment.world)).toEqual({
      leader: 'S2',
      command: 'SET x = 99',
      stored: ['S1', 'S2'],
      voted: ['S2', 'S3'],
    });
  });

  it('marks the server in both majorities only after the question about it', () => {
    const { page, answer } = openStep(28);
    const marked = () =>
      renderWithRoom(page, createElement(Stage)).match(/(?<=aria-label=")S\d(?=[^"]*in both)/g);
    expect(marked()).toBeNull();
    answer();
    expect(marked()).toEqual(['S2']);
  });

  it('shows the crown and the commit column from the steps that explain them', () => {
    expect([3, 4, 6].map((step) => showsCrown(openStep(step).state()))).toEqual([
      false,
      true,
      true,
    ]);
    expect([19, 20].map(hidesCommit)).toEqual([true, false]);
  });

  it('sends no heartbeats while the learner reads about them', () => {
    const { play, step } = openStep(10);
    expect(play()).toBe(0);
    expect(step().phase).toBe('awaiting-action');
  });
});

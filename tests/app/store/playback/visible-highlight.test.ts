import { describe, expect, it } from 'vitest';
import {
  animationPauseMs,
  visibleHighlight,
} from '../../../../src/app/store/playback/visible-highlight.js';
import { nextMoment } from '../../../../src/core/history/moment.js';
import { annotateEvent } from '../../../../src/teaching/annotations/annotate-event.js';
import { highlightOfEvents } from '../../../../src/teaching/annotations/highlight.js';
import type { LessonStep } from '../../../../src/teaching/scenarios/lesson-steps.js';
import { playWithLeader, write } from '../../../support/short-runs.js';
import { stateInLesson } from '../../lesson-state.js';

/** Returns the event in which S2 stores an entry. */
function storing() {
  const before = playWithLeader([write(1)]);
  return annotateEvent(before.world, nextMoment(before))!;
}

it.each<[LessonStep, number]>([
  [{}, 1000],
  [{ shows: 'terms' }, 500],
  [{ picture: { marks: ['check'] } }, 2000],
  [{ picture: { marks: ['nextIndex'] } }, 1000],
  [{ shows: 'terms', picture: { marks: ['check'] } }, 500],
])('In the step %j, an animation of one second takes %i ms', (step, ms) => {
  expect(animationPauseMs(stateInLesson([step]), storing(), 1000)).toBe(ms);
});

describe('An event in a lesson', () => {
  it.each([
    ['is highlighted if the playing step began before it', true, 'before', true],
    ['is not highlighted again if the playing step began with it', true, 'after', false],
    ['stays highlighted until the next step plays', false, 'after', true],
  ] as const)('%s', (_, playing, start, isShown) => {
    const event = storing();
    const highlight = highlightOfEvents(event);
    const tool = { worldAtStepStart: () => event[start] };
    expect(visibleHighlight(stateInLesson([{}], { highlight, playing }, tool)) !== null).toBe(
      isShown,
    );
  });
});

import { describe, expect, it } from 'vitest';
import {
  planFastForward,
  planUniformFastForward,
  type HighlightPause,
} from '../../../../src/app/store/playback/fast-forward.js';
import type { StoryStop } from '../../../../src/teaching/scenarios/story-items.js';

const STOP = { at: 5000 } as StoryStop;

/** A pause of three seconds for a fact. Its event has its time as its number. */
function pauseAt(time: number, kind: string, event: object = { kind: 'message' }): HighlightPause {
  const fact = { kind };
  const after = { time, events: time, event: { ...event, facts: [fact] } };
  return { event: { fact, after, annotations: [] }, ms: 3000 } as unknown as HighlightPause;
}

const ROUTINE = [10, 20, 30].map((time) => pauseAt(time, 'append-accepted'));

/** The pauses that remain on a long way to a stop, as real ms by event. */
const pausesKept = (pauses: readonly HighlightPause[], stop = STOP) =>
  Object.fromEntries(planFastForward(0, stop, [...ROUTINE, ...pauses], 60_000)!.highlights);

describe('The way to the next stop', () => {
  it('is sped up only if it would take more than eight seconds', () => {
    expect(planFastForward(0, STOP, [], 8000)).toBeNull();
    expect(planFastForward(0, STOP, [], 8001)).toMatchObject({ until: 4990 });
    expect(planUniformFastForward(0, 8000, 1)).toBeNull();
    expect(planUniformFastForward(0, 8001, 1)).toMatchObject({ until: 8001 });
  });

  it('is not sped up if the last messages are already on their way', () => {
    expect(planFastForward(4990, STOP, [], 60_000)).toBeNull();
  });

  it('is not sped up if the pauses that must stay take nearly all of the time', () => {
    const deletions = [10, 20, 30].map((time) => pauseAt(time, 'entries-deleted'));
    expect(planFastForward(0, STOP, deletions, 12_000)).toBeNull();
  });

  it('loses its routine pauses, but keeps a deletion and the last commit', () => {
    const pauses = [pauseAt(100, 'entries-deleted'), pauseAt(200, 'committed')];
    expect(pausesKept(pauses)).toEqual({ 100: 3000, 200: 3000 });
  });

  it('keeps the event that the stop is about', () => {
    expect(pausesKept([], { ...STOP, about: { event: 20 } })).toEqual({ 20: 3000 });
  });

  it('pauses briefly for a new leader and a crash, but not for a random fault', () => {
    const pauses = [
      pauseAt(100, 'became-leader'),
      pauseAt(200, 'killed', { kind: 'command', by: 'user' }),
      pauseAt(300, 'killed', { kind: 'command', by: 'weather' }),
    ];
    expect(pausesKept(pauses)).toEqual({ 100: 700, 200: 700 });
  });
});

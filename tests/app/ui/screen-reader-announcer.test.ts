import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  createAnnouncer,
  type ScreenReaderAnnouncer,
} from '../../../src/app/ui/screen-reader-announcer.js';

describe('The screen reader announcer', () => {
  let spoken: string[];
  let announcer: ScreenReaderAnnouncer;
  beforeEach(() => {
    vi.useFakeTimers();
    spoken = [];
    announcer = createAnnouncer();
    announcer.setOutput((text) => spoken.push(text));
  });
  afterEach(() => vi.useRealTimers());

  it('joins the texts of one action into one announcement', () => {
    announcer.announceNow('S1, Follower, term 1');
    announcer.announceNow('You crashed S1.');
    vi.advanceTimersByTime(200);
    expect(spoken).toEqual(['S1, Follower, term 1. You crashed S1.']);
  });

  it('announces only the latest text on a topic', () => {
    announcer.announceNow('420 ms: S1 stores x=5.', 'moment');
    announcer.announceNow('439 ms: S2 stores x=5.', 'moment');
    vi.advanceTimersByTime(200);
    expect(spoken).toEqual(['439 ms: S2 stores x=5.']);
  });

  it('holds queued texts until the previous announcement has been spoken', () => {
    announcer.enqueue('leader', 'S1 leads term 1 with 2 of 3 votes.');
    vi.advanceTimersByTime(200);
    announcer.enqueue('commit', 'S1 commits index 1.');
    announcer.enqueue('crash', 'S2 crashed.');
    vi.advanceTimersByTime(1000);
    expect(spoken).toHaveLength(1);
    vi.advanceTimersByTime(5000);
    expect(spoken.slice(1)).toEqual(['S1 commits index 1. S2 crashed.']);
  });

  it('announces the user’s action before the queued texts', () => {
    announcer.enqueue('leader', 'S1 leads term 1 with 2 of 3 votes.');
    vi.advanceTimersByTime(200);
    announcer.enqueue('commit', 'S1 commits index 1.');
    announcer.announceNow('You crashed S2.');
    vi.advanceTimersByTime(200);
    expect(spoken.at(-1)).toBe('You crashed S2.');
    vi.advanceTimersByTime(5000);
    expect(spoken.at(-1)).toBe('S1 commits index 1.');
  });

  it('keeps the user’s action when the queue is cleared', () => {
    announcer.enqueue('commit', 'S1 commits index 1.');
    announcer.announceNow('0 ms: Three nodes, no leader yet.');
    announcer.clearQueue();
    vi.advanceTimersByTime(10_000);
    expect(spoken).toEqual(['0 ms: Three nodes, no leader yet.']);
  });
});

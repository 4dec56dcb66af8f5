import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createAnnouncer, type Announcer } from '../../../src/app/ui/announcer.js';

describe('The screen reader announcer', () => {
  let heard: string[];
  let announcer: Announcer;
  beforeEach(() => {
    vi.useFakeTimers();
    heard = [];
    announcer = createAnnouncer();
    announcer.speakThrough((text) => heard.push(text));
  });
  afterEach(() => vi.useRealTimers());

  it('joins the texts of one action into one announcement', () => {
    announcer.say('S1, Follower, term 1');
    announcer.say('You crashed S1.');
    vi.advanceTimersByTime(200);
    expect(heard).toEqual(['S1, Follower, term 1. You crashed S1.']);
  });

  it('announces only the latest text on a topic', () => {
    announcer.say('420 ms: S1 stores x=5.', 'moment');
    announcer.say('439 ms: S2 stores x=5.', 'moment');
    vi.advanceTimersByTime(200);
    expect(heard).toEqual(['439 ms: S2 stores x=5.']);
  });

  it('holds queued texts until the previous announcement has been spoken', () => {
    announcer.tell('leader', 'S1 leads term 1 with 2 of 3 votes.');
    vi.advanceTimersByTime(200);
    announcer.tell('commit', 'S1 commits index 1.');
    announcer.tell('crash', 'S2 crashed.');
    vi.advanceTimersByTime(1000);
    expect(heard).toHaveLength(1);
    vi.advanceTimersByTime(5000);
    expect(heard.slice(1)).toEqual(['S1 commits index 1. S2 crashed.']);
  });

  it('announces the user’s action before the queued texts', () => {
    announcer.tell('leader', 'S1 leads term 1 with 2 of 3 votes.');
    vi.advanceTimersByTime(200);
    announcer.tell('commit', 'S1 commits index 1.');
    announcer.say('You crashed S2.');
    vi.advanceTimersByTime(200);
    expect(heard.at(-1)).toBe('You crashed S2.');
    vi.advanceTimersByTime(5000);
    expect(heard.at(-1)).toBe('S1 commits index 1.');
  });

  it('keeps the user’s action when the queue is cleared', () => {
    announcer.tell('commit', 'S1 commits index 1.');
    announcer.say('0 ms: Three nodes, no leader yet.');
    announcer.forget();
    vi.advanceTimersByTime(10_000);
    expect(heard).toEqual(['0 ms: Three nodes, no leader yet.']);
  });

  it('keeps only the newest four texts in the queue', () => {
    announcer.say('Playing.');
    vi.advanceTimersByTime(200);
    for (let i = 1; i <= 9; i++) announcer.tell(`${i}`, `S${i} crashed.`);
    vi.advanceTimersByTime(10_000);
    expect(heard.slice(1)).toEqual(['S6 crashed. S7 crashed. S8 crashed. S9 crashed.']);
  });
});

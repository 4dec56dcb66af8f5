/* Elections that can be worked out on paper. Each message takes 10 ms, unless its link has another delay. */
import { describe, expect, it } from 'vitest';
import { describeOtherDecisions } from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import {
  senderOfDroppableMessages,
  timerResetToWarnOf,
} from '../../../src/app/store/playback/drop-offer.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatPhrase, phrase, type Phrase } from '../../../src/i18n/phrases.js';
import { findTimerResult } from '../../../src/teaching/episodes/timer-result.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { OUTLINE_LIMITS, STORY_LIMITS } from '../../../src/teaching/story/merge-events.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, setTimer, timeOut, write, type Move } from '../../support/short-runs.js';

const timers = (...times: number[]): Move[] => times.map((ms, i) => setTimer(`S${i + 1}`, ms));
const delay = (from: string, to: string, ms: number): Move => ({ do: 'set-latency', from, to, ms });

function pageAfter(moves: readonly Move[], nodes = 3): Raftarium {
  const page = createRaftarium(
    { seed: 1, nodes, settings: { latency: [10, 10] } },
    returningVisitorPreferences,
  );
  for (const move of moves) {
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  }
  return page;
}

function textOf(page: Raftarium): string {
  const { title, why } = currentHeadline(page.store.getState(), en);
  return `${title} ${why}`;
}

function textWhilePlaying(moves: readonly Move[]): string {
  const page = pageAfter(moves);
  page.play();
  return textOf(page);
}

const sentence = (one: Phrase): string => formatPhrase(en.facts, one);

describe.each([
  {
    // S1's requests arrive at 170 ms, before any other timeout, and the votes are back at 180 ms.
    name: 'A clear win',
    moves: timers(160, 185, 270),
    outcome: { kind: 'won-election', candidate: 'S1', at: 180 },
    reason: phrase('won-unopposed', { node: 'S1', at: 160, wonAt: 180 }),
  },
  {
    // All three have voted for themselves when the first request arrives at 170 ms.
    name: 'A split vote',
    moves: timers(160, 165, 168),
    outcome: { kind: 'split-election', at: 170 },
    reason: phrase('timed-out-close', { first: 'S1', second: 'S3', gap: 8 }),
  },
  {
    // S1's requests arrive at 220 ms. S2's reaches S3 at 195 ms, and the vote is back at 205 ms.
    name: 'A first candidate with slow links',
    moves: [...timers(160, 185, 270), delay('S1', 'S2', 60), delay('S1', 'S3', 60)],
    outcome: { kind: 'won-election', candidate: 'S2', at: 205 },
    reason: phrase('first-but-slower', {
      first: 'S1',
      second: 'S2',
      gap: 25,
      voters: ['S3'],
      count: 1,
    }),
  },
])('$name', ({ moves, outcome, reason }) => {
  it('ends at the expected millisecond', () => {
    expect(
      pageAfter([...moves, 250])
        .playhead()
        .moment.record.outcomes.at(1),
    ).toMatchObject(outcome);
  });

  it('is explained during playback, but not before it has ended', () => {
    expect(textWhilePlaying([...moves, outcome.at - 1])).not.toContain(sentence(reason));
    expect(textWhilePlaying([...moves, 250])).toContain(sentence(reason));
  });

  it('is explained by the step that decides it', () => {
    const page = pageAfter(moves);
    for (let i = 0; i < 9 && !/ leads |^Split vote/.test(textOf(page)); i++) page.stepOver(1);
    expect(textOf(page)).toContain(sentence(reason));
  });

  it('is no longer explained after the next action', () => {
    expect(textWhilePlaying([...moves, 250, crash('S3')])).not.toContain(sentence(reason));
  });
});

describe('A timer that is set under a working leader', () => {
  const moves = [timeOut('S1'), 50, setTimer('S2', 100)];
  const values = { leader: 'S1', nodes: ['S2'], count: 1 };

  it('is said to be reset by the next heartbeat', () => {
    const reset = sentence(phrase('reset-prevents-election', values));
    expect(textWhilePlaying([...moves, 79])).not.toContain(reset);
    expect(textWhilePlaying([...moves, 80])).toContain(reset);
  });

  it('is said to be reset by a message with an entry', () => {
    const page = pageAfter([...moves, write(1)]);
    page.stepOver(1);
    expect([textOf(page), ...describeOtherDecisions(page.store.getState(), en)].join()).toContain(
      sentence(phrase('message-resets-timer', { leader: 'S1', node: 'S2' })),
    );
  });
});

it('blames the rival’s links only if they are slower to every voter', () => {
  // S2 wins with S3 and S4. S1's link to S4 is as fast as S2's at best, but the request comes late.
  const uneven: Move = { do: 'link', from: 'S1', to: 'S4', latency: [10, 500], loss: null };
  const slow = [delay('S1', 'S2', 60), delay('S1', 'S3', 60)];
  const page = pageAfter([...timers(160, 185, 400, 400, 400), ...slow, uneven, 210], 5);
  expect(findTimerResult(page.playhead().moment)).toMatchObject({
    voters: ['S3', 'S4'],
    hasRivalSlowerLinks: false,
  });
});

it('gives the typed time when a set timer runs out', () => {
  const page = pageAfter([16, setTimer('S1', 20)]);
  page.stepOver(1);
  expect(textOf(page)).toContain(sentence(phrase('set-time-ran-out', { node: 'S1', ms: 20 })));
  expect(textOf(page)).not.toContain('36');
});

describe('Timers that are set while heartbeats are in flight', () => {
  const elect = [timeOut('S1'), 22];
  const set = [setTimer('S2', 100), setTimer('S3', 105)];
  const values = { leader: 'S1', nodes: ['S2', 'S3'] };
  const erased = sentence(phrase('reset-came-first', { ...values, count: 2 }));

  it.each<[string, readonly Move[]]>([
    ['under a running leader', set],
    ['after a crash', [crash('S1'), ...set]],
    ['before a crash', [...set, crash('S1')]],
  ])('get a warning and an offer %s', (_, moves) => {
    const state = pageAfter([...elect, ...moves]).store.getState();
    expect(timerResetToWarnOf(state, false)).toMatchObject(values);
    expect(senderOfDroppableMessages(state, false)).toBe('S1');
  });

  it.each<[string, readonly Move[]]>([
    ['the timer runs out first', [setTimer('S2', 3)]],
    ['the leader is cut off', [{ do: 'isolate', node: 'S1' }, ...set]],
  ])('get no warning if %s', (_, moves) => {
    expect(timerResetToWarnOf(pageAfter([...elect, ...moves]).store.getState(), false)).toBeNull();
  });

  it('are said not to have counted in the election, unless they were set again', () => {
    expect(textWhilePlaying([...elect, crash('S1'), ...set, 350])).toContain(erased);
    expect(textWhilePlaying([...elect, ...set, 20, crash('S1'), 330])).toContain(erased);
    const page = pageAfter([...elect, crash('S1'), setTimer('S2', 100), 20, setTimer('S2', 9), 50]);
    expect(findTimerResult(page.playhead().moment)?.kind).toBe('unopposed');
  });

  it('have their resets in Story, but not among a scenario’s stops', () => {
    const { feed } = pageAfter([...elect, ...set, 20]).playhead().moment;
    const counts = [STORY_LIMITS, OUTLINE_LIMITS].map(
      (limits) =>
        mainEventsOf(feed, undefined, limits).items.filter(
          ({ fact }) => fact.kind === 'timer-reset',
        ).length,
    );
    expect(counts).toEqual([2, 0]);
  });
});

/* Elections that can be worked out on paper. Each message takes 10 ms, unless its link has another delay. */
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatPhrase, phrase, type Phrase } from '../../../src/i18n/phrases.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, setTimer, timeOut, write, type Move } from '../../support/short-runs.js';

const timers = (...times: number[]): Move[] => times.map((ms, i) => setTimer(`S${i + 1}`, ms));
const delay = (from: string, to: string, ms: number): Move => ({ do: 'set-latency', from, to, ms });

function pageAfter(moves: readonly Move[]): Raftarium {
  const page = createRaftarium(
    { seed: 1, settings: { latency: [10, 10] } },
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
    reason: phrase('timed-out-before', { first: 'S1', second: 'S3', gap: 8 }),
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
        .moment.outcomes.list.at(1),
    ).toMatchObject(outcome);
  });

  it('is explained during playback, but not before it has ended', () => {
    expect(textWhilePlaying([...moves, outcome.at - 1])).not.toContain(sentence(reason));
    expect(textWhilePlaying([...moves, 250])).toContain(sentence(reason));
  });

  it('is explained by the step that decides it', () => {
    const page = pageAfter(moves);
    while (page.playhead().time < outcome.at) page.stepOver(1);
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
    const reset = sentence(phrase('reset-by-heartbeat', values));
    expect(textWhilePlaying([...moves, 79])).not.toContain(reset);
    expect(textWhilePlaying([...moves, 80])).toContain(reset);
  });

  it('is said to be reset by a message with an entry', () => {
    expect(textWhilePlaying([...moves, write(1), 10])).toContain(
      sentence(phrase('reset-by-message', values)),
    );
  });
});

import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import {
  openingPattern,
  outcomePattern,
  sideEffectPattern,
  situationPattern,
  spanPattern,
} from '../../support/words.js';

/** Plays moves after S1 is elected. Each message takes 10 ms, and no election starts by itself. */
function pageAfter(moves: readonly Move[], nodes: number): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium({ seed: 1, nodes, settings }, returningVisitorPreferences);
  for (const move of [timeOut('S1'), 50, ...moves]) {
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  }
  return page;
}

function headlineOf(page: Raftarium): Record<'title' | 'why' | 'text', string> {
  const { title, why = '' } = currentHeadline(page.store.getState(), en);
  return { title, why, text: `${title} ${why}` };
}

function playing(moves: readonly Move[], nodes = 3) {
  const page = pageAfter(moves, nodes);
  page.play();
  return headlineOf(page);
}

/** Returns the headlines of the next steps as one text. */
function stepping(moves: readonly Move[], steps: number, nodes = 3): string {
  const page = pageAfter(moves, nodes);
  return Array.from({ length: steps }, () => {
    page.stepOver(1);
    return headlineOf(page).text;
  }).join('\n');
}

const WRONG_DIRECTION = /cannot reach|cut off/;

describe('The headline about a leader that can send but not receive', () => {
  const cuts = [cutOneWay('S2', 'S1'), cutOneWay('S3', 'S1')];

  it.each<[string, Move[]]>([
    ['the cuts', [200]],
    ['a write', [write(1), 30]],
  ])('names the lost replies and the heartbeats when playing after %s', (_, moves) => {
    const { text } = playing([...cuts, ...moves]);
    expect(text).toMatch(situationPattern('hears-too-few', { leader: 'S1' }));
    expect(text).toMatch(situationPattern('heartbeats-prevent-election'));
    expect(text).not.toMatch(WRONG_DIRECTION);
  });

  it('names the lost replies and the heartbeats when stepping', () => {
    const text = stepping([...cuts, write(1)], 2);
    expect(text).toMatch(spanPattern('hears-minority', { node: 'S1', unheard: 'S2 and S3' }));
    expect(text).toMatch(situationPattern('heartbeats-prevent-election'));
    expect(text).not.toMatch(WRONG_DIRECTION);
  });
});

describe('The headline about a candidate that can send but not receive', () => {
  const moves = [cutOneWay('S1', 'S3'), cutOneWay('S2', 'S3'), timeOut('S3')];

  it.each([5, 50])('names the lost replies after playing for %i ms', (ms) => {
    const { text } = playing([...moves, ms]);
    expect(text).toContain('too few replies get back');
    expect(text).not.toMatch(WRONG_DIRECTION);
  });

  it('names the lost replies when stepping', () => {
    const text = stepping(moves, 2);
    expect(text).toMatch(spanPattern('hears-minority', { node: 'S3', unheard: 'S1 and S2' }));
    expect(text).not.toMatch(WRONG_DIRECTION);
  });
});

describe('The headline about a candidate that is cut off', () => {
  const moves = [isolate('S2'), timeOut('S2'), 30];
  const regained = outcomePattern('regained-contact', { candidate: 'S2', count: 1 });

  it('does not call its failure final', () => {
    const { text } = playing(moves);
    expect(text).toMatch(sideEffectPattern('campaigns-in-vain', { node: 'S2' }));
    expect(text).not.toContain('fail');
  });

  it('says what changed when it wins the same term', () => {
    expect(playing([...moves, heal, 150]).why).toMatch(regained);
    expect(stepping([...moves, heal], 7)).toMatch(regained);
  });

  it('puts its election in the title, above an older commit', () => {
    const { title, why } = playing([isolate('S2'), write(5), 9100]);
    expect(title).toMatch(sideEffectPattern('campaigns-in-vain', { node: 'S2' }));
    expect(why).toMatch(outcomePattern('write-committed', { leader: 'S1' }));
  });
});

it('The headline about a split vote gives its count', () => {
  const slow: Move = { do: 'link', from: 'S2', to: 'S5', latency: [30, 30], loss: 0 };
  const moves = [crash('S1'), slow, timeOut('S2'), timeOut('S3')];
  expect(playing([...moves, 50], 5).why).toContain('S2 and S3 got two votes each');
  expect(stepping(moves, 7, 5)).toContain('S2 and S3 got two votes each');
});

it('The headline keeps its question while the election deposes the leader', () => {
  const { title, why } = playing([timeOut('S2'), 15]);
  expect(title).toMatch(openingPattern('who-leads'));
  expect(why).toMatch(sideEffectPattern('gave-way', { node: 'S1' }));
});

describe('The headline about a leader that was replaced while cut off', () => {
  const moves = [isolate('S1'), timeOut('S2'), 50];

  it('says that there are two leaders', () => {
    expect(playing(moves).text).toContain(en.headline.rivals('S2', 2));
  });

  it('says in the title that it has stepped down', () => {
    expect(playing([...moves, heal, 150]).title).toMatch(
      sideEffectPattern('gave-way', { node: 'S1' }),
    );
  });
});

it.each<[string, Move[]]>([
  ['the first win', [100]],
  ['a takeover', [crash('S1'), timeOut('S2'), 150]],
  ['a takeover with a committed write', [write(1), 200, crash('S1'), timeOut('S2'), 150]],
])('The headline explains heartbeats after %s', (_, moves) => {
  expect(playing(moves, 5).why).toMatch(situationPattern('heartbeats'));
});

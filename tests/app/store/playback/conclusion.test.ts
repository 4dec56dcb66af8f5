import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { visibleVerdicts } from '../../../../src/app/store/playback/visible-verdicts.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { en } from '../../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import {
  crash,
  isolate,
  heal,
  restart,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';
import { outcomePattern, sideEffectPattern } from '../../../support/words.js';

const FRAME_MS = 100;

function pageAfter(...moves: Move[]): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium({ seed: 1, nodes: 5, settings }, returningVisitorPreferences);
  page.waitForHeadlines((state) => currentHeadline(state, en));
  for (const move of [timeOut('S1'), 50, ...moves]) {
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  }
  return page;
}

function textOn({ store }: Raftarium): string {
  const { title, why = '' } = currentHeadline(store.getState(), en);
  return `${title} ${why}`;
}

let clock = 0;

/** Plays until a condition holds, and returns the real time that this took. */
function playUntil(page: Raftarium, isDone: () => boolean): number {
  const start = clock;
  page.play();
  while (!isDone()) {
    if (clock - start > 60_000) throw new Error(`Still showing: ${textOn(page)}`);
    page.tick(FRAME_MS, (clock += FRAME_MS));
  }
  return clock - start;
}

/** S1 and S4 refuse S2, S3 votes for it, and S5 is down. */
function pageBeforeLoss(...moves: Move[]): Raftarium {
  const behind = [crash('S2'), crash('S3'), write(1), 30, crash('S5')];
  return pageAfter(...behind, restart('S2'), restart('S3'), ...moves, timeOut('S2'));
}

describe('The conclusion about a stale candidate', () => {
  const REFUSED = outcomePattern('lost-log-behind', { candidate: 'S2', voters: 'S1 and S4' });

  function pageAtLoss(...moves: Move[]): Raftarium {
    const page = pageBeforeLoss(...moves);
    playUntil(page, () => REFUSED.test(textOn(page)));
    return page;
  }

  it('makes the next election wait, so that it can be read', () => {
    const page = pageAtLoss({ do: 'set-timer', node: 'S4', ms: 30 });
    expect(playUntil(page, () => !REFUSED.test(textOn(page)))).toBeGreaterThan(3000);
  });

  it('leaves no marks on the logs amid random faults', () => {
    const page = pageBeforeLoss({ do: 'weather', strength: 0.001 });
    playUntil(page, () => page.playhead().time > 300);
    expect(visibleVerdicts(page.store.getState())).toEqual([]);
  });

  it('keeps the refusals marked on the logs', () => {
    const page = pageAtLoss();
    playUntil(page, () => page.playhead().time > 300);
    expect(textOn(page)).toMatch(REFUSED);
    expect(visibleVerdicts(page.store.getState()).map(({ node }) => node)).toEqual(['S1', 'S4']);
  });
});

describe('With two leaders', () => {
  const TWO_LEADERS = [isolate('S1', 'S2'), timeOut('S3'), 50];

  it('only the step that brings the second leader says which of them can commit', () => {
    const page = pageAfter(isolate('S1', 'S2'), timeOut('S3'));
    const texts = Array.from({ length: 15 }, () => {
      page.stepOver(1);
      // At rest, the headline describes the whole cluster instead of an event.
      return page.store.getState().span === null ? '' : textOn(page);
    });
    const rivals = outcomePattern('only-one-commits', { deposed: 'S1', count: 1, leader: 'S3' });
    expect(texts.filter((text) => rivals.test(text))).toHaveLength(1);
  });

  it('a write to the old leader is called lost, also after the new leader’s first commit', () => {
    const page = pageAfter(
      ...TWO_LEADERS,
      write(1, 'S3'),
      50,
      write(2, 'S1'),
      50,
      write(3, 'S3'),
      25,
    );
    page.play();
    expect(textOn(page)).toMatch(sideEffectPattern('older-write-lost', { command: 'x = 2' }));
  });
});

describe('The conclusion about two servers that delete entries', () => {
  const DELETED = outcomePattern('deleted-to-catch-up', { servers: 'S1 and S2', command: 'x = 1' });

  it('names both, and stays during a pause until the next step', () => {
    const diverged = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50, write(2, 'S3'), 30];
    const page = pageAfter(...diverged, heal);
    playUntil(
      page,
      () => DELETED.test(textOn(page)) && !page.store.getState().isAnimatingHighlight,
    );
    const conclusion = textOn(page);
    expect(conclusion).toMatch(
      outcomePattern('have-stored-missing', { caughtUp: 'S1 and S2', count: 2 }),
    );
    page.togglePlayback();
    expect(page.store.getState().playing).toBe(false);
    expect(textOn(page)).toBe(conclusion);
    page.stepOver(-1);
    expect(textOn(page)).not.toMatch(DELETED);
  });
});

import { describe, expect, it } from 'vitest';
import { voteRowsOf } from '../../../src/app/diagrams/log/vote-rows.js';
import { withoutEarlierRoutine } from '../../../src/app/diagrams/space-time/earlier-messages.js';
import { spaceTimeViewOf } from '../../../src/app/diagrams/space-time/space-time-view.js';
import {
  playheadPosition,
  timelineFoldingOf,
  zoomTimeWindow,
} from '../../../src/app/diagrams/timeline/time-window.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { crash, isolate, restart, timeOut, write } from '../../support/short-runs.js';
import { giveTalk, partitionTalk, README_TALK } from '../../support/talks.js';
import {
  hasTooManyMessages,
  placeSpaceTimeElements,
  withoutConnectionErrors,
} from '../../../src/app/diagrams/space-time/element-placement.js';
import { windowWithOverdraw } from '../../../src/app/diagrams/space-time/visible-window.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { enSpaceTime } from '../../../src/i18n/en/space-time.js';
import { en } from '../../../src/i18n/en/words.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const foldingOf = (page: Raftarium) => timelineFoldingOf(page.store.getState());
const PROJECTOR = { width: 1117, em: 22 };
const viewOf = (page: Raftarium) =>
  spaceTimeViewOf(page.store.getState(), PROJECTOR, playheadPosition(page));

describe('The timeline', () => {
  it('never moves what it has drawn', { tags: 'slow' }, () => {
    const { origin, actions } = partitionTalk('S4', 'S5');
    const page = giveTalk({ origin, actions: [] }, 500);
    const drawn = actions.flatMap((action) => {
      page.dispatch(action);
      return Array.from({ length: 30 }, () => {
        page.seekBy(47);
        return [playheadPosition(page), foldingOf(page)(playheadPosition(page))] as const;
      });
    });
    for (const [position, offset] of drawn)
      expect(foldingOf(page)(position)).toBeCloseTo(offset, 3);
    expect(drawn.at(-1)![1]).toBeLessThan(0.6 * playheadPosition(page));
  });

  it('gives a day of waiting less room than a heartbeat interval', () => {
    const folding = foldingOf(giveTalk({ ...README_TALK, actions: [] }, 600));
    expect(folding(86_400_000) - folding(600)).toBeLessThan(60);
  });

  it('keeps the point under the pointer in place during a zoom', () => {
    const page = giveTalk(README_TALK, 2000);
    const fractions = [0.8, 0.5].map((factor) => {
      zoomTimeWindow(page, factor, foldingOf(page)(4000));
      const [from, to] = page.store.getState().timeWindow!.map(foldingOf(page));
      return (foldingOf(page)(4000) - from!) / (to! - from!);
    });
    expect(fractions[1]).toBeCloseTo(fractions[0]!, 5);
  });
});

describe('Space-time after a crash, a write and a restart', () => {
  it('holds the whole story, and no earlier heartbeat that brought no news', () => {
    const page = giveTalk(README_TALK, 2000);
    const { shown, bands } = viewOf(page);
    expect([shown[0], bands.length]).toEqual([0, 4]);
    const data = collectSpaceTimeData(page.run(), page.branch(), 0, 8000, bands);
    expect(data.events.map(({ kind }) => kind).join(' ')).toBe(
      'election leader request commit crash election leader request commit restart store',
    );
    const { flights } = withoutEarlierRoutine(data, 8000, []);
    expect(flights.filter(({ sentAt }) => sentAt > 6000 && sentAt < 7800)).toMatchObject([
      { to: 'S3' },
      { from: 'S3' },
    ]);
    expect(flights.at(-1)!.sentAt).toBeGreaterThanOrEqual(7900);
  });

  it('stands still while the present goes on at full scale', () => {
    const page = giveTalk(
      { ...README_TALK, actions: [...README_TALK.actions, write(3), write(4)] },
      1000,
    );
    const { shown } = viewOf(page);
    expect(shown[0]).toBeGreaterThan(0);
    for (let i = 0; i < 9; i++) {
      page.seekBy(37);
      const [view, now] = [viewOf(page), playheadPosition(page)];
      expect(view.shown[0]).toBeCloseTo(shown[0], 5);
      expect(view.folding(now) - view.folding(now - 20)).toBeCloseTo(20, 5);
    }
  });

  it('folds nothing if skipping is switched off', () => {
    const page = giveTalk(README_TALK, 1000);
    page.updatePreferences({ skipQuiet: false });
    expect([viewOf(page).folding(4000), foldingOf(page)(4000)]).toEqual([4000, 4000]);
  });
});

function lostElection(): Raftarium {
  const { origin } = partitionTalk();
  const page = giveTalk({ origin, actions: [crash('S2'), write(2)] }, 300);
  page.dispatch(crash('S1'));
  page.dispatch(restart('S2'));
  page.dispatch(timeOut('S2'));
  page.seekBy(70);
  return page;
}

describe('Space-time during an election that a stale candidate loses', () => {
  it('gives the election most of the width', () => {
    const page = lostElection();
    const { shown, folding } = viewOf(page);
    const start = folding(playheadPosition(page) - 70);
    expect(start).toBeGreaterThan(shown[0]);
    expect((shown[1] - start) / (shown[1] - shown[0])).toBeGreaterThan(0.6);
  });

  it('labels the refusals, although they are unrelated to the current step', () => {
    const page = lostElection();
    const now = Math.floor(playheadPosition(page));
    const { events } = placeSpaceTimeElements(
      collectSpaceTimeData(page.run(), page.branch(), now - 100, now),
      layOutSpaceTime(['S1', 'S2', 'S3', 'S4', 'S5'], { width: 1280, height: 420 }, 22),
      (position) => 8 * (position - now + 110),
      { ...en, spaceTime: enSpaceTime },
      0,
      1100,
      { partOf: () => 'unrelated', causeLabel: '' },
    );
    const refusals = events.filter(({ event }) => event.kind === 'refusal');
    expect(refusals.map(({ label }) => label?.text)).toEqual(
      Array.from({ length: 3 }, () => 'refuses: S2’s log is behind'),
    );
  });
});

it('Votes has rows for the first two failed elections and for the newest, and one for all others', () => {
  const { votes } = giveTalk({ ...README_TALK, actions: [isolate('S1')] }, 2000).branch().tip;
  const last = votes.length;
  expect(voteRowsOf(votes, true, () => false)).toMatchObject([
    { term: 1 },
    { term: 2 },
    { term: 3 },
    { from: 4, to: last - 1 },
    { term: last },
  ]);
  expect(voteRowsOf(votes, false, () => false)).toHaveLength(last);
  expect(voteRowsOf(votes, true, (term) => term === 5)).toContainEqual(votes.at(5));
});

it.each([560, 900, 1300, 1700])(
  'Space-time opens with few enough messages of nine servers at %i ms',
  { tags: 'slow' },
  (time) => {
    const page = scenarioAt('nine-nodes', time);
    const { shown, folding } = spaceTimeViewOf(
      page.store.getState(),
      { width: 1200, em: 14 },
      time,
    );
    const all = collectSpaceTimeData(
      page.run(),
      page.branch(),
      ...windowWithOverdraw(shown, folding),
    );
    expect(
      hasTooManyMessages(withoutEarlierRoutine(withoutConnectionErrors(all), time, [[0, time]])),
    ).toBe(false);
  },
);

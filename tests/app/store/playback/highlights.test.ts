import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { openLessonByName } from '../../../../src/app/features/course/lesson/resume-lesson.js';
import { toggleNodeView } from '../../../../src/app/features/panels/server-knowledge/toggle-node-view.js';
import {
  visibleHighlight,
  visibleStruckOutEntries,
} from '../../../../src/app/store/playback/visible-highlight.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { scenarioAt } from '../../../support/opened-scenario.js';

const FRAME_MS = 20;
/** The time of the frames in ms, which must never go back. */
let clock = 0;

/** Plays until a condition holds, and returns the real time in ms that this took. */
function playUntil(raftarium: Raftarium, isDone: () => boolean): number {
  const start = clock;
  raftarium.play();
  while (!isDone()) {
    if (clock - start > 200_000) throw new Error('the condition never holds');
    raftarium.tick(FRAME_MS, (clock += FRAME_MS));
  }
  return clock - start;
}

const isAnimatingHighlight = (raftarium: Raftarium) =>
  raftarium.playhead().highlightProgress !== undefined;

/** The real time in ms for which the clock stands still in a stretch of the run. */
function waitingMs(raftarium: Raftarium, until: number): number {
  let frames = 0;
  playUntil(raftarium, () => {
    if (isAnimatingHighlight(raftarium)) frames++;
    return raftarium.playhead().time >= until;
  });
  return frames * FRAME_MS;
}

function freePlayAt(time: number): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  raftarium.seekBy(time);
  return raftarium;
}

const annotationsOf = ({ store }: Raftarium) => {
  const { highlight, struckOutEntries } = store.getState();
  return {
    struckOutEntries,
    events: highlight?.events.map(({ fact, annotations }) => ({ fact, annotations })),
  };
};

describe('Playback', () => {
  it.each([
    [1 / 200, 2000],
    [1 / 50, 2000],
    [1 / 20, 800],
    [1 / 10, 0],
  ])('pauses for a commit at speed %d for %i ms', (speed, ms) => {
    const raftarium = scenarioAt('replication', 330);
    raftarium.setSpeed(speed);
    expect(Math.abs(waitingMs(raftarium, 333) - ms)).toBeLessThanOrEqual(FRAME_MS);
  });

  it.each([3, 5, 9])(
    'pauses for the request, one copy and the commit of a write on %i servers',
    (size) => {
      const raftarium = createRaftarium(
        { ...DEFAULT_RUN_ORIGIN, nodes: size },
        returningVisitorPreferences,
      );
      raftarium.seekBy(1100);
      raftarium.play();
      raftarium.sendClientRequest('SET x = 5');
      const start = clock;
      const waits = new Map<number, string | undefined>();
      playUntil(raftarium, () => {
        const { latest } = raftarium.store.getState().highlight ?? {};
        if (isAnimatingHighlight(raftarium))
          waits.set(raftarium.playhead().moment.world.events, latest?.fact.kind);
        return latest?.fact.kind === 'committed';
      });
      expect([...waits.values()]).toEqual(['entry-stored', 'append-accepted', 'committed']);
      expect(clock - start).toBeLessThan(6000);
    },
  );

  it('pauses 1.6 s for the user’s own request', () => {
    const raftarium = freePlayAt(1100);
    raftarium.play();
    raftarium.sendClientRequest('SET x = 5');
    expect(Math.abs(waitingMs(raftarium, 1101) - 1600)).toBeLessThanOrEqual(FRAME_MS);
  });

  it('pauses long enough to read a new verdict, even if its animation is short', () => {
    expect(waitingMs(scenarioAt('catch-up', 1156), 1158)).toBeGreaterThan(1200);
  });

  it('does not pause for heartbeats', () => {
    expect(waitingMs(freePlayAt(1100), 2000)).toBe(0);
  });

  it('does not pause for automatic requests', () => {
    const raftarium = freePlayAt(1100);
    raftarium.dispatch({ do: 'stream', to: 'leader', every: 50 });
    expect(waitingMs(raftarium, 1500)).toBe(0);
    expect(raftarium.playhead().moment.world.servers[0]?.node.commitIndex).toBeGreaterThan(5);
  });

  it('pauses only for the first election of an isolated server', { tags: 'slow' }, () => {
    const raftarium = freePlayAt(1100);
    raftarium.dispatch({ do: 'partition', groups: [['S1'], ['S2', 'S3']] });
    expect(waitingMs(raftarium, 1500)).toBeGreaterThan(0);
    expect(waitingMs(raftarium, 2500)).toBe(0);
  });

  it.each([0, 300, 1000])('commits five requests, %i ms apart, within 15 seconds', (gapMs) => {
    const raftarium = freePlayAt(1100);
    const start = clock;
    for (let i = 0; i < 5; i++) {
      playUntil(raftarium, () => clock >= start + i * gapMs);
      raftarium.sendClientRequest(`SET z = ${i}`);
    }
    const isDone = () =>
      raftarium.playhead().moment.world.servers.some(({ node }) => node.commitIndex === 7);
    playUntil(raftarium, isDone);
    expect(clock - start).toBeLessThan(15_000);
  });
});

function inCommitHighlight(): Raftarium {
  const raftarium = scenarioAt('replication', 330);
  playUntil(raftarium, () => (raftarium.playhead().highlightProgress ?? 0) > 0.3);
  return raftarium;
}

describe('A running highlight animation', () => {
  it('is finished when the run is paused', () => {
    const raftarium = inCommitHighlight();
    const { moment, time } = raftarium.playhead();
    raftarium.pause();
    raftarium.tick(500, (clock += 500));
    expect(raftarium.playhead()).toEqual({ moment, time });
  });

  it.each([
    ['a step', (raftarium: Raftarium) => raftarium.stepOver(1)],
    ['a step back', (raftarium: Raftarium) => raftarium.stepOver(-1)],
    ['seeking', (raftarium: Raftarium) => raftarium.advanceTowards(332)],
  ])('ends at once with %s', (_, act) => {
    const raftarium = inCommitHighlight();
    act(raftarium);
    expect(isAnimatingHighlight(raftarium)).toBe(false);
  });

  it('is replaced by the animation of the user’s action', () => {
    const raftarium = inCommitHighlight();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(raftarium.playhead().highlightProgress).toBe(0);
    expect(raftarium.store.getState().highlight?.latest.fact.kind).toBe('killed');
  });

  it('finishes before its stop is reached', () => {
    const raftarium = scenarioAt('replication', 327);
    raftarium.playToNextStop();
    while (raftarium.store.getState().playing) {
      expect(raftarium.store.getState().isAtStop && isAnimatingHighlight(raftarium)).toBe(false);
      raftarium.tick(FRAME_MS, (clock += FRAME_MS));
    }
    expect(raftarium.playhead()).toEqual({ moment: raftarium.playhead().moment, time: 332 });
  });
});

it.each(['figure-8', 'figure-7', 'storm'] as const)(
  'The annotations of %s are the same after playing as after seeking',
  { tags: 'slow' },
  (name) => {
    const [played, sought] = [scenarioAt(name), scenarioAt(name)];
    let highlights = 0;
    for (const time of range(played.playhead().time + 7, 1200, 7)) {
      playUntil(played, () => played.playhead().time >= time);
      played.pause();
      const { moment, time: reached } = played.playhead();
      if (played.runSource().nextAt(0, moment) <= reached) continue;
      sought.seekStart();
      sought.seekBy(reached);
      if (isAnimatingHighlight(played) && sought.store.getState().isAtStop) continue;
      expect(annotationsOf(played)).toEqual(annotationsOf(sought));
      if (annotationsOf(played).events !== undefined) highlights++;
    }
    expect(highlights).toBeGreaterThanOrEqual(21);
  },
);

const isDrawnAt = (time: number) => {
  const raftarium = scenarioAt('figure-8', time);
  raftarium.setSpeed(1);
  const paused = visibleHighlight(raftarium.store.getState()) !== null;
  raftarium.play();
  return [paused, visibleHighlight(raftarium.store.getState()) !== null];
};

it('At high speed, only winning tallies and struck-out entries are drawn until the run is paused', () => {
  expect([isDrawnAt(624), isDrawnAt(641), isDrawnAt(685)]).toEqual([
    [true, false],
    [true, true],
    [true, true],
  ]);
});

it('A deleted entry is drawn only while its deletion is highlighted', () => {
  const [during, later] = [157, 300].map((time) =>
    scenarioAt('conflicting-tail', time).store.getState(),
  );
  expect(visibleStruckOutEntries(during!)).toHaveLength(1);
  expect(visibleStruckOutEntries(later!)).toEqual([]);
});

it('A deleted entry stays longer during fast playback', () => {
  const page = scenarioAt('conflicting-tail', 300);
  page.setSpeed(1);
  page.play();
  page.tick(1, 1000);
  expect(visibleStruckOutEntries(page.store.getState())).toHaveLength(1);
});

it.each([
  [160, { servers: ['S1'] }, 0],
  [160, { event: 157 }, 1],
  [600, { event: 157 }, 1],
])('At %i ms, a text about %j shows %i deletions', (time, about, count) => {
  const page = scenarioAt('conflicting-tail', time);
  page.setTool({ name: 'by-hand', highlightTargetAt: () => about });
  page.seekBy(1);
  expect(visibleStruckOutEntries(page.store.getState())).toHaveLength(count);
});

it('One server’s view shows no entry that another has deleted', () => {
  const raftarium = scenarioAt('figure-8', 685);
  const struckNodes = () =>
    visibleStruckOutEntries(raftarium.store.getState()).map(({ node }) => node);
  expect(struckNodes()).not.toEqual([]);
  toggleNodeView(raftarium, 'S5');
  expect(struckNodes()).toEqual([]);
});

it('A lesson that has not introduced elections highlights them only while another panel tab is open', async () => {
  const raftarium = freePlayAt(0);
  await openLessonByName(raftarium, 'one-two');
  raftarium.seekEvent(1);
  const state = raftarium.store.getState();
  expect(state.highlight?.latest.fact.kind).toBe('became-leader');
  expect(visibleHighlight(state)).toBeNull();
  raftarium.selectTab('votes');
  expect(visibleHighlight(raftarium.store.getState())).toBe(state.highlight);
});

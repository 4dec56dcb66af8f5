import { describe, expect, it, vi } from 'vitest';
import { isSharedEnd } from '../../../../src/app/store/playback/shared-end.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const openPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const isPlaying = (page: Raftarium) => page.store.getState().playing;
const eventsOf = (page: Raftarium) => page.playhead().moment.world.events;

function playingPage(): Raftarium {
  const page = openPage();
  page.play();
  return page;
}

/** Draws one frame, and returns whether the clock moved in it. */
function movesInFrame(page: Raftarium): boolean {
  const { time } = page.playhead();
  page.tick(16, 0);
  return page.playhead().time > time;
}

describe('A playing run', () => {
  it('waits while a menu is open', () => {
    const page = playingPage();
    const release = page.holdClockForMenu(() => undefined);
    expect([movesInFrame(page), isPlaying(page)]).toEqual([false, true]);
    release();
    expect(movesInFrame(page)).toBe(true);
  });

  it('waits while a partition is drawn', () => {
    const page = playingPage();
    page.setTool({ name: 'partition', groups: [] });
    expect(movesInFrame(page)).toBe(false);
  });

  it.each([
    ['setup', null, false],
    ['make', null, true],
    ['setup', {}, true],
    ['logs', {}, false],
  ] as const)(
    'behind the sheet %s, with the lecturer’s window %j, moves: %s',
    (sheet, popup, moves) => {
      const page = playingPage();
      page.setPresenterWindow(popup as WindowProxy | null);
      page.toggleSheet(sheet);
      expect(movesInFrame(page)).toBe(moves);
    },
  );
});

describe('Play', () => {
  it('closes an open menu', () => {
    const page = openPage();
    const close = vi.fn<() => void>();
    page.holdClockForMenu(close);
    page.play();
    expect(close).toHaveBeenCalledOnce();
  });

  it('ends By hand', () => {
    const page = openPage();
    page.setTool({ name: 'by-hand' });
    page.play();
    expect(page.store.getState().tool).toBeNull();
  });

  it('and Pause take turns on one key', () => {
    const page = playingPage();
    page.togglePlayback();
    expect(isPlaying(page)).toBe(false);
    page.togglePlayback();
    expect(isPlaying(page)).toBe(true);
  });

  it('can continue from an earlier playhead', () => {
    const page = openPage();
    page.seekBy(100);
    const earlier = page.playhead();
    page.seekBy(200);
    page.playFrom(earlier);
    expect([page.playhead().time, isPlaying(page)]).toEqual([100, true]);
  });
});

describe('A run that was opened at its end', () => {
  it('plays from its start on request, and pauses at that end', () => {
    const page = openPage();
    page.seekBy(400);
    const end = eventsOf(page);
    page.offerToWatchFromStart();
    page.watchFromStart();
    expect([eventsOf(page), isPlaying(page)]).toEqual([0, true]);
    page.setSpeed(1);
    for (let now = 0; now < 5000 && isPlaying(page); now += 100) page.tick(100, now);
    expect([eventsOf(page), isPlaying(page)]).toEqual([end, false]);
  });

  it('has no such end on another branch', () => {
    const page = openPage();
    page.stepEvent();
    page.offerToWatchFromStart();
    page.seekStart();
    page.dispatch({ do: 'kill', node: 'S1' });
    expect(isSharedEnd(page.store.getState(), page.playhead().moment)).toBe(false);
  });
});

it('A frame of a clip shows its own time as if the run were playing', () => {
  const page = openPage();
  page.showAsPlaying({ time: 50 });
  expect([page.visiblePlayhead().time, isPlaying(page)]).toEqual([50, true]);
});

it('A step’s animation stands still while it is held', () => {
  const page = openPage();
  page.animateStepsWhile(() => true);
  page.stepOver(1);
  page.holdStepAnimation(true);
  page.advanceStepAnimation(10_000);
  expect(page.store.getState().isAnimatingStep).toBe(true);
  page.holdStepAnimation(false);
  page.advanceStepAnimation(10_000);
  expect(page.store.getState().isAnimatingStep).toBe(false);
});

it('A position between two events is sought as a time', () => {
  const page = openPage();
  page.seekBy(400);
  page.seekPosition(100);
  expect(page.playhead().time).toBe(100);
});

describe('Next stop', () => {
  it.each([
    [false, false],
    [true, true],
  ])('with presenter mode %s leaves the panel open: %s', (presenting, staysOpen) => {
    const page = scenarioAt('first-election');
    page.setPresenting(presenting);
    page.showControls();
    page.advanceToNextStop();
    expect(page.store.getState().areControlsRequested).toBe(staysOpen);
  });

  it('does nothing in a run without stops', () => {
    const page = openPage();
    page.advanceToNextStop();
    expect(isPlaying(page)).toBe(false);
  });
});

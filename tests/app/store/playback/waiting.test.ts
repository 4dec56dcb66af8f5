import { describe, expect, it } from 'vitest';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import { nextStop } from '../../../../src/app/store/playback/scenario-stops.js';
import { stopReadingTimeMs } from '../../../../src/app/store/playback/stop-reading-time.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { ROUND_ANIMATION_MS } from '../../../../src/app/store/state/step-animation.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const FRAME_MS = 50;
/** The time of the frames in ms, which must never go back. */
let now = 0;

function drawFrame(page: Raftarium): void {
  page.advanceStepAnimation(FRAME_MS);
  page.tick(FRAME_MS, (now += FRAME_MS));
}

/** Draws frames until a condition holds, and returns the real time in ms that this took. */
function drawUntil(page: Raftarium, isDone: () => boolean): number {
  const start = now;
  while (!isDone()) {
    if (now - start > 100_000) throw new Error('the condition never holds');
    drawFrame(page);
  }
  return now - start;
}

const openPage = () => createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

function playScenarioUntil(isDone: (page: Raftarium) => boolean): Raftarium {
  const page = openPage();
  openScenario(page, 'first-election');
  page.play();
  drawUntil(page, () => isDone(page));
  return page;
}

const atStop = () => playScenarioUntil((page) => page.isLingering());

function inStepAnimation(): Raftarium {
  const page = openPage();
  page.animateStepsWhile(() => true);
  page.stepOver(1);
  return page;
}

/** A run that plays so fast that the diagrams wait for the throttled panels. */
function behindPanels(): Raftarium {
  const page = openPage();
  page.dispatch({ do: 'stream', to: 'leader', every: 20 });
  page.setSpeed(1);
  page.play();
  drawUntil(page, () => page.visiblePlayhead() !== page.playhead());
  return page;
}

describe.each([
  ['a highlight', () => playScenarioUntil((page) => (page.playhead().highlightProgress ?? 0) > 0)],
  ['a stop', atStop],
  ['a new headline', () => playScenarioUntil((page) => (page.playhead().readingMs ?? 0) > 0)],
  ['a step’s animation', inStepAnimation],
  ['the panels', behindPanels],
])('The wait for %s', { tags: 'slow' }, (_, startWaiting) => {
  it.each<[string, (page: Raftarium) => void]>([
    ['pauses', (page) => page.pause()],
    ['seeks', (page) => page.seekBy(1)],
    ['goes back by an event', (page) => page.stepBackEvent()],
    ['opens another run', (page) => page.startNewRun({ seed: 2 })],
  ])('ends when the user %s', (_action, act) => {
    const page = startWaiting();
    act(page);
    const { moment, time, spanLength } = page.playhead();
    expect(page.visiblePlayhead()).toBe(page.playhead());
    expect(page.playhead()).toEqual({ moment, time, spanLength });
    expect(page.store.getState().moment).toBe(moment);
    expect(page.isLingering()).toBe(false);
  });
});

describe('The wait at a stop', () => {
  it('lasts for the stop’s reading time, even if the panels are redrawn', () => {
    const page = atStop();
    const playhead = page.playhead();
    const readingMs = stopReadingTimeMs(page.store.getState().lastStop!, 'en');
    page.setTool(null);
    const waitedMs = drawUntil(page, () => !page.isLingering());
    expect(waitedMs).toBe(Math.ceil(readingMs / FRAME_MS) * FRAME_MS);
    // The frame loop draws nothing while the playhead is the same object.
    expect(page.visiblePlayhead()).toBe(playhead);
  });

  it('is longer if the stop has a reason to read as well as a title', () => {
    const stop = atStop().store.getState().lastStop!;
    expect(stopReadingTimeMs({ ...stop, why: 'A reason.' }, 'en')).toBeGreaterThan(
      stopReadingTimeMs({ ...stop, why: '' }, 'en'),
    );
  });

  it('ends with Next stop, which then plays to that stop instead of jumping', () => {
    const page = atStop();
    const { time } = page.playhead();
    page.advanceToNextStop();
    expect([page.isLingering(), page.playhead().time]).toEqual([false, time]);
    drawFrame(page);
    expect(page.store.getState()).toMatchObject({ playing: true, isAtStop: false });
  });

  it('ends when the user acts', () => {
    const page = atStop();
    page.dispatch({ do: 'kill', node: 'S1' });
    expect(page.isLingering()).toBe(false);
  });
});

it('The wait for a new headline is shorter at a slower speed, which leaves more time before the next highlight', () => {
  const [normal = 0, slower = 0] = [1 / 50, 1 / 100].map((speed) => {
    const page = openPage();
    openScenario(page, 'first-election');
    page.goToStop(nextStop(page.store.getState())!);
    page.setSpeed(speed);
    page.play();
    drawFrame(page);
    return page.playhead().readingMs;
  });
  expect(slower).toBeLessThan(normal);
});

describe('A step’s animation', () => {
  it('shows its result before the next step starts', () => {
    const page = inStepAnimation();
    const { moment } = page.playhead();
    page.stepOver(1);
    expect(page.store.getState().moment).toBe(moment);
  });

  it('takes its full time after an interrupted one', () => {
    const page = inStepAnimation();
    page.advanceStepAnimation(ROUND_ANIMATION_MS / 2);
    page.stepOver(1);
    expect(drawUntil(page, () => page.visiblePlayhead() === page.playhead())).toBe(
      ROUND_ANIMATION_MS,
    );
  });

  it('ends in the first frame after Play', () => {
    const page = inStepAnimation();
    page.play();
    page.advanceStepAnimation(0);
    expect(page.visiblePlayhead()).toBe(page.playhead());
    expect(page.store.getState().moment).toBe(page.playhead().moment);
  });
});

describe('The wait for the panels', () => {
  it('ends when a menu opens, so that the menu offers the actions that are possible now', () => {
    const page = behindPanels();
    page.holdClockForMenu(() => {});
    expect(page.visiblePlayhead()).toBe(page.playhead());
    expect(page.store.getState().moment).toBe(page.playhead().moment);
  });

  it('leaves no events behind that would change the selected message after a seek', () => {
    const page = behindPanels();
    const exchange = page.playhead().moment.world.exchanges.at(-1)!;
    page.store.setState({ selection: { kind: 'message', exchange, hasEnded: false } });
    page.seekEvent(0);
    expect(page.store.getState().selection).toMatchObject({ hasEnded: true });
  });

  it('continues when Play is pressed again', () => {
    const page = behindPanels();
    const drawn = page.visiblePlayhead();
    page.play();
    expect(page.visiblePlayhead()).toBe(drawn);
  });
});

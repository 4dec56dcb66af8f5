// @module-tag slow
import { describe, expect, it } from 'vitest';
import { clipFrames } from '../../../../src/app/features/sharing/export/clip-timing.js';
import { STARTER_SCENARIOS } from '../../../../src/app/features/course/scenarios/scenario-order.js';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import type { AppState } from '../../../../src/app/store/state/app-state.js';
import { visibleHighlight } from '../../../../src/app/store/playback/visible-highlight.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { activeStops, nextStop } from '../../../../src/app/store/playback/scenario-stops.js';
import { readingTimeMs } from '../../../../src/app/store/playback/stop-reading-time.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { hintBeforeStop } from '../../../../src/app/store/playback/stop-hint.js';
import {
  SCENARIO_NAMES,
  type ScenarioName,
} from '../../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const FRAME_MS = 50;
let now = 0;

function open(name: ScenarioName, preferences: Partial<AppState['preferences']> = {}): Raftarium {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, {
    ...returningVisitorPreferences,
    ...preferences,
  });
  openScenario(page, name);
  return page;
}

/** The state in each frame, until the run pauses or a condition holds. */
function play(
  page: Raftarium,
  isDone: (state: AppState) => boolean = () => false,
): readonly AppState[] {
  const frames: AppState[] = [];
  while (page.store.getState().playing && !isDone(page.store.getState())) {
    page.tick(FRAME_MS, (now += FRAME_MS));
    frames.push(page.store.getState());
  }
  return frames;
}

function playStretches(page: Raftarium) {
  const stretches = [];
  for (let stop; (stop = nextStop(page.store.getState()));) {
    page.playToNextStop();
    const frames = play(page);
    stretches.push({ stop, frames, ms: frames.length * FRAME_MS });
  }
  return stretches;
}

const shownKinds = (frames: readonly AppState[]) => [
  ...new Set(frames.flatMap((state) => visibleHighlight(state)?.latest.fact.kind ?? [])),
];

it.each(['en', 'zh'] as const)(
  'In %s, the next stop comes after enough reading time, usually within 8 s and always within 12 s',
  (language) => {
    const stretches = SCENARIO_NAMES.flatMap((name) =>
      playStretches(open(name, { language })).map(({ stop, ms }) => ({
        name,
        ms,
        line: hintBeforeStop(stop, language),
      })),
    );
    expect(stretches.filter(({ ms }) => ms > 12_000)).toEqual([]);
    expect(stretches.filter(({ ms, line }) => ms < readingTimeMs(line, language))).toEqual([]);
    expect(stretches.filter(({ ms }) => ms <= 8000).length / stretches.length).toBeGreaterThan(0.7);
  },
  120_000,
);

it.each(STARTER_SCENARIOS)('Every stop of %s says what to watch', (name) => {
  const [, ...stops] = activeStops(open(name).store.getState());
  expect(stops.filter(({ watch }) => watch === undefined)).toEqual([]);
});

describe('Fast-forward', () => {
  it('shows only the changes of the cluster, then the votes of a win at normal speed', () => {
    const frames = playStretches(open('figure-8'))[2]?.frames ?? [];
    expect(shownKinds(frames.filter((state) => state.isFastForwarding))).toEqual([
      'killed',
      'restarted',
    ]);
    expect(shownKinds(frames.filter((state) => !state.isFastForwarding))).toEqual([
      'vote-granted',
      'became-leader',
    ]);
  });

  it('keeps the retries of a catch-up', () => {
    const frames = playStretches(open('catch-up'))[4]?.frames ?? [];
    expect(shownKinds(frames)).toEqual(['append-refused', 'next-index-lowered', 'servers-named']);
  });

  it.each([
    [1 / 50, true, true],
    [1 / 100, true, false],
    [1 / 50, false, false],
  ])('at speed %f with skipping %s is %s', (speed, skipQuiet, isOn) => {
    const page = open('figure-8', { skipQuiet });
    page.setSpeed(speed);
    page.playToNextStop();
    expect(play(page).some((state) => state.isFastForwarding)).toBe(isOn);
  });

  it('ends when the user pauses, and shows the skipped highlight', () => {
    const page = open('figure-8');
    page.playToNextStop();
    play(page, (state) => state.isFastForwarding && state.isHighlightSkipped);
    expect(visibleHighlight(page.store.getState())).toBeNull();
    page.pause();
    expect(visibleHighlight(page.store.getState())).not.toBeNull();
    expect(page.store.getState().isFastForwarding).toBe(false);
  });
});

it('A playing run that is copied for picture export has no animation in progress', () => {
  const [page, copy] = [open('replication'), open('replication')];
  page.play();
  play(page, (state) => state.isAnimatingHighlight);
  const { run, branch, playhead, runDescription } = page.simulatedPosition();
  copy.openRun(run, branch, playhead, runDescription);
  expect([page, copy].map((one) => 'highlightProgress' in one.playhead())).toEqual([true, false]);
});

it('An embed with a headline pauses briefly at each stop, and keeps playing after the end', () => {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences, {
    lingersAtStops: true,
    pausesAtEnd: false,
  });
  openScenario(page, 'stale-candidate');
  page.play();
  const frames = play(page, ({ moment }) => moment.world.time > 400);
  const stops = frames.filter((state) => state.isAtStop).map((state) => state.lastStop?.number);
  expect([...new Set(stops)]).toEqual([1, 2, 3, 4]);
  expect(page.store.getState().playing).toBe(true);
});

it('A scenario’s clip reaches each stop when the page does, and pauses briefly at its end', () => {
  const page = open('figure-8');
  page.play();
  const played = play(page);
  const range = { from: 30, to: 735, speed: 1 / 50 };
  const clip = clipFrames(page, range, 1000 / FRAME_MS, { subject: 'all', language: 'en' });
  for (const stop of activeStops(page.store.getState()).slice(1)) {
    const inClip = clip.findIndex(
      ({ time, highlightEvent }) => time === stop.at && highlightEvent === undefined,
    );
    const onPage = played.findIndex(({ lastStop }) => lastStop === stop);
    expect(Math.abs(inClip - onPage) * FRAME_MS).toBeLessThan(500);
  }
  expect((clip.length - played.length) * FRAME_MS).toBeGreaterThan(5000);
});

const showsHalfDone = ({ moment: { world } }: AppState): boolean =>
  world.agenda.some(
    ({ at, command }) =>
      at === world.time && world.event.kind === 'command' && command.do === world.event.command.do,
  );

it.each([true, false])(
  'Scripted commands of one kind and time appear together, with skipping %s',
  (skipQuiet) => {
    // One frame can end exactly on the first command.
    const faulty = SCENARIO_NAMES.filter((name) =>
      playStretches(open(name, { skipQuiet })).some(
        ({ frames }) => frames.filter(showsHalfDone).length > 1,
      ),
    );
    expect(faulty).toEqual([]);
  },
  120_000,
);

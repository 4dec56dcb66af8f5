import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { fullTimelineLength } from '../../../../src/app/diagrams/timeline/time-window.js';
import { openScenario } from '../../../../src/app/features/course/scenarios/open-scenario.js';
import { createConsoleApi } from '../../../../src/app/store/console-api.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import {
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../../src/app/store/runs/run-document.js';
import {
  activeStops,
  currentStop,
  nextStop,
} from '../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { parseScenario } from '../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../src/teaching/scenarios/scenario-document.js';
import type { ScenarioName } from '../../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const FRAME_MS = 100;

function openNamed(name: ScenarioName, lingersAtStops = true): Raftarium {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences, {
    lingersAtStops,
    pausesAtEnd: lingersAtStops,
  });
  openScenario(page, name);
  return page;
}

async function openJson(json: unknown): Promise<Raftarium> {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  const parsed = parseScenario(json);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  expect(await openRunDocumentWithProgress(page, parsed.value)).toEqual([]);
  return page;
}

const savedJson = (page: Raftarium) => scenarioToJson(toRunDocument(page)) as object;
const stopTimes = ({ store }: Raftarium) => activeStops(store.getState()).map(({ at }) => at);
const shownStop = ({ store }: Raftarium) => currentStop(store.getState());

/** The times of a library file's stops and end. */
function writtenTimes(name: ScenarioName): readonly number[] {
  const { stops = [], end } = loadScenario(name).runDescription ?? {};
  return [...stops.map(({ at }) => at), end?.at ?? NaN];
}

/** Plays until the run pauses or passes a time. Returns the real time spent at each stop, by the stop's time. */
function playOn(page: Raftarium, until = 10_000): ReadonlyMap<number, number> {
  const spent = new Map<number, number>();
  for (
    let now = 0;
    page.store.getState().playing && page.playhead().time < until;
    now += FRAME_MS
  ) {
    page.tick(FRAME_MS, now);
    const stop = shownStop(page);
    if (stop !== null) spent.set(stop.at, (spent.get(stop.at) ?? 0) + FRAME_MS);
  }
  return spent;
}

describe('Seeking from the console', () => {
  it('shows the end of a scenario that breaks a safety property', async () => {
    const page = openNamed('two-changes');
    await createConsoleApi(page).seek(220);
    expect(shownStop(page)?.place).toBe('end');
  });

  it('includes every event of the last ms, however slow the machine is', async () => {
    const agenda = Array.from(
      { length: 400 },
      () => ({ at: 5, command: { do: 'heal-all' } }) as const,
    );
    const page = createRaftarium({ seed: 1, agenda }, returningVisitorPreferences);
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 100));
    onTestFinished(() => clock.mockRestore());
    await createConsoleApi(page).seek(5);
    expect(page.playhead().moment.world.agenda).toEqual([]);
  });
});

describe('A built-in scenario', () => {
  it.each(['first-election', 'replication', 'split-vote'] as const)(
    'fills the timeline, before and after playing: %s',
    { tags: 'slow' },
    (name) => {
      const page = openNamed(name);
      const length = () => fullTimelineLength(page.store.getState(), page.playhead().time);
      const before = length();
      page.play();
      playOn(page);
      const end = writtenTimes(name).at(-1);
      expect([before, length()]).toEqual([end, end]);
    },
  );

  it('opens paused at its start', () => {
    const page = openNamed('figure-8');
    expect([page.store.getState().playing, shownStop(page)?.place]).toEqual([false, 'start']);
  });

  it.each(['first-election', 'figure-8-mistake'] as const)(
    'pauses at each stop after Next stop, and not at a violation: %s',
    { tags: 'slow' },
    (name) => {
      const page = openNamed(name);
      const pauses = writtenTimes(name).map(() => {
        page.advanceToNextStop();
        playOn(page);
        return shownStop(page)?.at;
      });
      expect(pauses).toEqual(writtenTimes(name));
    },
  );

  it('waits briefly at each stop after Play, pauses at the end, and can continue', () => {
    const page = openNamed('first-election');
    page.play();
    const spent = playOn(page);
    expect([...spent.keys()]).toEqual(writtenTimes('first-election'));
    expect(Math.min(...[...spent.values()].slice(0, -1))).toBeGreaterThan(3000);
    expect(shownStop(page)?.place).toBe('end');
    page.play();
    playOn(page, page.playhead().time + 100);
    expect([page.store.getState().playing, shownStop(page)]).toEqual([true, null]);
  });

  it('plays to the end when Play follows Next stop', () => {
    const page = openNamed('first-election');
    page.advanceToNextStop();
    playOn(page);
    page.play();
    playOn(page);
    expect(shownStop(page)?.place).toBe('end');
  });

  it('plays without a break in an embedded page', () => {
    const page = openNamed('first-election', false);
    page.play();
    playOn(page, 1500);
    expect(page.playhead().time).toBeGreaterThanOrEqual(1500);
  });

  it('goes forward and back stop by stop with a clicker', { tags: 'slow' }, () => {
    const page = openNamed('figure-8');
    const times = stopTimes(page);
    const press = (...directions: (1 | -1)[]) => {
      for (const direction of directions) page.stepByStop(direction);
      return shownStop(page)?.at;
    };
    // The second press skips the rest of the way.
    expect(times.slice(1).map(() => press(1, 1))).toEqual(times.slice(1));
    expect(times.map(() => press(-1))).toEqual([...times.toReversed().slice(1), times[0]]);
  });

  it('drops the later stops when the visitor acts, also after a reload, and has them again after Exit', async () => {
    const page = openNamed('figure-8');
    const times = stopTimes(page);
    page.goToStop(nextStop(page.store.getState())!);
    page.dispatch({ do: 'kill', node: 'S1' });
    for (const one of [page, await openJson(savedJson(page))])
      expect([stopTimes(one), shownStop(one)]).toEqual([times.slice(0, 2), null]);
    page.exit();
    expect([stopTimes(page), shownStop(page)?.number]).toEqual([times, 1]);
  });

  it('is saved without its stops, and shows them again only if its run is unchanged', async () => {
    const page = openNamed('figure-8');
    page.goToStop(nextStop(page.store.getState())!);
    const json = savedJson(page);
    expect(JSON.stringify(json)).not.toMatch(/stops|outline/);
    expect(shownStop(await openJson(json))).toEqual(shownStop(page));
    const changed = activeStops((await openJson({ ...json, seed: 2 })).store.getState());
    expect(changed.filter(({ title }) => title !== undefined)).toEqual([]);
  });

  it('steps to the election after a link is cut, even with long timeouts', () => {
    const page = openNamed('figure-8');
    page.seekBy(463 - page.playhead().time);
    page.dispatch({ do: 'cut', from: 'S1', to: 'S2' });
    const kinds = Array.from({ length: 8 }, () => {
      page.stepOver(1);
      return page.store.getState().moment.world.event.facts.map(({ kind }) => kind);
    });
    expect(kinds.flat()).toContain('election-started');
  });
});

describe('A file without written stops', () => {
  const agenda = [
    { at: 400, do: 'request', command: 'SET x = 1' },
    { at: 600, do: 'kill', node: 'S3' },
    { at: 1200, do: 'restart', node: 'S3' },
  ];
  const file = { raftarium: 1, seed: 1, title: 'Mine', agenda, from: 100 };

  it('gets five of its main events as stops, and the same ones after it is saved', async () => {
    const page = await openJson(file);
    const stops = activeStops(page.store.getState());
    expect(stops.map(({ place, event }) => event?.kind ?? place).join(' ')).toBe(
      'start elected commit crash elected restart end',
    );
    page.seekBy(3000);
    expect(stopTimes(await openJson(savedJson(page)))).toEqual(stopTimes(page));
  });

  it('uses its `marks` field as lettered stops', async () => {
    const page = await openJson({ ...file, marks: { b: 700, a: 450 } });
    const names = activeStops(page.store.getState()).map(({ name, place }) => name ?? place);
    expect(names).toEqual(['start', '(a)', '(b)', 'end']);
  });

  it('has no stops if it is a plain run or a challenge', async () => {
    expect(stopTimes(await openJson({ raftarium: 1, seed: 1, agenda }))).toEqual([]);
    expect(stopTimes(openNamed('two-leaders'))).toEqual([]);
  });
});

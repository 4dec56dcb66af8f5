import { describe, expect, it } from 'vitest';
import { LiveRun } from '../../../src/external/live/live-run.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { defaultSettings } from '../../../src/core/simulation/settings.js';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { opening } from '../../../src/app/store/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import type { Watched } from '../../../src/app/store/live-source.js';
import { Processes } from '../../support/processes.js';
import { preferences } from '../../support/preferences.js';

/** A page that receives the events of a cluster. `pass` lets real time pass, frame by frame. */
function watching() {
  const raftarium = createRaftarium({ ...opening, agenda: [] }, preferences);
  const processes = new Processes({ seed: 1 })
    .until((world) => leaderOf(world) !== null)
    .pass(9000);
  const chronicle = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
  const did: Command[] = [];
  const calls = { refused: 0, closed: 0 };
  let now = 0;
  let next = 0;
  const watched: Watched = {
    chronicle,
    edge() {
      chronicle.grow(now);
      return chronicle.edge;
    },
    act: (command) => did.push(command),
    refuse: () => calls.refused++,
    close: () => calls.closed++,
  };
  function pass(ms: number): void {
    for (const until = now + ms; now < until; now += 16) {
      for (; (processes.arrivals[next]?.now ?? Infinity) <= now; next++) {
        const arrival = processes.arrivals[next];
        if (arrival !== undefined) chronicle.hear(arrival.heard, arrival.now);
      }
      watched.edge();
      raftarium.tick(16, now);
    }
  }
  return { raftarium, chronicle, watched, pass, did, calls };
}

type Watching = ReturnType<typeof watching>;

function attached(): Watching {
  const page = watching();
  page.pass(1000);
  page.raftarium.watch(page.watched);
  page.pass(16);
  return page;
}

describe('A page attached to real nodes', () => {
  it('keeps the playhead at their latest event', () => {
    const { raftarium, chronicle, pass } = attached();
    const { watched, follows, playing, speed } = raftarium.store.getState();
    expect([watched !== null, follows, playing, speed]).toEqual([true, true, true, 1]);
    for (let frames = 0; frames < 20; frames++) {
      pass(16);
      expect(raftarium.playhead().time).toBe(chronicle.edge);
      expect(raftarium.playhead().moment).toBe(chronicle.tip);
    }
    pass(400);
    expect(raftarium.store.getState().moment.world.events).toBeGreaterThan(0);
  });

  it('keeps playing while hidden, and catches up afterwards', () => {
    const { raftarium, chronicle, watched, pass } = attached();
    raftarium.pauseUnseen();
    expect(raftarium.store.getState().playing).toBe(true);
    pass(3000);
    watched.edge();
    raftarium.tick(16, 0);
    expect(raftarium.playhead().time).toBe(chronicle.edge);
  });

  it('stops following when the user seeks back, while the run keeps growing', () => {
    const { raftarium, chronicle, pass } = attached();
    pass(500);
    raftarium.seekTime(200);
    const { events } = raftarium.store.getState().branch.tip.world;
    expect(raftarium.store.getState()).toMatchObject({ follows: false, playing: false });
    pass(500);
    raftarium.grown();
    expect(raftarium.playhead().time).toBe(200);
    expect(raftarium.store.getState().branch.tip.world.events).toBeGreaterThan(events);
    expect(raftarium.store.getState().branch.tip).toBe(chronicle.tip);
  });

  it('replays the past slowly, and returns to the present on request', () => {
    const { raftarium, chronicle, pass } = attached();
    pass(500);
    raftarium.seekTime(200);
    raftarium.setSpeed(1 / 50);
    raftarium.play();
    pass(160);
    expect(raftarium.playhead().time).toBeGreaterThan(200);
    expect(raftarium.playhead().time).toBeLessThan(220);
    raftarium.stepBack();
    raftarium.step();
    expect(raftarium.store.getState().follows).toBe(false);
    raftarium.follow();
    pass(16);
    expect(raftarium.playhead().time).toBe(chronicle.edge);
    expect(raftarium.store.getState().speed).toBe(1);
  });

  it('follows again when a fast replay catches up, and stops following below real speed', () => {
    const { raftarium, chronicle, pass } = attached();
    pass(500);
    raftarium.seekTime(200);
    raftarium.setSpeed(5);
    raftarium.play();
    pass(500);
    expect(raftarium.store.getState().follows).toBe(true);
    expect(raftarium.playhead().time).toBe(chronicle.edge);
    raftarium.setSpeed(1 / 2);
    expect(raftarium.store.getState().follows).toBe(false);
    pass(320);
    expect(chronicle.edge - raftarium.playhead().time).toBeGreaterThan(100);
  });

  it('never moves the playhead past the latest received event', () => {
    const { raftarium, chronicle, pass } = attached();
    raftarium.moveBy(100_000);
    expect(raftarium.playhead().time).toBeLessThanOrEqual(chronicle.edge);
    raftarium.toEnd();
    const { moment } = raftarium.playhead();
    raftarium.step();
    expect(raftarium.playhead().moment).toBe(moment);
    raftarium.setSpeed(20);
    raftarium.play();
    pass(200);
    expect(raftarium.playhead().time).toBeLessThanOrEqual(chronicle.edge);
  });

  it('forwards commands to the nodes', () => {
    const { raftarium, did } = attached();
    raftarium.request('SET x = 1');
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(did).toEqual([
      { do: 'request', to: 'leader', command: 'SET x = 1' },
      { do: 'kill', node: 'S2' },
    ]);
  });

  it('shows a notice instead of starting a new simulated run', () => {
    const { raftarium, calls } = attached();
    const before = raftarium.run();
    raftarium.begin({ seed: 9 });
    expect(raftarium.run()).toBe(before);
    expect(calls.refused).toBe(1);
  });

  it('restores the simulated run’s position when it detaches', () => {
    const page = watching();
    const { raftarium, watched, pass, calls } = page;
    raftarium.moveBy(180);
    raftarium.setSpeed(1 / 20);
    const { moment, time } = raftarium.playhead();
    pass(1000);
    raftarium.watch(watched);
    pass(200);
    expect(raftarium.place()).toMatchObject({ speed: 1 / 20, playhead: { moment, time } });
    raftarium.unwatch();
    expect(calls.closed).toBe(1);
    expect(raftarium.playhead()).toEqual({ moment, time });
    expect(raftarium.store.getState()).toMatchObject({
      watched: null,
      follows: false,
      playing: false,
      speed: 1 / 20,
      moment,
    });
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(raftarium.playhead().moment.world.servers[0]?.status).toBe('down');
  });

  it('closes the connection when another run is opened', () => {
    const { raftarium, calls } = attached();
    const { run, branch, playhead } = raftarium.place();
    raftarium.open(run, branch, playhead, null);
    expect(calls.closed).toBe(1);
    expect(raftarium.chronicle()).toBe(run);
    expect(raftarium.store.getState().watched).toBeNull();
  });
});

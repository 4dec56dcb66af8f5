import { describe, expect, it } from 'vitest';
import { LiveRun } from '../../../../src/external/live/live-run.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { DEFAULT_SETTINGS } from '../../../../src/core/simulation/settings.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import type { LiveClusterSource } from '../../../../src/app/store/state/live-cluster-source.js';
import { SimulatedProcesses } from '../../../support/simulated-processes.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

/** A page that receives the events of a cluster. `pass` lets real time pass, frame by frame. */
function createLivePage() {
  const raftarium = createRaftarium(
    { ...DEFAULT_RUN_ORIGIN, agenda: [] },
    returningVisitorPreferences,
  );
  const processes = new SimulatedProcesses({ seed: 1 })
    .advanceUntil((world) => findLeader(world) !== null)
    .advanceBy(9000);
  const liveRun = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
  const dispatched: SimulationCommand[] = [];
  const calls = { refused: 0, closed: 0 };
  let now = 0;
  let next = 0;
  const liveSource: LiveClusterSource = {
    run: liveRun,
    latestTime() {
      liveRun.processEvents(now);
      return liveRun.liveEdge;
    },
    dispatch: (command) => dispatched.push(command),
    showUnsupportedNotice: () => calls.refused++,
    close: () => calls.closed++,
  };
  function pass(ms: number): void {
    for (const until = now + ms; now < until; now += 16) {
      for (; (processes.arrivals[next]?.now ?? Infinity) <= now; next++) {
        const arrival = processes.arrivals[next];
        if (arrival !== undefined) liveRun.enqueue(arrival.heard, arrival.now);
      }
      liveSource.latestTime();
      raftarium.tick(16, now);
    }
  }
  return { raftarium, liveRun, liveSource, pass, dispatched, calls };
}

type LivePage = ReturnType<typeof createLivePage>;

function createAttachedPage(): LivePage {
  const page = createLivePage();
  page.pass(1000);
  page.raftarium.attachLiveSource(page.liveSource);
  page.pass(16);
  return page;
}

describe('A page attached to real nodes', () => {
  it('keeps the playhead at their latest event', () => {
    const { raftarium, liveRun, pass } = createAttachedPage();
    const { liveSource, followsLive, playing, speed } = raftarium.store.getState();
    expect([liveSource !== null, followsLive, playing, speed]).toEqual([true, true, true, 1]);
    for (let frames = 0; frames < 20; frames++) {
      pass(16);
      expect(raftarium.playhead().time).toBe(liveRun.liveEdge);
      expect(raftarium.playhead().moment).toBe(liveRun.tip);
    }
    pass(400);
    expect(raftarium.store.getState().moment.world.events).toBeGreaterThan(0);
  });

  it('refuses Undo, and leaves the actions of the simulated run alone', () => {
    const { raftarium, liveSource, pass, calls } = createLivePage();
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    pass(1000);
    raftarium.attachLiveSource(liveSource);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.undo();
    expect(calls.refused).toBe(1);
    expect(raftarium.run().branch(0).actions).toHaveLength(1);
  });

  it('keeps playing while hidden, and catches up afterwards', () => {
    const { raftarium, liveRun, liveSource, pass } = createAttachedPage();
    raftarium.pauseWhileHidden();
    expect(raftarium.store.getState().playing).toBe(true);
    pass(3000);
    liveSource.latestTime();
    raftarium.tick(16, 0);
    expect(raftarium.playhead().time).toBe(liveRun.liveEdge);
  });

  it('stops following when the user seeks back, while the run keeps growing', () => {
    const { raftarium, liveRun, pass } = createAttachedPage();
    pass(500);
    raftarium.seekTime(200);
    const { events } = raftarium.store.getState().branch.tip.world;
    expect(raftarium.store.getState()).toMatchObject({ followsLive: false, playing: false });
    pass(500);
    raftarium.publishNewEvents();
    expect(raftarium.playhead().time).toBe(200);
    expect(raftarium.store.getState().branch.tip.world.events).toBeGreaterThan(events);
    expect(raftarium.store.getState().branch.tip).toBe(liveRun.tip);
  });

  it('replays the past slowly, and returns to the present on request', () => {
    const { raftarium, liveRun, pass } = createAttachedPage();
    pass(500);
    raftarium.seekTime(200);
    raftarium.setSpeed(1 / 50);
    raftarium.play();
    pass(160);
    expect(raftarium.playhead().time).toBeGreaterThan(200);
    expect(raftarium.playhead().time).toBeLessThan(220);
    raftarium.stepBackEvent();
    raftarium.stepEvent();
    expect(raftarium.store.getState().followsLive).toBe(false);
    raftarium.followLive();
    pass(16);
    expect(raftarium.playhead().time).toBe(liveRun.liveEdge);
    expect(raftarium.store.getState().speed).toBe(1);
  });

  it('follows again when a fast replay catches up, and stops following below real speed', () => {
    const { raftarium, liveRun, pass } = createAttachedPage();
    pass(500);
    raftarium.seekTime(200);
    raftarium.setSpeed(5);
    raftarium.play();
    pass(500);
    expect(raftarium.store.getState().followsLive).toBe(true);
    expect(raftarium.playhead().time).toBe(liveRun.liveEdge);
    raftarium.setSpeed(1 / 2);
    expect(raftarium.store.getState().followsLive).toBe(false);
    pass(320);
    expect(liveRun.liveEdge - raftarium.playhead().time).toBeGreaterThan(100);
  });

  it('never moves the playhead past the latest received event', () => {
    const { raftarium, liveRun, pass } = createAttachedPage();
    raftarium.seekBy(100_000);
    expect(raftarium.playhead().time).toBeLessThanOrEqual(liveRun.liveEdge);
    raftarium.seekEnd();
    const { moment } = raftarium.playhead();
    raftarium.stepEvent();
    expect(raftarium.playhead().moment).toBe(moment);
    raftarium.setSpeed(20);
    raftarium.play();
    pass(200);
    expect(raftarium.playhead().time).toBeLessThanOrEqual(liveRun.liveEdge);
  });

  it('forwards commands to the nodes', () => {
    const { raftarium, dispatched } = createAttachedPage();
    raftarium.sendClientRequest('SET x = 1');
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(dispatched).toEqual([
      { do: 'request', to: 'leader', command: 'SET x = 1' },
      { do: 'kill', node: 'S2' },
    ]);
  });

  it('shows a notice instead of starting a new simulated run', () => {
    const { raftarium, calls } = createAttachedPage();
    const before = raftarium.run();
    raftarium.startNewRun({ seed: 9 });
    expect(raftarium.run()).toBe(before);
    expect(calls.refused).toBe(1);
  });

  it('restores the simulated run’s position when it detaches', () => {
    const page = createLivePage();
    const { raftarium, liveSource, pass, calls } = page;
    raftarium.seekBy(180);
    raftarium.setSpeed(1 / 20);
    const { moment, time } = raftarium.playhead();
    pass(1000);
    raftarium.attachLiveSource(liveSource);
    pass(200);
    expect(raftarium.simulatedPosition()).toMatchObject({
      speed: 1 / 20,
      playhead: { moment, time },
    });
    raftarium.detachLiveSource();
    expect(calls.closed).toBe(1);
    expect(raftarium.playhead()).toEqual({ moment, time });
    expect(raftarium.store.getState()).toMatchObject({
      liveSource: null,
      followsLive: false,
      playing: false,
      speed: 1 / 20,
      moment,
    });
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(raftarium.playhead().moment.world.servers[0]?.status).toBe('down');
  });

  it('closes the connection when another run is opened', () => {
    const { raftarium, calls } = createAttachedPage();
    const { run, branch, playhead } = raftarium.simulatedPosition();
    raftarium.openRun(run, branch, playhead, null);
    expect(calls.closed).toBe(1);
    expect(raftarium.runSource()).toBe(run);
    expect(raftarium.store.getState().liveSource).toBeNull();
  });
});

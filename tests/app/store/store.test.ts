import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { DEFAULT_RUN_ORIGIN } from '../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const createStore = () =>
  createRaftarium({ ...DEFAULT_RUN_ORIGIN, agenda: [] }, returningVisitorPreferences);

/** Steps until a condition holds; throws if it never does. */
function stepUntil(raftarium: ReturnType<typeof createStore>, holds: () => boolean): void {
  for (let i = 0; i < 2000; i++) {
    if (holds()) return;
    raftarium.stepEvent();
  }
  throw new Error('it never came to that');
}

const worldOf = ({ store }: ReturnType<typeof createStore>) => store.getState().moment.world;

describe('The store', () => {
  it('advances by one event and pauses on a step', () => {
    const raftarium = createStore();
    raftarium.play();
    raftarium.stepEvent();
    expect(worldOf(raftarium).events).toBe(1);
    expect(raftarium.store.getState().playing).toBe(false);
    expect(raftarium.playhead().time).toBe(worldOf(raftarium).time);
  });

  it('lets time pass only while it plays', () => {
    const raftarium = createStore();
    raftarium.tick(100, 0);
    expect(raftarium.playhead().time).toBe(0);
    raftarium.play();
    raftarium.tick(100, 16);
    expect(raftarium.playhead().time).toBeGreaterThan(0);
  });

  it('publishes moments to the panels at most every 150 ms, and at once on pausing', () => {
    // A slow machine would end frames early.
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    const raftarium = createStore();
    raftarium.setSpeed(20);
    raftarium.play();
    let published = 0;
    raftarium.store.subscribe(({ moment }, before) => {
      if (moment !== before.moment) published++;
    });
    for (let now = 0; now < 1600; now += 16) raftarium.tick(16, now);
    expect(published).toBeGreaterThanOrEqual(8);
    expect(published).toBeLessThanOrEqual(11);
    raftarium.pause();
    expect(raftarium.store.getState().moment).toBe(raftarium.playhead().moment);
  });

  it('keeps a message selected in its last state after it has arrived', () => {
    const raftarium = createStore();
    stepUntil(raftarium, () => worldOf(raftarium).exchanges.some(isInFlight));
    const exchange = worldOf(raftarium).exchanges.find(isInFlight);
    if (exchange === undefined) throw new Error('nothing flies');
    raftarium.select({ kind: 'message', exchange, hasEnded: false });
    const selection = () => {
      const selected = raftarium.store.getState().selection;
      return selected?.kind === 'message' ? selected : null;
    };
    stepUntil(raftarium, () => selection()?.exchange.phase === 'reply');
    stepUntil(raftarium, () => selection()?.hasEnded === true);
    expect(selection()?.exchange).toMatchObject({ id: exchange.id, reply: { status: 200 } });
  });

  it('records the reply to the user’s request', () => {
    const raftarium = createStore();
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    raftarium.sendClientRequest('SET x = 5');
    expect(raftarium.store.getState().clientRequest).toMatchObject({
      command: 'SET x = 5',
      answer: null,
    });
    stepUntil(raftarium, () => raftarium.store.getState().clientRequest?.answer !== null);
    expect(raftarium.store.getState().clientRequest?.answer).toEqual({
      index: 1,
      term: 1,
      result: '5',
    });
  });

  it('sends GET and DEL through the log, and the headline gives the committed value', () => {
    const raftarium = createStore();
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    for (const [command, reply] of [
      ['set x=5', 'commits entry 1'],
      ['GET x', 'GET x returned 5'],
      ['DEL x', 'commits entry 3'],
      ['GET x', 'GET x found no value'],
    ] as const) {
      raftarium.sendClientRequest(command);
      stepUntil(raftarium, () => raftarium.store.getState().clientRequest?.answer !== null);
      expect(headlineForMoment(raftarium.store.getState().moment, en).title).toContain(reply);
    }
    const leader = findLeader(worldOf(raftarium));
    expect(leader?.node.log.length).toBe(4);
    expect(leader?.machine.size).toBe(0);
  });

  it('clears the user’s request when the cluster is replaced', () => {
    const raftarium = createStore();
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    raftarium.sendClientRequest('SET x = 5');
    expect(raftarium.store.getState().clientRequest).not.toBeNull();
    raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
    expect(raftarium.store.getState().clientRequest).toBeNull();
  });

  it('applies a command at the playhead’s time, between two events', () => {
    const raftarium = createStore();
    raftarium.play();
    raftarium.tick(500, 0);
    const { time } = raftarium.playhead();
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(worldOf(raftarium).time).toBe(Math.floor(time));
    expect(raftarium.playhead().time).toBe(time);
  });

  it('pauses at the event that violates a safety property', () => {
    // Every node forgets its vote in a crash, and is asked again in the same term.
    const raftarium = createRaftarium(
      { seed: 1, preset: 'memory-only' },
      returningVisitorPreferences,
    );
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    // Between two heartbeats there is time for an election.
    stepUntil(raftarium, () => worldOf(raftarium).exchanges.length === 0);
    const leader = findLeader(worldOf(raftarium))?.id ?? '';
    const others = ['S1', 'S2', 'S3'].filter((id) => id !== leader);
    for (const node of others) raftarium.dispatch({ do: 'kill', node });
    for (const node of others) raftarium.dispatch({ do: 'restart', node });
    raftarium.dispatch({ do: 'time-out', node: others[0] ?? '' });
    raftarium.setSpeed(1);
    raftarium.play();
    for (let now = 0; now < 3000 && raftarium.store.getState().playing; now += 16) {
      raftarium.tick(16, now);
    }
    const { playing, moment } = raftarium.store.getState();
    expect(playing).toBe(false);
    expect(moment.safety.violations[0]).toMatchObject({ property: 'election-safety', term: 1 });
    expect(moment.safety.violations[0]?.event).toBe(moment.world.events);
  });

  it('remembers that it paused because the page was hidden, until it plays again', () => {
    const raftarium = createStore();
    raftarium.pauseWhileHidden();
    expect(raftarium.store.getState().pausedWhileHidden).toBe(false);
    raftarium.play();
    raftarium.pauseWhileHidden();
    expect(raftarium.store.getState()).toMatchObject({ playing: false, pausedWhileHidden: true });
    raftarium.play();
    expect(raftarium.store.getState().pausedWhileHidden).toBe(false);
  });

  it('undoes and redoes a new cluster, and restores each run’s position', () => {
    const raftarium = createStore();
    const { store } = raftarium;
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    raftarium.sendClientRequest('SET x = 1');
    raftarium.stepBackEvent();
    raftarium.setSpeed(5);
    const position = { ...raftarium.playhead(), run: raftarium.run() };

    raftarium.startNewRun({ seed: 9 });
    raftarium.setSpeed(1);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    const killed = worldOf(raftarium);
    raftarium.undo();
    raftarium.undo();
    expect({ ...raftarium.playhead(), run: raftarium.run() }).toEqual(position);
    expect(raftarium.run()).toBe(position.run);
    expect(store.getState()).toMatchObject({ playing: false, speed: 5 });

    raftarium.redo();
    raftarium.redo();
    expect(worldOf(raftarium)).toBe(killed);
  });

  it('restores a deleted branch with its actions', () => {
    const raftarium = createStore();
    const { store } = raftarium;
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    raftarium.seekEvent(3);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    const { id } = raftarium.branch();
    const killed = worldOf(raftarium);
    const before = raftarium.run().toData();
    raftarium.removeBranch(id);
    expect(store.getState().branches).toHaveLength(1);

    raftarium.undo();
    expect(raftarium.run().toData()).toEqual(before);
    raftarium.goToBranch(id);
    expect(worldOf(raftarium)).toBe(killed);
  });

  it('starts a new run at time 0', () => {
    const raftarium = createStore();
    stepUntil(raftarium, () => findLeader(worldOf(raftarium)) !== null);
    raftarium.startNewRun({ seed: 9, nodes: 5 });
    expect(worldOf(raftarium)).toMatchObject({ seed: 9, time: 0, events: 0 });
    expect(worldOf(raftarium).servers).toHaveLength(5);
    expect(raftarium.playhead().time).toBe(0);
  });
});

describe('Changing the view', () => {
  it('resets the zoom when the space-time diagram closes', () => {
    const raftarium = createStore();
    raftarium.showView('space-time');
    raftarium.setTimeWindow([100, 140]);
    raftarium.showView('cluster');
    expect(raftarium.store.getState().timeWindow).toBeNull();
  });

  it('shrinks an expanded panel when a sheet opens or a command runs', () => {
    const raftarium = createStore();
    for (const next of [
      () => raftarium.toggleSheet('setup'),
      () => raftarium.dispatch({ do: 'kill', node: 'S1' }),
    ]) {
      raftarium.setPanelExpanded(true);
      next();
      expect(raftarium.store.getState().isPanelExpanded).toBe(false);
    }
  });
});

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { atWork } from '../../../src/teaching/explain/latest-write.js';
import { isFlying } from '../../../src/core/simulation/exchange.js';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { GREETING, opening } from '../../../src/app/store/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { preferences } from '../../support/preferences.js';

const fresh = () => createRaftarium({ ...opening, agenda: [] }, preferences);

/** Steps until a condition holds; throws if it never does. */
function stepUntil(raftarium: ReturnType<typeof fresh>, holds: () => boolean): void {
  for (let i = 0; i < 2000; i++) {
    if (holds()) return;
    raftarium.step();
  }
  throw new Error('it never came to that');
}

const worldOf = ({ store }: ReturnType<typeof fresh>) => store.getState().moment.world;

describe('The store', () => {
  it('advances by one event and pauses on a step', () => {
    const raftarium = fresh();
    raftarium.play();
    raftarium.step();
    expect(worldOf(raftarium).events).toBe(1);
    expect(raftarium.store.getState().playing).toBe(false);
    expect(raftarium.playhead().time).toBe(worldOf(raftarium).time);
  });

  it('lets time pass only while it plays', () => {
    const raftarium = fresh();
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
    const raftarium = fresh();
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
    const raftarium = fresh();
    stepUntil(raftarium, () => worldOf(raftarium).exchanges.some(isFlying));
    const exchange = worldOf(raftarium).exchanges.find(isFlying);
    if (exchange === undefined) throw new Error('nothing flies');
    raftarium.select({ kind: 'message', exchange, over: false });
    const selection = () => {
      const selected = raftarium.store.getState().selection;
      return selected?.kind === 'message' ? selected : null;
    };
    stepUntil(raftarium, () => selection()?.exchange.phase === 'reply');
    stepUntil(raftarium, () => selection()?.over === true);
    expect(selection()?.exchange).toMatchObject({ id: exchange.id, reply: { status: 200 } });
  });

  it('records the reply to the user’s request', () => {
    const raftarium = fresh();
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    raftarium.request('SET x = 5');
    expect(raftarium.store.getState().asked).toMatchObject({ command: 'SET x = 5', answer: null });
    stepUntil(raftarium, () => raftarium.store.getState().asked?.answer !== null);
    expect(raftarium.store.getState().asked?.answer).toEqual({ index: 1, term: 1, result: '5' });
  });

  it('clears the user’s request when the cluster is replaced', () => {
    const raftarium = fresh();
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    raftarium.request('SET x = 5');
    expect(raftarium.store.getState().asked).not.toBeNull();
    raftarium.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
    expect(raftarium.store.getState().asked).toBeNull();
  });

  it('applies a command at the playhead’s time, between two events', () => {
    const raftarium = fresh();
    raftarium.play();
    raftarium.tick(500, 0);
    const { time } = raftarium.playhead();
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    expect(worldOf(raftarium).time).toBe(Math.floor(time));
    expect(raftarium.playhead().time).toBe(time);
  });

  it('pauses at the event that violates a safety property', () => {
    // Every node forgets its vote in a crash, and is asked again in the same term.
    const raftarium = createRaftarium({ seed: 1, preset: 'memory-only' }, preferences);
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    // Between two rounds of heartbeats there is time for an election.
    stepUntil(raftarium, () => worldOf(raftarium).exchanges.length === 0);
    const leader = leaderOf(worldOf(raftarium))?.id ?? '';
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
    const raftarium = fresh();
    raftarium.pauseUnseen();
    expect(raftarium.store.getState().stoppedUnseen).toBe(false);
    raftarium.play();
    raftarium.pauseUnseen();
    expect(raftarium.store.getState()).toMatchObject({ playing: false, stoppedUnseen: true });
    raftarium.play();
    expect(raftarium.store.getState().stoppedUnseen).toBe(false);
  });

  it('switches between the current and the previous run, and restores each one’s position', () => {
    const raftarium = fresh();
    const { store } = raftarium;
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    raftarium.request('SET x = 1');
    raftarium.stepBack();
    raftarium.setSpeed(5);
    const left = { ...raftarium.playhead(), run: raftarium.run() };

    raftarium.begin({ seed: 9 });
    raftarium.setSpeed(1);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    const killed = worldOf(raftarium);
    raftarium.comeBack();
    expect({ ...raftarium.playhead(), run: raftarium.run() }).toEqual(left);
    expect(raftarium.run()).toBe(left.run);
    expect(store.getState()).toMatchObject({ playing: false, speed: 5 });

    raftarium.comeBack();
    expect(worldOf(raftarium)).toBe(killed);
  });

  it('keeps the last run with user actions as the previous run when untouched runs follow', () => {
    const raftarium = fresh();
    expect(raftarium.store.getState().before).toBeNull();
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    const run = raftarium.run();
    for (const seed of [7, 8, 9]) raftarium.begin({ seed });
    raftarium.comeBack();
    expect(raftarium.run()).toBe(run);
    expect(raftarium.store.getState().before).toBeNull();
  });

  it('restores a deleted branch with its actions', () => {
    const raftarium = fresh();
    const { store } = raftarium;
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    raftarium.seek(3);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    const { id } = raftarium.branch();
    const killed = worldOf(raftarium);
    const before = raftarium.run().data();
    raftarium.removeBranch(id);
    expect(store.getState().branches).toHaveLength(1);

    raftarium.restoreBranch();
    expect(store.getState()).toMatchObject({ deleted: null });
    expect(raftarium.run().data()).toEqual(before);
    raftarium.goToBranch(id);
    expect(worldOf(raftarium)).toBe(killed);
  });

  it('starts a new run at time 0', () => {
    const raftarium = fresh();
    stepUntil(raftarium, () => leaderOf(worldOf(raftarium)) !== null);
    raftarium.begin({ seed: 9, nodes: 5 });
    expect(worldOf(raftarium)).toMatchObject({ seed: 9, time: 0, events: 0 });
    expect(worldOf(raftarium).servers).toHaveLength(5);
    expect(raftarium.playhead().time).toBe(0);
  });
});

const greeted = () => {
  const raftarium = createRaftarium(opening, preferences);
  raftarium.greet(GREETING);
  expect(raftarium.store.getState().greets).toBe(true);
  return raftarium;
};

describe('The greeting for newcomers', () => {
  it('begins while the leader replicates a write to both followers', () => {
    const { world } = greeted().store.getState().moment;
    expect(atWork(world)).toMatchObject({ kind: 'copying', command: 'SET y = 2' });
    expect(world.exchanges.filter(({ path }) => path === '/append_entries')).toHaveLength(2);
  });

  it('stays while the run plays, and ends with the user’s first action', () => {
    const raftarium = greeted();
    raftarium.play();
    raftarium.tick(1000, 1000);
    expect(raftarium.store.getState().greets).toBe(true);
    for (const act of [
      () => raftarium.dispatch({ do: 'kill', node: 'S3' }),
      () => raftarium.step(),
      () => raftarium.stepOver(1),
      () => raftarium.stepOver(-1),
      () => raftarium.seekTime(0),
      () => raftarium.begin(opening),
    ]) {
      raftarium.greet(GREETING);
      act();
      expect(raftarium.store.getState().greets).toBe(false);
    }
  });
});

describe('Changing the view', () => {
  it('resets the zoom when the space-time diagram closes', () => {
    const raftarium = fresh();
    raftarium.show('space-time');
    raftarium.look([100, 140]);
    raftarium.show('cluster');
    expect(raftarium.store.getState().window).toBeNull();
  });

  it('shrinks an expanded panel when a sheet or tab opens or a command runs', () => {
    const raftarium = fresh();
    for (const next of [
      () => raftarium.unfold('act'),
      () => raftarium.dispatch({ do: 'kill', node: 'S1' }),
      () => raftarium.inspect({ kind: 'node', id: 'S1' }),
      () => raftarium.turnTo('code'),
    ]) {
      raftarium.pull(true);
      next();
      expect(raftarium.store.getState().tall).toBe(false);
    }
  });
});

import { words } from '../../../support/words.js';
import { describe, expect, it } from 'vitest';
import { toRunFileJson } from '../../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../../src/formats/run-file.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { createConsoleApi } from '../../../../src/app/store/console-api.js';
import { toRunDocument, openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const { expected } = words.fileProblems;

const createStore = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const state = (raftarium: Raftarium) => raftarium.store.getState();
const eventsOf = (raftarium: Raftarium) => state(raftarium).moment.world.events;
const kill: SimulationCommand = { do: 'kill', node: 'S1' };
const request: SimulationCommand = { do: 'request', to: 'leader', command: 'SET x = 1' };

/** A run of 900 ms with a request at 500 ms, and the playhead at its end. */
function runWithRequest(): Raftarium {
  const raftarium = createStore();
  raftarium.seekBy(500);
  raftarium.dispatch(request);
  raftarium.seekBy(400);
  return raftarium;
}

describe('Going back and forward', () => {
  it('visits the same moments when stepping back and then forward', { tags: 'slow' }, () => {
    const raftarium = runWithRequest();
    const visited = [];
    for (let i = 0; i < 30; i++) {
      visited.push(state(raftarium).moment);
      raftarium.stepBackEvent();
    }
    while (visited.length > 0) {
      raftarium.stepEvent();
      expect(state(raftarium).moment).toEqual(visited.pop());
    }
  });

  it('forgets the user’s request when going back to before it was sent', () => {
    const raftarium = createStore();
    raftarium.seekBy(500);
    raftarium.dispatch(request);
    expect(state(raftarium).clientRequest).not.toBeNull();
    raftarium.seekTime(400);
    expect(state(raftarium).clientRequest).toBeNull();
  });

  it('skips heartbeats and lost messages, and stops at the same events in both directions', () => {
    const raftarium = runWithRequest();
    raftarium.updatePreferences({ skipQuiet: false });
    raftarium.dispatch({ do: 'configure', settings: { loss: 0.2 } });
    raftarium.seekBy(600);
    const { feed } = state(raftarium).moment;
    const minor = ['message-lost', 'call-refused', 'reply-ignored'];
    // A late vote is a step, although it is ignored.
    const stops = feed
      .slice(1)
      .filter(
        ({ fact }) =>
          !minor.includes(fact.kind) || ('reason' in fact && fact.reason === 'election-over'),
      );
    // These heartbeats and replies are not in the feed, but each changes a variable or leads to a change.
    const unlisted = [29, 30, 61, 63, 65, 66, 72];
    const expected = [...new Set(stops.map(({ event }) => event)), ...unlisted].toSorted(
      (a, b) => a - b,
    );
    const end = state(raftarium).moment.world.events;

    raftarium.updatePreferences({ stepSize: 'message' });
    raftarium.seekStart();
    const forward: number[] = [];
    while ((forward.at(-1) ?? 0) < expected.at(-1)!) {
      raftarium.stepOver(1);
      forward.push(state(raftarium).moment.world.events);
      expect(state(raftarium).moment.world.event.facts[0]?.kind).not.toBe('message-lost');
    }
    expect(forward).toEqual(expected);
    expect(forward.length).toBeLessThan(end / 2);
    const back = forward.map(() => {
      raftarium.stepOver(-1);
      return state(raftarium).moment.world.events;
    });
    expect(back).toEqual([0, ...forward].toReversed().slice(1));
  });

  it('steps through every event when the user prefers that', () => {
    const raftarium = createStore();
    raftarium.seekBy(900);
    raftarium.seekStart();
    raftarium.updatePreferences({ stepSize: 'event' });
    const visited = [1, 1, 1, -1, -1].map((direction) => {
      raftarium.stepOver(direction as 1 | -1);
      return state(raftarium).moment.world.events;
    });
    expect(visited).toEqual([1, 2, 3, 2, 1]);
  });

  it('never goes before the start', () => {
    const raftarium = createStore();
    raftarium.stepBackEvent();
    raftarium.seekBy(-10);
    expect(raftarium.playhead()).toMatchObject({ time: 0, moment: { world: { events: 0 } } });
  });

  it('returns to the same playhead after moving 10 ms back and forward', () => {
    const raftarium = runWithRequest();
    const before = raftarium.playhead();
    raftarium.seekBy(-10);
    expect(raftarium.playhead().time).toBe(before.time - 10);
    expect(raftarium.playhead().moment.world.time).toBeLessThanOrEqual(before.time - 10);
    raftarium.seekBy(10);
    expect(raftarium.playhead()).toEqual(before);
  });

  it('goes to the start, to the end, and to any time between', () => {
    const raftarium = runWithRequest();
    const end = eventsOf(raftarium);
    raftarium.seekStart();
    expect(eventsOf(raftarium)).toBe(0);
    raftarium.seekEnd();
    expect(eventsOf(raftarium)).toBe(end);
    raftarium.seekTime(333);
    expect(raftarium.playhead().time).toBe(333);
    raftarium.seekTime(1e9);
    expect(eventsOf(raftarium)).toBe(end);
  });

  it('jumps to elections, commits and user actions, and stays put when there is none', () => {
    const raftarium = runWithRequest();
    const kinds = () => state(raftarium).moment.world.event.facts.map(({ kind }) => kind);
    expect(raftarium.jumpToLandmark('action', -1)).toBe(true);
    expect(kinds()).toContain('client-asked');
    expect(raftarium.jumpToLandmark('commit', 1)).toBe(true);
    expect(kinds()).toContain('committed');
    expect(raftarium.jumpToLandmark('election', -1)).toBe(true);
    expect(kinds()).toContain('election-started');
    const playhead = raftarium.playhead();
    expect(raftarium.jumpToLandmark('election', -1)).toBe(false);
    expect(raftarium.playhead()).toBe(playhead);
  });

  it('replays the same run, without a new branch, when playing from the past', () => {
    const raftarium = runWithRequest();
    const { moment } = state(raftarium);
    raftarium.seekStart();
    raftarium.setSpeed(1);
    raftarium.play();
    for (let now = 0; eventsOf(raftarium) < moment.world.events; now += 100)
      raftarium.tick(16, now);
    expect(state(raftarium).branches).toHaveLength(1);
    raftarium.seekEvent(moment.world.events);
    expect(state(raftarium).moment).toEqual(moment);
  });
});

describe('A branch', () => {
  it('is created by a command in the past, and the original stays unchanged', () => {
    const raftarium = runWithRequest();
    const { moment } = state(raftarium);
    raftarium.seekTime(400);
    raftarium.dispatch(kill);
    const [first, second] = state(raftarium).branches;
    expect(state(raftarium).branch.id).toBe(second?.id);
    expect(second).toMatchObject({ parent: first?.id, fork: eventsOf(raftarium) - 1 });
    raftarium.goToBranch(first?.id ?? -1);
    raftarium.seekEnd();
    expect(state(raftarium).moment).toEqual(moment);
  });

  it('is not created by a command at the end of the run', () => {
    const raftarium = runWithRequest();
    raftarium.dispatch(kill);
    raftarium.stepEvent();
    raftarium.dispatch({ do: 'restart', node: 'S1' });
    expect(state(raftarium).branches).toHaveLength(1);
  });

  it('opens at the current time, or at its end when it is shorter', () => {
    const raftarium = runWithRequest();
    raftarium.seekTime(400);
    raftarium.dispatch(kill);
    raftarium.seekBy(1000);
    raftarium.goToBranch(0);
    expect(raftarium.playhead().time).toBe(raftarium.branch().tip.world.time);
    raftarium.seekTime(450);
    raftarium.goToBranch(1);
    expect(raftarium.playhead().time).toBe(450);
    expect(state(raftarium).moment.world.servers[0]?.status).toBe('down');
  });

  it('can be renamed', () => {
    const raftarium = runWithRequest();
    raftarium.seekTime(400);
    raftarium.dispatch(kill);
    raftarium.renameBranch(1, 'without S1');
    expect(state(raftarium).branches[1]?.name).toBe('without S1');
  });

  it('opens its parent at the fork when it is deleted while open', () => {
    const raftarium = runWithRequest();
    raftarium.seekTime(400);
    raftarium.dispatch(kill);
    const { fork } = raftarium.branch();
    raftarium.removeBranch(1);
    expect(state(raftarium).branches).toHaveLength(1);
    expect(state(raftarium)).toMatchObject({
      branch: { id: 0 },
      moment: { world: { events: fork } },
    });
  });
});

describe('A saved run', () => {
  it('reopens with the same branch, playhead, speed and selection', () => {
    const raftarium = runWithRequest();
    raftarium.seekTime(400);
    raftarium.dispatch(kill);
    raftarium.seekBy(37);
    raftarium.setSpeed(1 / 10);
    raftarium.select({ kind: 'node', id: 'S3' });
    const { run, view } = toRunDocument(raftarium);
    const read = parseScenario(JSON.parse(JSON.stringify(toRunFileJson(run, view))));
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const other = createStore();
    expect(openRunDocument(other, read.value)).toEqual([]);
    expect(other.playhead()).toEqual(raftarium.playhead());
    expect(other.run().toData()).toEqual(raftarium.run().toData());
    expect(state(other)).toMatchObject({
      speed: 1 / 10,
      selection: { kind: 'node', id: 'S3' },
      branch: { id: 1 },
      playing: false,
    });
  });
});

describe('window.raftarium', () => {
  it('advances, seeks, dispatches, plays and pauses the run', async () => {
    const raftarium = createStore();
    const api = createConsoleApi(raftarium);
    await api.advance(1000);
    expect(api.span()).toEqual([0, 1000]);
    expect(api.world().servers.some(({ node }) => node.leadership !== null)).toBe(true);
    await api.seek(100);
    expect(api.world().time).toBeLessThanOrEqual(100);
    await api.seek(1500);
    expect(api.span()).toEqual([0, 1500]);
    await api.seek(100);
    expect(api.dispatch(kill).facts).toMatchObject([{ kind: 'killed', node: 'S1' }]);
    api.play();
    expect(state(raftarium).playing).toBe(true);
    api.pause();
    expect(state(raftarium).playing).toBe(false);
  });

  it.each([-1, NaN, Infinity])('rejects a duration of %d ms', (ms) => {
    const api = createConsoleApi(createStore());
    expect(() => api.advance(ms)).toThrow(RangeError);
    expect(() => api.seek(ms)).toThrow(RangeError);
  });

  it('rejects a duration above the limit', () => {
    expect(() => createConsoleApi(createStore()).advance(1e12)).toThrow(
      'at most 100000000 ms at once',
    );
  });

  it.each([
    [{ do: 'nonsense' }, `do: ${expected.action}`],
    [{ do: 'kill', node: 'S9' }, `node: ${expected.node}`],
    [{ do: 'request', to: 'leader', command: { a: 1 } }, `command: ${expected.command}`],
    ['kill', expected.object],
    [null, expected.object],
  ])('rejects the command %j with a reason, and changes nothing', (command, why) => {
    const raftarium = createStore();
    const before = raftarium.playhead();
    expect(() => createConsoleApi(raftarium).dispatch(command as SimulationCommand)).toThrow(why);
    expect(raftarium.playhead()).toBe(before);
    expect(raftarium.branch().actions).toEqual([]);
  });
});

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { spaceTimeViewOf } from '../../../../src/app/diagrams/space-time/space-time-view.js';
import {
  playheadPosition,
  timelineFoldingOf,
} from '../../../../src/app/diagrams/timeline/time-window.js';
import { watchTrial } from '../../../../src/app/features/controls/setup/watch-trial.js';
import { foldsOf, type FoldingState } from '../../../../src/app/store/playback/folds.js';
import { DEFAULT_PLAYBACK_SPEED } from '../../../../src/app/store/state/playback-speeds.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { ETCD_CAPABILITIES } from '../../../../src/core/raft/capabilities.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import type { NumberRange } from '../../../../src/core/simulation/settings.js';
import type { Origin } from '../../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../../src/core/util/progress-generators.js';
import { hasCrash, runCrashTrials } from '../../../../src/teaching/trials/crash-trials.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, isolate, timeOut, write } from '../../../support/short-runs.js';
import { playFramesUntil, stepThrough } from '../../../support/talks.js';

// A busy machine must not cut frames short.
beforeEach(() => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  return () => clock.mockRestore();
});

const clusterWith = (electionTimeout: NumberRange = [1000, 2000]): Origin => ({
  seed: 3,
  capabilities: ETCD_CAPABILITIES,
  settings: { electionTimeout },
});

const open = (origin = clusterWith()) => createRaftarium(origin, returningVisitorPreferences);

/** Returns a page on which S1 leads, right after some actions at 500 ms. */
function after(...actions: readonly SimulationCommand[]): Raftarium {
  const page = open();
  page.dispatch(timeOut('S1'));
  page.seekBy(500);
  for (const action of actions) page.dispatch(action);
  return page;
}

const stateOf = (page: Raftarium) => page.store.getState();
const waitsOf = (state: FoldingState) => foldsOf(state).filter(({ isWait }) => isWait);

/** Plays until a fact of some kind, and returns the real ms that this takes. */
function playUntil(page: Raftarium, kind: string): number {
  const known = page.playhead().moment.feed.length;
  page.play();
  return playFramesUntil(page, () =>
    page
      .playhead()
      .moment.feed.slice(known + 1)
      .some(({ fact }) => fact.kind === kind),
  );
}

describe.each([
  ['the first election', () => open(), 'pre-vote-started'],
  ['an election after a crash', () => after(crash('S1')), 'pre-vote-started'],
  ['an election after a partition', () => after(isolate('S1')), 'pre-vote-started'],
  ['the timeout of a follower that is cut off', () => after(isolate('S2')), 'pre-vote-started'],
  ['a leader to step down', () => after(crash('S2'), crash('S3')), 'stepped-down'],
])('With etcd’s timing, the wait for %s', (_, start, kind) => {
  it('plays in a few seconds, at an unchanged speed', () => {
    const page = start();
    expect(playUntil(page, kind)).toBeLessThan(7000);
    expect(stateOf(page).speed).toBe(DEFAULT_PLAYBACK_SPEED);
  });

  it('ends before its timer expires, and is folded on the timeline and in Space-time', () => {
    const page = start();
    const from = page.playhead().time;
    playUntil(page, kind);
    const [state, to] = [stateOf(page), page.playhead().moment.feed.last()!.at];
    expect(waitsOf(state)[0]?.to).toBe(to - 60);
    const view = spaceTimeViewOf(state, { width: 1000, em: 16 }, playheadPosition(page));
    for (const folding of [timelineFoldingOf(state), view.folding])
      expect(folding(to) - folding(from)).toBeLessThan(200);
  });
});

describe('A long wait', () => {
  it.each([
    [[300, 300], 0],
    [[301, 301], 1],
    [[10_000, 10_000], 1],
    [[10_000, 10_001], 0],
  ] as const)('with timeouts of %j ms is folded %i times', (timeouts, count) => {
    expect(waitsOf(stateOf(open(clusterWith(timeouts))))).toHaveLength(count);
  });

  it('does not begin while a leader reaches every server', () => {
    expect(waitsOf(stateOf(after(write(1))))).toEqual([]);
  });

  it('ends when the user acts', () => {
    const page = open();
    page.seekBy(400);
    page.dispatch(timeOut('S1'));
    expect(waitsOf(stateOf(page))[0]).toMatchObject({ from: 30, to: 400 });
  });

  it('ends before a waiting client gives up', () => {
    const page = after(crash('S2'), crash('S3'), write(1));
    expect(waitsOf(stateOf(page))).toMatchObject([{ to: 1440 }]);
  });

  it('does not begin between frequent automatic requests', () => {
    const page = after({ do: 'stream', to: 'leader', every: 200 }, crash('S1'));
    expect(waitsOf(stateOf(page))).toEqual([]);
  });

  it('is shown in full without skipping, in a challenge, in a lesson and for real servers', () => {
    const state = stateOf(open());
    const others = [
      { preferences: { skipQuiet: false } },
      { runDescription: { name: null, challenge: {} } },
      { runDescription: { name: null, lesson: { part: 0, parts: [] } } },
      { branch: { ...state.branch, tip: { ...state.branch.tip, isObserved: true } } },
    ];
    expect(others.flatMap((other) => waitsOf({ ...state, ...other } as FoldingState))).toEqual([]);
  });

  it.each([
    [[isolate('S2')], 'pre-vote-started'],
    [[crash('S2'), crash('S3')], 'stepped-down'],
  ])('is no step after %j, although heartbeats go on in it', (actions, kind) => {
    const page = after(...actions);
    playUntil(page, kind);
    const [{ from, to } = { from: 0, to: Infinity }] = waitsOf(stateOf(page));
    const times = stepThrough(page, () => page.playhead().time);
    expect(times.filter((time) => time > from && time <= to)).toEqual([]);
  });

  it('is folded in a trial from Setup’s plot, which plays at the default speed', async () => {
    const [trial] = runGeneratorToEnd(runCrashTrials(clusterWith(), 3))
      .filter(hasCrash)
      .filter(({ duration }) => duration > 1200);
    const page = open();
    await watchTrial(page, trial!, 0);
    expect(stateOf(page)).toMatchObject({ speed: DEFAULT_PLAYBACK_SPEED, playing: true });
    expect(page.playhead().time).toBe(trial!.crashAt - 30);
    expect(waitsOf(stateOf(page))).toHaveLength(1);
  });
});

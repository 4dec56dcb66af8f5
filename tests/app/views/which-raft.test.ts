import { expect, it } from 'vitest';
import { enDifferences } from '../../../src/i18n/en/differences.js';
import { enWhichRaft } from '../../../src/i18n/en/which-raft.js';
import {
  areCompatible,
  AS_ETCD,
  CAPABILITIES,
  complete,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { differenceOf } from '../../../src/teaching/scenarios/differences.js';
import { firstMembersOf } from '../../../src/core/simulation/first-members.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { beginCluster } from '../../../src/app/features/settings/cluster.js';
import { newRun } from '../../../src/app/features/settings/runs.js';
import { callsIn } from '../../../src/app/features/capabilities/call-layout.js';
import { chartIn } from '../../../src/app/features/capabilities/chart-layout.js';
import { flipped, kindOf } from '../../../src/app/features/capabilities/choice.js';
import {
  createDuet,
  SIDES,
  type Side,
} from '../../../src/app/features/capabilities/paired-runs.js';
import { preferences } from '../../support/preferences.js';

it('Toggling a capability also updates its requirements, its dependents and the capabilities it excludes', () => {
  const leases = flipped([], 'lease-reads');
  expect(leases).toEqual(['no-op', 'check-quorum', 'read-index', 'lease-reads']);
  expect(flipped(leases, 'no-op')).toEqual(['check-quorum']);
  expect(kindOf({ preset: 'figure-2', capabilities: AS_ETCD })).toBe('etcd');
  for (const name of CAPABILITIES) {
    const on = flipped(AS_ETCD, name);
    expect(on.includes(name)).toBe(!AS_ETCD.includes(name));
    expect([complete(on), areCompatible(on)]).toEqual([on, true]);
    expect(kindOf({ preset: 'figure-2', capabilities: on })).toBe('own');
  }
});

it('Capabilities and initial members survive a new seed or cluster size while they still apply', () => {
  const raftarium = createRaftarium({ seed: 1, nodes: 5 }, preferences);
  const world = () => raftarium.playhead().moment.world;
  beginCluster(raftarium, { capabilities: AS_ETCD, members: ['S1', 'S2', 'S5'] });
  newRun(raftarium);
  beginCluster(raftarium, { nodes: 4 });
  expect([world().capabilities, firstMembersOf(world())]).toEqual([
    AS_ETCD,
    { members: ['S1', 'S2'] },
  ]);
  beginCluster(raftarium, { capabilities: [] });
  expect(raftarium.branch().actions.at(-1)?.timed.command).toStrictEqual({
    do: 'cluster',
    nodes: 4,
    preset: 'figure-2',
  });
});

it.each(CAPABILITIES)(
  'Both compared runs for %s follow one clock, and end where their charts end',
  (name) => {
    const duet = createDuet(differenceOf(name), preferences);
    const halves = SIDES.map((side) => duet.halves[side]);
    const times = () => halves.map(({ raftarium }) => raftarium.playhead().time);
    duet.toggle();
    while (duet.clock.getState().playing) duet.tick(777.7);
    expect(times()).toEqual([duet.to, duet.to]);
    for (const { raftarium, story } of halves) {
      expect(raftarium.playhead().moment.world.events).toBe(story.last.world.events);
    }
    duet.step(-1);
    expect(duet.clock.getState().time).toBeLessThan(duet.to);
    expect(times()).toEqual(SIDES.map(() => duet.clock.getState().time));
  },
);

it('The chart data names the nodes that are cut off', () => {
  const { story } = createDuet(differenceOf('pre-vote'), preferences).halves.with;
  expect(story.cuts.map(({ apart }) => apart)).toEqual([['S1']]);
});

it('The chart data includes the requests that find no leader', () => {
  const runs = differenceOf('transfer');

  const { calls } = createDuet(runs, preferences).halves.without.story;
  const unserved = calls.filter(({ answer }) => answer === null || !('result' in answer));
  expect(enDifferences.transfer.without.title).toContain(`${unserved.length} of ${calls.length}`);
});

/** The calls in a chart of this width in px. */
function drawn(name: CapabilityName, side: Side, width: number) {
  const duet = createDuet(differenceOf(name), preferences);
  const { story } = duet.halves[side];
  return callsIn(story.calls, chartIn(story, duet, { width, height: 150 }, 16), enWhichRaft);
}

it('A stale read is marked, and keeps its label in a narrow chart', () => {
  const stale = SIDES.map((side) =>
    drawn('read-index', side, 200).flatMap(({ state, label }) =>
      state === 'stale' ? [label?.text] : [],
    ),
  );
  expect(stale).toEqual([[enWhichRaft.stale('→ 1')], []]);
});

it('Requests that wait at the same time have their own lines, labelled at their start', () => {
  const calls = drawn('check-quorum', 'without', 450);
  expect(calls.map(({ isRaised }) => isRaised)).toEqual([true, false]);
  for (const { left, label } of calls) expect(label!.x + label!.width / 2).toBeCloseTo(left);
});

it('A read’s label keeps its duration when there is no room for its command', () => {
  const labels = drawn('lease-reads', 'without', 370).map(({ label }) => label?.text);
  expect(new Set(labels)).toEqual(new Set([enWhichRaft.answered('→ 1', 40)]));
});

import { expect, it } from 'vitest';
import { enCapabilityComparisons } from '../../../../../src/i18n/en/capability-comparisons.js';
import { enCapabilities } from '../../../../../src/i18n/en/capabilities.js';
import {
  areCapabilitiesCompatible,
  ETCD_CAPABILITIES,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../../src/core/raft/capabilities.js';
import { comparisonForCapability } from '../../../../../src/teaching/scenarios/capability-comparisons.js';
import { Run } from '../../../../../src/core/history/run.js';
import { initialMembersOf } from '../../../../../src/core/simulation/initial-members.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { startRunWithNewSeed } from '../../../../../src/app/features/controls/setup/start-run-with-new-seed.js';
import { layOutClientRequests } from '../../../../../src/app/features/course/comparison/client-request-layout.js';
import { collectChartData } from '../../../../../src/app/features/course/comparison/comparison-chart-data.js';
import {
  comparisonStopHeadline,
  describeComparison,
} from '../../../../../src/app/features/course/comparison/comparison-text.js';
import { runGeneratorToEnd } from '../../../../../src/core/util/progress-generators.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { layOutComparisonChart } from '../../../../../src/app/features/course/comparison/comparison-chart-layout.js';
import {
  withCapabilityToggled,
  raftVariantOf,
} from '../../../../../src/app/features/controls/capabilities/raft-variants.js';
import {
  loadPairedRuns,
  preparedComparisonOf,
} from '../../../../../src/app/features/course/comparison/paired-runs.js';
import {
  COMPARISON_SIDES,
  type ComparisonSide,
} from '../../../../../src/teaching/comparison/run-pair.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const pairOf = (name: CapabilityName) =>
  runGeneratorToEnd(loadPairedRuns(preparedComparisonOf(name), returningVisitorPreferences));

it('Learners are switched on and off with a way to make them voters', () => {
  const learners = withCapabilityToggled([], 'learners');
  expect(learners).toEqual(['no-op', 'learners', 'single-server']);
  const joint = withCapabilityToggled(learners, 'joint-consensus');
  expect(joint).toEqual(['no-op', 'learners', 'joint-consensus']);
  expect(withCapabilityToggled(['no-op', 'joint-consensus'], 'learners')).toEqual(joint);
  expect(withCapabilityToggled(joint, 'joint-consensus')).toEqual(['no-op']);
  expect(withCapabilityToggled(['pre-vote', 'learners'], 'pre-vote')).toEqual(['learners']);
});

it('Toggling a capability also updates its requirements, its dependents and the capabilities it excludes', () => {
  const leases = withCapabilityToggled([], 'lease-reads');
  expect(leases).toEqual(['no-op', 'check-quorum', 'read-index', 'lease-reads']);
  expect(withCapabilityToggled(leases, 'no-op')).toEqual(['check-quorum']);
  expect(raftVariantOf({ preset: 'figure-2', capabilities: ETCD_CAPABILITIES })).toBe('etcd');
  for (const name of CAPABILITY_NAMES) {
    const enabled = withCapabilityToggled(ETCD_CAPABILITIES, name);
    expect(enabled.includes(name)).toBe(!ETCD_CAPABILITIES.includes(name));
    expect([withRequiredCapabilities(enabled), areCapabilitiesCompatible(enabled)]).toEqual([
      enabled,
      true,
    ]);
    expect(raftVariantOf({ preset: 'figure-2', capabilities: enabled })).toBe('own');
  }
});

it('Capabilities and initial members survive a new seed', () => {
  const cluster = { capabilities: ETCD_CAPABILITIES, members: ['S1', 'S2', 'S5'] };
  const raftarium = createRaftarium({ seed: 1, nodes: 5, ...cluster }, returningVisitorPreferences);
  startRunWithNewSeed(raftarium);
  const { world } = raftarium.playhead().moment;
  expect({ capabilities: world.capabilities, ...initialMembersOf(world) }).toEqual(cluster);
});

it('A comparison suspends the run until Exit, and ends when another run opens', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  raftarium.play();
  raftarium.setPresenting(true);
  raftarium.setComparison('pre-vote');
  raftarium.tick(100, 100);
  expect(raftarium.playhead().time).toBe(0);
  raftarium.exit();
  expect(raftarium.store.getState()).toMatchObject({ comparison: null, presenting: true });
  raftarium.tick(100, 200);
  expect(raftarium.playhead().time).toBeGreaterThan(0);
  raftarium.setComparison('pre-vote');
  raftarium.startNewRun({ seed: 2 });
  expect(raftarium.store.getState().comparison).toBeNull();
});

it.each(CAPABILITY_NAMES)(
  'Both compared runs for %s follow one clock, and end where their charts end',
  { tags: 'slow' },
  (name) => {
    const pair = pairOf(name);
    const halves = COMPARISON_SIDES.map((side) => pair.sides[side]);
    const times = () => halves.map(({ raftarium }) => raftarium.playhead().time);
    pair.toggle();
    while (pair.clock.getState().playing) pair.tick(777.7);
    expect(times()).toEqual([pair.to, pair.to]);
    for (const { raftarium, chartData } of halves) {
      expect(raftarium.playhead().moment.world.events).toBe(chartData.lastMoment.world.events);
    }
    pair.step(-1);
    expect(pair.clock.getState().time).toBeLessThan(pair.to);
    expect(times()).toEqual(COMPARISON_SIDES.map(() => pair.clock.getState().time));
  },
);

it('Stepping through Snapshots visits the stops of both scenarios, including the installation', () => {
  const pair = pairOf('snapshots');
  const titles = [];
  for (pair.step(1); pair.clock.getState().time < pair.to; pair.step(1)) {
    const { title } = comparisonStopHeadline(
      pair,
      describeComparison(pair, null, en, 'en'),
      en,
      'en',
    )!;
    const { snapshot } = pair.sides.with.raftarium.playhead().moment.world.servers[2]!.node.log;
    if (snapshot !== null) titles.push(title);
  }
  expect(titles).toEqual([expect.stringMatching(/^With it: S3 installs/), expect.any(String)]);
});

it.each(CAPABILITY_NAMES)('The comparison for %s has from three to ten stops', (name) => {
  const times = new Set(
    Object.values(comparisonForCapability(name).stops)
      .flat()
      .map(({ at }) => at),
  );
  expect(times.size).toBeGreaterThanOrEqual(3);
  expect(times.size).toBeLessThanOrEqual(10);
});

it.each(CAPABILITY_NAMES)(
  'The first headline for %s claims only faults that have begun',
  (name) => {
    const { setup } = enCapabilityComparisons[name];
    const { sides } = pairOf(name);
    const { servers, cuts } = sides.with.raftarium.playhead().moment.world;
    const claims = [/is down/.test(setup), /(is|are) cut off|can’t reach|no longer/.test(setup)];
    const facts = [servers.some(({ status }) => status === 'down'), cuts.length > 0];
    expect(claims.map((claim, i) => claim && !facts[i])).toEqual([false, false]);
  },
);

it('The chart data names the nodes that are cut off', () => {
  const { chartData } = pairOf('pre-vote').sides.with;
  expect(chartData.cuts.map(({ isolated }) => isolated)).toEqual([['S1']]);
});

it('The chart data includes the requests that find no leader', () => {
  const { calls } = pairOf('transfer').sides.without.chartData;
  const unserved = calls.filter(({ answer }) => answer === null || !('result' in answer));
  expect(enCapabilityComparisons.transfer.without.title).toContain(
    `${unserved.length} of ${calls.length}`,
  );
});

/** The calls in a chart of this width in px. */
function layOutCalls(name: CapabilityName, side: ComparisonSide, width: number) {
  const pair = pairOf(name);
  const { chartData } = pair.sides[side];
  return layOutClientRequests(
    chartData.calls,
    layOutComparisonChart(chartData, { width, height: 150 }, 16),
    enCapabilities,
  );
}

it('A stale read is marked, and keeps its label in a narrow chart', { tags: 'slow' }, () => {
  const stale = COMPARISON_SIDES.map((side) =>
    layOutCalls('read-index', side, 200).flatMap(({ state, label }) =>
      state === 'stale' ? [label?.text] : [],
    ),
  );
  expect(stale).toEqual([[enCapabilities.stale('→ 1')], []]);
});

it.each([
  ['x', true],
  ['y', false],
])('A read of x that misses a write to %s is stale: %s', (key, isStale) => {
  const run = new Run({
    seed: 1,
    agenda: [
      { at: 0, command: { do: 'time-out', node: 'S1' } },
      { at: 100, command: { do: 'partition', groups: [['S3']] } },
      { at: 100, command: { do: 'request', to: 'S1', command: `SET ${key} = 1` } },
      { at: 180, command: { do: 'request', to: 'S3', command: 'GET x', read: 'local' } },
    ],
  });
  expect(
    runGeneratorToEnd(collectChartData({ run, branch: 0, offset: 0 }, 50, 200)).calls.map(
      (call) => call.isStale,
    ),
  ).toEqual([false, isStale]);
});

it('Requests that wait at the same time have their own lines, labelled at their start', () => {
  const calls = layOutCalls('check-quorum', 'without', 450);
  expect(calls.map(({ isRaised }) => isRaised)).toEqual([true, false]);
  for (const { left, label } of calls) expect(label!.x + label!.width / 2).toBeCloseTo(left);
});

it('A read’s label keeps its duration when there is no room for its command', () => {
  const labels = layOutCalls('lease-reads', 'without', 370).map(({ label }) => label?.text);
  expect(new Set(labels)).toEqual(new Set([enCapabilities.answered('→ 1', 40)]));
});

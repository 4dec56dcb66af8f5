import { expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import {
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import {
  listTrials,
  playTrial,
  searchForMissedGoal,
} from '../../../src/teaching/model-check/search-progress.js';
import { capabilitiesToSearch } from '../../../src/teaching/model-check/searched-capabilities.js';
import { sampleSize } from '../../support/sample-size.js';

const search = (edits: LineEdits, nodes: readonly number[]) =>
  runGeneratorToEnd(
    searchForMissedGoal({ edits, capabilities: capabilitiesToSearch(edits), nodes }),
  );

it('finds a follower that never applies a write', () => {
  expect(search({ 'follower-commit': 'commitIndex' }, [2]).stall).toMatchObject({
    kind: 'no-apply',
    server: 'S2',
  });
});

it('finds a transfer that blocks all writes', () => {
  expect(search({ 'transfer-fails': 'false' }, [3]).stall?.kind).toBe('no-write');
});

it('reports a server that crashes in a trial as a crash', () => {
  expect(search({ 'skips-no-op': 'false' }, [3])).toMatchObject({
    broken: { violation: 'panic' },
    stall: null,
  });
});

it.each<LineEdits>([
  { 'next-index': '1' },
  { 'election-timeout': '10 * random' },
  { 'heartbeat-interval': '140' },
  { 'heartbeat-entries': 'min(1, missing)' },
  { 'transfer-fails': 'waited ≥ 5 * electionTimeout' },
  { 'keeps-entries': 'false' },
  { lease: '0' },
])('finds nothing with %j, which at most slows the cluster down', { tags: 'slow' }, (edits) => {
  expect(search(edits, [3, 4])).toEqual({ broken: null, stall: null });
});

const allBut = (name: CapabilityName) => CAPABILITY_NAMES.filter((other) => other !== name);

// A trial that correct Raft passes only by luck would accuse an edit that merely changes the timing.
it.each([
  [[]],
  ...CAPABILITY_NAMES.map((name) => [[name]]),
  [allBut('single-server')],
  [allBut('joint-consensus')],
] as [CapabilityName[]][])(
  'Correct Raft with %j reaches every goal of every trial',
  { tags: 'slow', timeout: 120_000 },
  (names) => {
    const capabilities = withRequiredCapabilities(names);
    const missed = Array.from({ length: sampleSize(2, 70) }, (_, i) =>
      listTrials({ nodes: [3, 4, 2, 5, 7, 1, 9][i % 7]!, edits: {}, capabilities }, 1 + 20 * i),
    )
      .flat()
      .filter(({ trial, start }) => runGeneratorToEnd(playTrial(new DrivenRun(start), trial)));
    expect(missed).toEqual([]);
  },
);

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import type { NodeId } from '../../../src/core/raft/node.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { SimulatedProcesses, type EventArrival } from '../../support/simulated-processes.js';
import { arrivalsWhenAttachedLate, type Absence } from '../../support/late-attach.js';
import { playLiveRun } from '../../support/live-runs.js';

const NODES: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** An action on a cluster, and the following time in ms. */
type Action = readonly [what: 'write' | 'kill-leader' | 'restart' | 'isolate' | 'heal', ms: number];

const node = fc.constantFrom(...NODES);

const steps: fc.Arbitrary<readonly Action[]> = fc.array(
  fc.tuple(
    fc.constantFrom('write', 'write', 'kill-leader', 'restart', 'restart', 'isolate', 'heal'),
    fc.integer({ min: 0, max: 700 }),
  ),
  { minLength: 5, maxLength: 25 },
);

/** Periods in which a page cannot reach a process, in ms since the start of the run. */
const absences: fc.Arbitrary<readonly Absence[]> = fc.array(
  fc.record({ node, from: fc.nat(5000), until: fc.nat(8000) }),
  { maxLength: 4 },
);

/** A cluster that saves everything to disk, so that no faults can break a safety property. */
function simulate(seed: number, actions: readonly Action[]): readonly EventArrival[] {
  const processes = new SimulatedProcesses({ seed, preset: 'figure-2' });
  for (const [i, [what, ms]] of actions.entries()) {
    const leader = findLeader(processes.world)?.id;
    const id = NODES[i % NODES.length] ?? '';
    if (what === 'write') processes.apply({ do: 'request', to: 'leader', command: `SET x = ${i}` });
    if (what === 'kill-leader' && leader !== undefined)
      processes.apply({ do: 'kill', node: leader });
    if (what === 'restart') for (const one of NODES) processes.apply({ do: 'restart', node: one });
    if (what === 'isolate') processes.apply({ do: 'partition', groups: [[id]] });
    if (what === 'heal') processes.apply({ do: 'heal-all' });
    processes.advanceBy(ms);
  }
  return processes.arrivals;
}

describe('A live run of a correct cluster', { tags: 'slow' }, () => {
  it('reports no violation when the page attaches late or loses contact with nodes', async () => {
    await fc.assert(
      fc.property(fc.nat(9999), steps, fc.nat(6000), absences, (seed, actions, since, outages) => {
        const run = playLiveRun(arrivalsWhenAttachedLate(simulate(seed, actions), since, outages));
        expect(run.tip.safety.violations).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });
});

/** Every server reports that it leads the same term. */
function violationsOfThreeLeaders(inferred: boolean) {
  const processes = new SimulatedProcesses({ seed: 1 }).advanceBy(1000);
  const steps = processes.arrivals.flatMap(({ heard }) =>
    heard.kind === 'step' ? [heard.step] : [],
  );
  const leadership = { nextIndex: {}, matchIndex: {}, heartbeatTimer: null };
  const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
  for (const { node, boot, at, seq } of steps)
    if (seq === 1) run.recordConnection(node, { boot, now: at, inferred }, at);
  for (const step of steps) {
    const state = { ...step.state, ...(step.state.leaderId !== null && { leadership }) };
    run.enqueue({ kind: 'step', step: { ...step, state } }, step.at);
  }
  const end = steps.at(-1)?.at ?? 0;
  for (let wait = 0; wait < 3000; wait += 100) run.processEvents(end + wait);
  return run.tip.safety.violations;
}

describe('A state that is inferred from messages', () => {
  it('is never checked for violations', () => {
    expect(violationsOfThreeLeaders(false)).not.toEqual([]);
    expect(violationsOfThreeLeaders(true)).toEqual([]);
  });
});

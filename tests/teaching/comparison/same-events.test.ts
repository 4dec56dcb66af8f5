import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { BranchOfRun } from '../../../src/core/history/repeat-branch.js';
import { Run } from '../../../src/core/history/run.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { arbitraryCapabilities } from '../../support/capability-fault-scripts.js';
import { compareOrThrow } from '../../support/compared-runs.js';
import { arbitraryMixedScript, playMixedScript } from '../../support/mixed-runs.js';
import { arbitraryFaultyOrigin } from '../../support/random-runs.js';
import { runCount } from '../../support/sample-size.js';

/** Every event of a branch up to a time, with its time, its source and its results. */
function eventsOf({ run, branch }: BranchOfRun, to: number): readonly string[] {
  const events: string[] = [];
  for (let moment = run.at(branch, 0); run.nextAt(branch, moment) <= to;) {
    moment = run.next(branch, moment);
    const { time, event } = moment.world;
    // A refused command about a message that does not exist has no counterpart to name.
    const isRefused = event.facts[0]?.kind === 'command-refused';
    events.push(`${time} ${JSON.stringify(isRefused ? event.facts : event)}`);
  }
  return events;
}

/** Repeats a run with no change, and returns what the repetition and the original must have in common. */
function repeatUnchanged(own: BranchOfRun): readonly [repetition: object, original: object] {
  const data = own.run.toData();
  const comparison = compareOrThrow(own, {});
  const { without, with: repeated, to } = comparison;
  const { marks, offset, summary } = repeated;
  return [
    {
      data: own.run.toData(),
      events: eventsOf(repeated, to),
      marks,
      offset,
      summary,
    },
    {
      data,
      events: eventsOf(own, to),
      marks: without.marks,
      offset: 0,
      summary: without.summary,
    },
  ];
}

const node = fc.constantFrom('S1', 'S2', 'S3');

const userCommand = fc.oneof(
  fc.record({ do: fc.constantFrom('kill', 'restart', 'isolate', 'time-out', 'thaw'), node }),
  fc.constantFrom<SimulationCommand[]>(
    { do: 'heal-all' },
    { do: 'request', to: 'leader', command: 'SET x = 7' },
    { do: 'stream', to: 'leader', every: 40 },
    { do: 'weather', strength: 0.5 },
    { do: 'configure', settings: { loss: 0.3, electionTimeout: [100, 200] } },
    { do: 'cluster', nodes: 3, preset: 'memory-only' },
    { do: 'mistake', mistake: null, node: null },
  ),
);

it('Repeating a script and actions with unchanged settings gives the same events', async () => {
  const actions = fc.array(fc.tuple(fc.nat(60), fc.nat(9), userCommand), { maxLength: 8 });
  const capabilities = fc.oneof(fc.constant([]), arbitraryCapabilities);
  await fc.assert(
    fc.property(arbitraryFaultyOrigin, capabilities, actions, (origin, names, steps) => {
      const run = new Run({ ...origin, capabilities: names });
      for (const [events, wait, command] of steps) {
        for (let i = 0; i < events; i++) run.next(0, run.branch(0).tip);
        const { tip } = run.branch(0);
        run.addAction(0, tip, { at: tip.world.time + (wait > 5 ? wait : 0), command });
      }
      const [repetition, original] = repeatUnchanged({ run, branch: 0 });
      expect(repetition).toEqual(original);
    }),
    { numRuns: runCount(15, 1000) },
  );
});

it('Repeating a run by hand, with branches and Undo, with unchanged settings gives the same events', async () => {
  await fc.assert(
    fc.property(arbitraryMixedScript, (script) => {
      const page = playMixedScript(script);
      const [repetition, original] = repeatUnchanged({ run: page.run(), branch: page.branch().id });
      expect(repetition).toEqual(original);
    }),
    { numRuns: runCount(10, 1000) },
  );
});

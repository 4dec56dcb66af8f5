import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import type { TraceViolation } from '../../../src/external/judge/violation.js';
import { judgeTrace } from '../../../src/external/judge/judge-trace.js';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { FIGURE_2_BUG_NAMES, type BugName } from '../../../src/core/edits/bugs.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import type { RaftFact } from '../../../src/core/raft/facts.js';
import { roleOf } from '../../../src/core/raft/node.js';
import { toSimulatedMoment } from '../../../src/external/trace-replay/resume-simulation.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import type { World } from '../../../src/core/simulation/world.js';
import type { SingleClusterTrace } from '../../../src/external/traces/trace.js';
import {
  WorldCollectingRun,
  playFaultScript,
  arbitraryFaultScript,
} from '../../support/fault-scripts.js';
import { parseTraceTexts, formatOwnTrace, simulateWorlds } from '../../support/traces.js';

/** All moments of a recording. */
function momentsOf(
  recording: SingleClusterTrace | undefined,
  violations: readonly TraceViolation[] = [],
) {
  const builder = runGeneratorToEnd(prepareTraceReplay(recording!, violations));
  const moments = [builder.first];
  for (let after = builder.after(builder.first); after !== null;) {
    moments.push(after);
    after = builder.after(after);
  }
  return moments;
}

/** The same run, read from its own recording. */
function replayedMoments(worlds: readonly World[]): readonly Moment[] {
  const [recording] = parseTraceTexts(formatOwnTrace(worlds)).recordings;
  return momentsOf(recording);
}

/** The recorded parts of a server's state. */
const statesIn = ({ servers }: World) =>
  servers.map(({ id, status, node }) => {
    const { currentTerm, votedFor, log, commitIndex } = node;
    const known = [id, currentTerm, votedFor, log.length, log.last()?.command];
    return status === 'down' ? [...known, 'down'] : [...known, roleOf(node), commitIndex];
  });

/** The last world at each time. */
const lastOfEach = (worlds: readonly World[]) =>
  worlds.filter(({ time }, i) => worlds[i + 1]?.time !== time);

/** Facts with their compared values. Waiting times and receivers are left out, because no state contains them. */
const KINDS: readonly RaftFact['kind'][] = [
  'became-leader',
  'vote-granted',
  'vote-refused',
  'append-refused',
  'entries-deleted',
  'committed',
  'commit-learned',
  'term-adopted',
];
const comparedFacts = (worlds: readonly World[]) =>
  worlds.flatMap(({ time, event }) =>
    event.facts
      .filter(({ kind }) => (KINDS as readonly string[]).includes(kind))
      .map((fact) => [time, fact]),
  );

describe('a simulated run that is replayed from its trace', { tags: 'slow' }, () => {
  it('has the same states at every time, under random faults', async () => {
    await fc.assert(
      fc.property(arbitraryFaultScript, (one) => {
        const run = new WorldCollectingRun({ seed: one.seed, nodes: one.nodes });
        playFaultScript(one, run);
        const replayed = replayedMoments(run.worlds).map(({ world }) => world);
        const worlds = lastOfEach(run.worlds);
        let i = 0;
        const same = worlds.map(({ time }) => {
          while ((replayed[i + 1]?.time ?? Infinity) <= time) i++;
          return replayed[i]!;
        });
        expect(same.map(statesIn).join('\n')).toBe(worlds.map(statesIn).join('\n'));
      }),
      { numRuns: 6 },
    );
  });

  // No recording shows how often one voter was counted.
  const shown = FIGURE_2_BUG_NAMES.filter((name) => name !== 'votes-counted-twice');

  it.each(shown as BugName[])(
    'has the same facts, including the flags on wrong steps, with the bug %s',
    (bug) => {
      const worlds = simulateWorlds(runSetupOfRepro(bug, BUG_REPROS[bug]), 1500);
      expect(comparedFacts(replayedMoments(worlds).map(({ world }) => world))).toEqual(
        comparedFacts(worlds),
      );
    },
  );
});

describe('a trace with only roles and terms', () => {
  it('is replayed without inventing votes', () => {
    const text = [
      '000007 TIMR S0 Resetting ELT to 320 ms',
      '000008 TIMR S1 Resetting ELT to 200 ms',
      '000009 TIMR S2 Resetting ELT to 340 ms',
      '002000 TERM S1 Converting to Candidate, calling election T:1',
      '002030 VOTE S0 Granting vote to S1 at T1',
      '002050 TERM S1 Converting to Leader at T1',
    ].join('\n');
    const [recording] = parseTraceTexts(text).recordings;
    const { feed } = momentsOf(recording).at(-1)!;
    expect([...feed].map(({ fact }) => fact)).toMatchObject([
      { kind: 'election-started', node: 'S1', term: 1 },
      { kind: 'became-leader', node: 'S1', votes: 0 },
    ]);
  });
});

describe('a trace with impossible values', { tags: 'slow' }, () => {
  const lines = readFileSync('tests/external/judge/samples/half.ndjson', 'utf8').trim().split('\n');
  const corruption = fc.record({
    line: fc.nat(lines.length - 1),
    number: fc.nat(30),
    by: fc.constantFrom('0', '7', '1000000', '9007199254740991', '-1', 'null', '"x"'),
  });

  it('can be replayed, and resumed in the simulation', async () => {
    await fc.assert(
      fc.property(fc.array(corruption, { minLength: 1, maxLength: 20 }), (corruptions) => {
        const damaged = [...lines];
        for (const { line, number, by } of corruptions) {
          let at = 0;
          damaged[line] = damaged[line]!.replaceAll(/(?<=[:,[])-?\d+(?=[,\]}])/g, (is) =>
            at++ === number ? by : is,
          );
        }
        const trace = parseTraceTexts(damaged.join('\n'));
        const { violations } = judgeTrace(trace);
        for (const recording of trace.recordings) {
          const moments = momentsOf(recording, violations);
          const from = toSimulatedMoment(moments[Math.floor(moments.length / 2)]!);
          let moment = from;
          for (let i = 0; i < 20; i++) moment = nextMoment(moment);
          expect(moment.world.time).toBeGreaterThanOrEqual(from.world.time);
        }
      }),
      { numRuns: 60 },
    );
  });
});

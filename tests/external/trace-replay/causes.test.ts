// @module-tag slow
import { describe, expect, it } from 'vitest';
import { buildEventCausalChain } from '../../../src/teaching/explain/causes/causal-chain.js';
import { Run } from '../../../src/core/history/run.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { toSimulatedMoment } from '../../../src/external/trace-replay/resume-simulation.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { parseTraceTexts, formatOwnTrace, simulateWorlds } from '../../support/traces.js';

const END = 2000;
const KINDS: readonly string[] = ['vote-granted', 'became-leader', 'leader-recognised'];

/** The elections of a run, each event with the times of its causes. */
function elections(run: Run) {
  while (run.branch(0).tip.world.time < END - 200) run.next(0, run.branch(0).tip);
  const { events } = run.branch(0).tip.world;
  return Array.from({ length: events }, (_, i) => run.at(0, i + 1)).flatMap(({ world }) => {
    const fact = world.event.facts.find(({ kind }) => KINDS.includes(kind));
    if (fact === undefined) return [];
    const steps = buildEventCausalChain(run, 0, world.events, fact.kind)?.steps ?? [];
    return [{ at: world.time, kind: fact.kind, causes: steps.map(({ at }) => at) }];
  });
}

const origin = { seed: 3, agenda: [{ at: 700, command: { do: 'kill', node: 'S1' } }] } as const;

function recordedRun(text: string): Run {
  const [recording] = parseTraceTexts(text).recordings;
  const builder = runGeneratorToEnd(prepareTraceReplay(recording!));
  const after = builder.after.bind(builder);
  const { first, end } = builder;
  return new Run(
    { seed: 0 },
    { first, end, after, toResumable: toSimulatedMoment, unknownFields: new Set() },
  );
}

describe('a recorded election', () => {
  const text = formatOwnTrace(simulateWorlds(origin, END));

  it('has the same causes as the simulated one', () => {
    const simulated = elections(new Run(origin));
    expect(simulated.length).toBeGreaterThan(5);
    expect(elections(recordedRun(text))).toEqual(simulated);
  });

  it('has no causes before a request whose sending was not recorded', () => {
    const lines = text.split('\n').filter((line) => !line.includes('"ev":"send"'));
    const votes = elections(recordedRun(lines.join('\n'))).filter(
      ({ kind }) => kind === 'vote-granted',
    );
    expect(votes.length).toBeGreaterThan(1);
    for (const { at, causes } of votes) expect(causes).toEqual([at]);
  });
});

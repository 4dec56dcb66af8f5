import { describe, expect, it } from 'vitest';
import { isRoutine } from '../../src/core/history/fact-priority.js';
import { traitOf } from '../../src/core/history/fact-traits.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { SEED } from '../support/seed.js';
import { Judge } from './judge.js';
import { report } from './report.js';
import { knownRuns, wildRuns } from './runs.js';
import { scenesOf } from './scene.js';
import { surfaces } from './surfaces.js';

/**
 * `RUNS=5000 npx vitest run tests/truth` plays this number of random runs, and prints the results for every sentence.
 */
const RUNS = Number(process.env['RUNS'] ?? 40);

const isThorough = process.env['RUNS'] !== undefined;

/** Most events are heartbeats that change nothing, so by default only some of them are checked. */
const isIdle = (fact: Fact) =>
  isRoutine(fact) &&
  traitOf(fact, 'entries') === null &&
  !('despite' in fact || 'snapshot' in fact);

const judged = surfaces.map((surface) => ({
  ...surface,
  judge: new Judge(surface.claims, surface.texts),
}));

for (const { name, worlds } of [...knownRuns(), ...wildRuns(SEED * 10_000, RUNS)]) {
  for (const scene of scenesOf(worlds)) {
    if (!isThorough && scene.after.events % 7 > 0 && scene.after.event.facts.every(isIdle))
      continue;
    for (const { judge, textsOf } of judged) {
      for (const text of textsOf(scene)) judge.hear(text, scene, name);
    }
  }
}

describe.each(judged)('The text about $name', ({ name, judge }) => {
  if (isThorough) console.log(`${name}: ${report(judge)}`);

  it('uses only sentences that have a claim', () => {
    expect(judge.unknown).toEqual([]);
  });

  it('uses each sentence in at least one run', () => {
    expect(judge.findings.flatMap((one) => (one.occurrences === 0 ? [one.sentence] : []))).toEqual(
      [],
    );
  });

  it('is true in every event', () => {
    expect(judge.findings.filter(({ failures }) => failures > 0)).toEqual([]);
  });
});

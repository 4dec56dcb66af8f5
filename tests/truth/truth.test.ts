// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { isRoutineFact } from '../../src/core/history/fact-priority.js';
import { factTrait } from '../../src/core/history/fact-traits.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { ClaimChecker } from './claim-checker.js';
import type { Claim, TextSource } from './claims.js';
import { formatReport } from './report.js';
import { runsOfEveryKind } from './runs.js';
import { scenesOf } from './scene.js';
import { stagedRuns } from './staged-runs.js';
import { TEXT_SOURCES } from './text-sources.js';

/**
 * `RUNS=5000 npx vitest run tests/truth` plays this number of random runs, and prints the results for every sentence.
 */
const RUNS = Number(process.env['RUNS'] ?? 40);

const isThorough = process.env['RUNS'] !== undefined;

/** Most events are heartbeats that change nothing, so by default only some of them are checked. */
const isIdle = (fact: Fact) =>
  isRoutineFact(fact) &&
  factTrait(fact, 'entries') === null &&
  !('despite' in fact || 'snapshot' in fact);

function claimsOf({ claims, sharedClaims = [] }: TextSource): readonly Claim[] {
  const all = [...claims, ...sharedClaims];
  return all.filter(
    (one, i) =>
      i < claims.length || all.findIndex(({ sentence }) => sentence === one.sentence) === i,
  );
}

const sources = TEXT_SOURCES.map((source) => ({
  ...source,
  checker: new ClaimChecker(claimsOf(source), source.texts),
}));

// All sources share one pass, because playing the runs takes long. Its length depends on `RUNS`, so it has no time limit.
beforeAll(() => {
  for (const { name, worlds } of [...stagedRuns(), ...runsOfEveryKind(RUNS)]) {
    for (const scene of scenesOf(worlds)) {
      const isSampled = isThorough || scene.after.events % 7 === 0;
      if (!isSampled && scene.after.event.facts.every(isIdle)) continue;
      for (const { checker, textsOf } of sources) {
        for (const text of textsOf(scene)) checker.check(text, scene, name);
      }
    }
  }
  if (isThorough)
    for (const { name, checker } of sources) console.log(`${name}: ${formatReport(checker)}`);
}, 0);

describe.each(sources)('The text about $name', ({ checker, claims }) => {
  it('uses only sentences that have a truth check', () => {
    expect(checker.unmatched).toEqual([]);
  });

  it('uses each sentence in at least one run', () => {
    expect(
      checker.results
        .slice(0, claims.length)
        .flatMap((result) => (result.occurrences === 0 ? [result.sentence] : [])),
    ).toEqual([]);
  });

  it('is true in every event', () => {
    expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
  });
});

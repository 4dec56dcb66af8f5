// @module-tag slow
import { describe, expect, it } from 'vitest';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import { CAPABILITY_NAMES, withRequiredCapabilities } from '../../../src/core/raft/capabilities.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  counterexampleSearchWords,
  listCounterexampleSteps,
} from '../../../src/i18n/catalogs/counterexample-search.js';
import { formatHandMove } from '../../../src/i18n/catalogs/hand-move-text.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import type { Counterexample } from '../../../src/teaching/model-check/confirm-in-simulation.js';
import { driveRandomly } from '../../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../../src/teaching/model-check/driver/driven-run.js';
import { listHandMoves } from '../../../src/teaching/model-check/driver/hand-moves.js';
import {
  playRandomRun,
  toCounterexample,
} from '../../../src/teaching/model-check/search-simulation.js';
import { randomCluster } from '../../support/driven-runs.js';

const { en, zh } = counterexampleSearchWords;

function findByHand(bug: BugName): Counterexample {
  const { capabilities = [] } = BUG_REPROS[bug];
  for (let seed = 1; seed <= 1000; seed++) {
    const start = { seed, nodes: 3, edits: BUG_EDITS[bug], capabilities };
    const broken = runGeneratorToEnd(toCounterexample(playRandomRun(start)));
    if (broken !== null) return broken;
  }
  throw new Error(`no run shows the bug ${bug}`);
}

describe('random runs on the simulation', { timeout: 60_000 }, () => {
  it.each([
    ['half-is-majority', 3],
    ['vote-forgotten', 6],
    ['no-bounds-check', 4],
    ['commits-old-terms', 12],
    ['reads-unconfirmed', 8],
  ] as const)('show the bug %s in at most %i steps, of which one is marked', (bug, maxSteps) => {
    const broken = findByHand(bug);
    const searched = { nodes: [3], steps: 0, randomRuns: 0 };
    const steps = listCounterexampleSteps({ broken, stall: null, searched }, en);
    expect(steps.length).toBeLessThanOrEqual(maxSteps);
    expect(steps.some(({ text }) => text.includes(en.decides))).toBe(true);

    let moment = createFirstMoment(broken.origin);
    while (moment.world.events < steps.at(-1)!.event) {
      expect(moment.safety.violations).toEqual([]);
      moment = nextMoment(moment);
    }
    const hasPanicked = moment.world.event.facts.some(({ kind }) => kind === 'panicked');
    expect(hasPanicked ? 'panic' : moment.safety.violations[0]?.property).toBe(broken.violation);
  });

  it.each(CAPABILITY_NAMES)('never accuse correct Raft with %s', (name) => {
    const capabilities = withRequiredCapabilities([name]);
    for (let seed = 1; seed <= 60; seed++)
      expect(runGeneratorToEnd(toCounterexample(playRandomRun({ seed, capabilities })))).toBeNull();
  });

  it('have a sentence in both languages for every move', () => {
    for (let seed = 1; seed <= 26; seed++) {
      const run = driveRandomly(new DrivenRun(randomCluster(seed), () => () => null), seed);
      for (const move of listHandMoves(run)) {
        expect(formatHandMove(move, en).join(' ')).toMatch(/^[A-Z](?!.*(?:undefined| {2})).*\.$/);
        expect(formatHandMove(move, zh).join('')).toMatch(/^(?!.*(?:undefined| {2})).*。$/);
      }
    }
  });
});

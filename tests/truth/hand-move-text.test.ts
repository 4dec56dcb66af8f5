// @module-tag slow
import { expect, it } from 'vitest';
import { CAPABILITY_NAMES } from '../../src/core/raft/capabilities.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import { createWorld } from '../../src/core/simulation/world.js';
import { formatHandMove } from '../../src/i18n/catalogs/hand-move-text.js';
import { enCounterexampleSearch } from '../../src/i18n/en/counterexample-search.js';
import { driveRace, racesFor } from '../../src/teaching/model-check/driver/drive-race.js';
import { driveRandomly } from '../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../src/teaching/model-check/driver/driven-run.js';
import { listHandMoves } from '../../src/teaching/model-check/driver/hand-moves.js';
import { randomCluster } from '../support/driven-runs.js';

/** The directions, such as "S1>S2", in which a sentence says that a message arrives. */
function claimedLinks(sentence: string): readonly string[] {
  const [first, ...others] = sentence.match(/S\d/g) ?? [];
  if (sentence.includes('exchanges'))
    return others.flatMap((id) => [`${first}>${id}`, `${id}>${first}`]);
  if (sentence.includes('reach')) return others.map((id) => `${first}>${id}`);
  return sentence.includes('arrives now') ? [`${first}>${others[0]}`] : [];
}

function deliveredLinks(fact: Fact): readonly string[] {
  if (fact.kind !== 'message-delivered') return [];
  return [fact.leg === 'reply' ? `${fact.to}>${fact.from}` : `${fact.from}>${fact.to}`];
}

/** For a phrase that describes an action, the fact that it must produce at the server that the sentence names. */
const FACT_BY_PHRASE: readonly (readonly [RegExp, Fact['kind']])[] = [
  [/^S\d’s timer runs out/, 'timed-out-by-hand'],
  [/heartbeat timer/, 'beat-by-hand'],
  [/^A client sends/, 'client-asked'],
  [/crashes/, 'killed'],
];

function* drivenRuns(): Generator<DrivenRun> {
  const capabilities = CAPABILITY_NAMES.filter((name) => name !== 'joint-consensus');
  for (let seed = 1; seed <= 26; seed++) {
    yield driveRandomly(new DrivenRun(randomCluster(seed), () => () => null), seed);
    for (const race of racesFor(capabilities))
      yield driveRace(new DrivenRun({ seed, capabilities }, () => () => null), race, seed);
  }
}

it('lists the actions and deliveries that happen in each step of a run by hand', () => {
  let slowClocks = 0;
  for (const run of drivenRuns()) {
    let world = createWorld(run.origin);
    for (const move of listHandMoves(run)) {
      const facts: Fact[] = [];
      while (world.events < move.lastEvent) {
        world = advanceWorldOneEvent(world);
        facts.push(...world.event.facts);
      }
      const sentences = formatHandMove(move, enCounterexampleSearch);
      expect(new Set(sentences.flatMap(claimedLinks))).toEqual(
        new Set(facts.flatMap(deliveredLinks)),
      );
      const [action = ''] = sentences;
      const earliest = world.time + world.settings.electionTimeout[0];
      const hasShortest = world.servers.some(
        ({ node }) => node.electionTimer?.deadline === earliest,
      );
      expect(hasShortest || !action.includes('shortest possible timeout')).toBe(true);
      for (const [, index] of action.matchAll(/snapshot up to index (\d+)/g))
        expect(facts).toContainEqual(
          expect.objectContaining({ kind: 'snapshot-taken', lastIncludedIndex: Number(index) }),
        );
      const node = /S\d/.exec(action)?.[0];
      for (const [, percent] of action.matchAll(/run (\d+)% slow/g)) {
        slowClocks++;
        expect(100 * world.oddities.clocks[node!]! + Number(percent)).toBeCloseTo(100);
      }
      for (const [, kind] of FACT_BY_PHRASE.filter(([phrase]) => phrase.test(action)))
        expect(facts).toContainEqual(expect.objectContaining({ kind, node }));
    }
  }
  expect(slowClocks).toBeGreaterThan(0);
});

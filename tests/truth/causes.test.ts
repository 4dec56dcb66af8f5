import { describe, expect, it } from 'vitest';
import { trailOf, type Lead } from '../../src/teaching/explain/causal-chain.js';
import { say, type Saying } from '../../src/i18n/texts.js';
import { Remembered } from '../support/remembered.js';
import { SEED } from '../support/seed.js';
import { causes } from './causes.js';
import { Judge } from './judge.js';
import { report } from './report.js';
import { brokenRuns } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = Number(process.env['RUNS'] ?? 2);

/** The panel's sentence this many ms after the cause. */
function sayingOf({ way, after }: Lead, passed: number): Saying {
  if (way.by === 'state') return say(way.matter, { passed });
  const values = { passed, ms: Math.round(after) };
  if (way.by === 'timer') return say('timer', values);
  const { exchange } = way.flight;
  return say(exchange.phase === 'reply' ? 'reply' : exchange.path, values);
}

const judge = new Judge(causes);

for (const { name, run } of brokenRuns(SEED * 10_000, RUNS)) {
  const remembered = new Remembered(run);
  const worlds = remembered.moments.map(({ world }) => world);
  /** The text about each event, by its number. */
  const said = new Map<number, Saying[]>();
  const last = new Map(
    worlds.flatMap(({ event, events }) => event.facts.map(({ kind }) => [kind, events] as const)),
  );
  for (const [kind, effect] of last) {
    for (const { event, leads, ends } of trailOf(remembered, 0, effect, kind)?.steps ?? []) {
      const passed = (to: number) => (worlds[to]?.time ?? NaN) - (worlds[event]?.time ?? NaN);
      const texts = leads.map((lead) => sayingOf(lead, passed(lead.to)));
      if (ends !== null && event > 0) texts.push(say(`ends: ${ends}`, {}));
      said.set(event, [...(said.get(event) ?? []), ...texts]);
    }
  }
  for (const scene of scenesOf(worlds)) {
    for (const text of said.get(scene.after.events) ?? []) judge.hear([text], scene, name);
  }
}

describe('The text about the causes of an event', () => {
  if (process.env['RUNS'] !== undefined) console.log(report(judge));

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

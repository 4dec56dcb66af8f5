// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import {
  buildEventCausalChain,
  type CausalLink,
} from '../../src/teaching/explain/causes/causal-chain.js';
import { phrase, type Phrase } from '../../src/i18n/phrases.js';
import { CachedRun } from '../support/cached-run.js';
import { SEED } from '../support/seed.js';
import { causeClaims } from './causes.js';
import { ClaimChecker } from './claim-checker.js';
import { formatReport } from './report.js';
import { runsToViolation } from './runs.js';
import { scenesOf, type Scene } from './scene.js';

const RUNS = Number(process.env['RUNS'] ?? 2);

/** The panel's sentence this many ms after the cause. */
function causePhrase({ way, after }: CausalLink, passed: number, scenes: readonly Scene[]): Phrase {
  const effect = scenes.at(-1)?.after;
  const skipped: Record<string, number> = {};
  for (const scene of scenes)
    if (scene.skippedMs > 0) skipped[scene.actor] = (skipped[scene.actor] ?? 0) + scene.skippedMs;
  if (way.by === 'state') return phrase(way.stateKind, { passed, effect, skipped });
  const values = { passed, ms: Math.round(after) };
  if (way.by === 'timer') return phrase('timer', values);
  const { exchange } = way.flight;
  return phrase(exchange.phase === 'reply' ? 'reply' : exchange.path, values);
}

const checker = new ClaimChecker(causeClaims);

// The duration depends on `RUNS`, so there is no time limit.
beforeAll(() => {
  for (const { name, run } of runsToViolation(SEED * 10_000, RUNS)) {
    const cached = new CachedRun(run);
    const worlds = cached.moments.map(({ world }) => world);
    const scenes = [...scenesOf(worlds)];
    /** The text about each event, by its number. */
    const phrasesByEvent = new Map<number, Phrase[]>();
    const last = new Map(
      worlds.flatMap(({ event, events }) => event.facts.map(({ kind }) => [kind, events] as const)),
    );
    for (const [kind, effect] of last) {
      for (const { event, leads, ends } of buildEventCausalChain(cached, 0, effect, kind)?.steps ??
        []) {
        const passed = (to: number) => (worlds[to]?.time ?? NaN) - (worlds[event]?.time ?? NaN);
        const texts = leads.map((lead) =>
          causePhrase(lead, passed(lead.to), scenes.slice(event, lead.to)),
        );
        if (ends !== null && event > 0) texts.push(phrase(`ends: ${ends}`, {}));
        phrasesByEvent.set(event, [...(phrasesByEvent.get(event) ?? []), ...texts]);
      }
    }
    for (const scene of scenesOf(worlds)) {
      for (const text of phrasesByEvent.get(scene.after.events) ?? [])
        checker.check([text], scene, name);
    }
  }
  if (process.env['RUNS'] !== undefined) console.log(formatReport(checker));
}, 0);

describe('The text about the causes of an event', () => {
  it('uses only sentences that have a truth check', () => {
    expect(checker.unmatched).toEqual([]);
  });

  it('uses each sentence in at least one run', () => {
    expect(
      checker.results.flatMap((result) => (result.occurrences === 0 ? [result.sentence] : [])),
    ).toEqual([]);
  });

  it('is true in every event', () => {
    expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
  });
});

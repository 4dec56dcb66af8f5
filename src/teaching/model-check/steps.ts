import type { LineName } from '../../core/edits/lines.js';
import { nothingSeen, observe } from '../../core/safety/safety.js';
import { advance } from '../../core/simulation/advance.js';
import type { Fact } from '../../core/simulation/facts.js';
import { createWorld, nextEventAt, type Origin } from '../../core/simulation/world.js';
import { decidingLines } from './decides.js';
import type { Move } from './move.js';

/** A move with its times in the simulation, in ms. */
export interface TimedStep {
  readonly move: Move;
  readonly from: number;
  /** The time of its last message. */
  readonly to: number;
}

export type Result = Extract<Fact, { kind: 'became-leader' | 'committed' }>;

export interface PlayedStep extends TimedStep {
  /** Elections won and entries committed since the step before. */
  readonly results: readonly Result[];
  /** The number of the event that the step is about: the violation, or else its last result, or else its last event. */
  readonly event: number;
  /** The edited lines that decided differently from correct Raft. */
  readonly lines: readonly LineName[];
}

/** Plays a run up to its violation, and records what each move leads to. */
export function withResults(origin: Origin, steps: readonly TimedStep[]): readonly PlayedStep[] {
  let world = createWorld(origin);
  let safety = nothingSeen;
  let isBroken = false;
  return steps.map((step) => {
    const results: Result[] = [];
    const lines = new Set<LineName>();
    let event: number | undefined;
    while (!isBroken && nextEventAt(world) <= step.to) {
      const before = world;
      world = advance(before);
      safety = observe(safety, before, world);
      isBroken =
        safety.violations.length > 0 || world.event.facts.some(({ kind }) => kind === 'panicked');
      for (const name of decidingLines(before, world)) lines.add(name);
      for (const fact of world.event.facts) {
        if (fact.kind !== 'became-leader' && fact.kind !== 'committed') continue;
        results.push(fact);
        event = world.events;
      }
    }
    if (isBroken || event === undefined) event = world.events;
    return { ...step, results, event, lines: [...lines] };
  });
}

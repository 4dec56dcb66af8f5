import type { EditableLineName } from '../../core/edits/editable-lines.js';
import { EMPTY_SAFETY_CHECKER_STATE, checkSafety } from '../../core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import type { Fact } from '../../core/simulation/facts.js';
import { createWorld, nextEventAt, type Origin } from '../../core/simulation/world.js';
import { findDecisiveEdits } from './decisive-edits.js';
import type { HandMove } from './driver/hand-moves.js';
import type { ModelMove } from './model-move.js';

/** A move with its times in the simulation, in ms. */
export interface TimedMove {
  readonly move: ModelMove;
  readonly from: number;
  /** The time of its last message. */
  readonly to: number;
}

export type MoveResultFact = Extract<Fact, { kind: 'became-leader' | 'committed' }>;

/** What a step leads to. */
interface StepOutcome {
  /** Elections won and entries committed since the step before. */
  readonly results: readonly MoveResultFact[];
  /**
   * The number of the step's main event. This is the violation if there is one, then the last of `results`, and
   * otherwise the step's last event.
   */
  readonly event: number;
  /** The edited lines that decided differently from correct Raft. */
  readonly lines: readonly EditableLineName[];
}

/** A step of the model, or of a run that was driven on the simulation itself. */
export type CounterexampleStep = (TimedMove | HandMove) & StepOutcome;

/** Plays a run up to its violation, and records what each move leads to. */
export function annotateMovesWithResults(
  origin: Origin,
  steps: readonly (TimedMove | HandMove)[],
): readonly CounterexampleStep[] {
  let world = createWorld(origin);
  let safety = EMPTY_SAFETY_CHECKER_STATE;
  let isBroken = false;
  const annotated: CounterexampleStep[] = [];
  for (const step of steps) {
    const results: MoveResultFact[] = [];
    const lines = new Set<EditableLineName>();
    let event: number | undefined;
    const isOver = (): boolean =>
      'move' in step ? nextEventAt(world) > step.to : world.events >= step.lastEvent;
    while (!isBroken && !isOver()) {
      const before = world;
      world = advanceWorldOneEvent(before);
      safety = checkSafety(safety, before, world);
      isBroken =
        safety.violations.length > 0 || world.event.facts.some(({ kind }) => kind === 'panicked');
      for (const name of findDecisiveEdits(before, world)) lines.add(name);
      for (const fact of world.event.facts) {
        if (fact.kind !== 'became-leader' && fact.kind !== 'committed') continue;
        results.push(fact);
        event = world.events;
      }
    }
    if (isBroken || event === undefined) event = world.events;
    annotated.push({ ...step, results, event, lines: [...lines] });
    // A timer that expires as a step ends can cause the violation before the remaining steps begin.
    if (isBroken) break;
  }
  return annotated;
}

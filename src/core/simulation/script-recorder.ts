import { advanceWorldOneEvent } from './advance-world.js';
import { applyCommand } from './apply-command.js';
import type { SimulationCommand, TimedCommand } from './command.js';
import { createWorld, nextEventAt, type Origin, type World } from './world.js';

/** Looks at each event of one run, and returns what went wrong in it, or null. */
export type RunJudge<Finding> = (before: World, after: World) => Finding | null;

/**
 * Records timed commands while running them in a simulation, so that each command can depend on the results of earlier
 * commands. If the recorder has a judge, the run stops for good at the judge's first finding.
 *
 * Every program that writes a script uses this class, and released links depend on the scripts that it produces.
 */
export class ScriptRecorder<Finding = unknown> {
  /** The time of the next command in ms. Commands run first in their millisecond, before its other events. */
  now: number;
  world: World;
  finding: Finding | null = null;
  readonly #start: Omit<Origin, 'agenda'>;
  readonly #judge: RunJudge<Finding> | undefined;
  readonly #agenda: TimedCommand[];

  /** A recorder can continue from an `earlier` one with the same start, which stays unchanged. */
  constructor(
    start: Omit<Origin, 'agenda'>,
    createJudge?: (first: World) => RunJudge<Finding>,
    earlier?: ScriptRecorder,
  ) {
    this.#start = start;
    this.#agenda = earlier === undefined ? [] : [...earlier.#agenda];
    this.now = earlier?.now ?? 0;
    this.world = earlier?.world ?? createWorld(start);
    this.#judge = createJudge?.(this.world);
  }

  /** The run so far as a script. Playing its first `world.events` events leads to `world`. */
  get origin(): Origin {
    return { ...this.#start, agenda: [...this.#agenda] };
  }

  /** Carries out a command without moving the clock. With `skipsRefused`, an impossible command leaves no trace. */
  do(command: SimulationCommand, { skipsRefused = false } = {}): void {
    if (this.finding !== null) return;
    const timed = { at: this.now, command };
    const next = applyCommand(this.world, timed, 'script');
    if (skipsRefused && next.event.facts[0]?.kind === 'command-refused') return;
    this.#agenda.push(timed);
    this.#moveTo(next);
  }

  /** Lets the clock run, so that messages arrive and timers expire by themselves. */
  wait(ms: number): void {
    this.now += ms;
    while (this.finding === null && nextEventAt(this.world) < this.now) this.playNextEvent();
  }

  /** Plays one event without changing `now`. Wait until a later millisecond before the next command. */
  playNextEvent(): void {
    this.#moveTo(advanceWorldOneEvent(this.world));
  }

  #moveTo(next: World): void {
    const before = this.world;
    this.world = next;
    this.finding = this.#judge?.(before, next) ?? null;
  }
}

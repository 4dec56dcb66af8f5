import { commandIn } from '../../core/history/run-schema.js';
import { attempt } from '../../core/history/schema.js';
import { enProblems } from '../../i18n/en/problems.js';
import { problemSentence } from '../../i18n/catalogs/problems.js';
import type { Command } from '../../core/simulation/command.js';
import type { World } from '../../core/simulation/world.js';
import { breathe } from './time-slicing.js';
import type { Raftarium } from './store.js';

/**
 * The functions of `window.raftarium`, for a lecturer's console, an embedding page or a measurement. All times are
 * simulated ms. Impossible calls throw an error with the reason.
 */
export interface ConsoleApi {
  readonly play: () => void;
  readonly pause: () => void;
  /**
   * Advances the run by this many ms without playing it, and pauses. Short calls finish before this returns, longer
   * ones when the promise resolves. If the user moves the playhead, the call ends early.
   */
  readonly advance: (ms: number) => Promise<void>;
  /** Goes to a time and pauses. If the run has not reached it yet, it advances, as with `advance`. */
  readonly seek: (ms: number) => Promise<void>;
  /** The beginning and the present end of the run, in ms. */
  readonly span: () => readonly [from: number, to: number];
  /**
   * Carries out a command at the playhead, such as `{ do: 'kill', node: 'S1' }`, and returns the event. Throws while
   * `advance` or `seek` is still running, because the command would come at another time than the caller expects.
   */
  readonly dispatch: (command: Command) => World['event'];
  /** The world at the playhead. It is immutable, so it can be kept and compared. */
  readonly world: () => World;
}

export function consoleApi(raftarium: Raftarium): ConsoleApi {
  /** Unfinished calls of `advance` and `seek`. */
  let running = 0;

  /** Short calls end before this returns. */
  async function runOn(time: number): Promise<void> {
    const { events } = raftarium.playhead().moment.world;
    running++;
    try {
      for (;;) {
        raftarium.moveTowards(time);
        const here = raftarium.playhead();
        if (here.time >= time || raftarium.store.getState().watched !== null) return;
        if (here.moment.world.events > events + MOST_EVENTS)
          throw new RangeError(`at most ${MOST_EVENTS} events at once`);
        // oxlint-disable-next-line no-await-in-loop
        await breathe();
        if (raftarium.playhead() !== here) return;
      }
    } finally {
      running--;
    }
  }

  return {
    play: () => raftarium.play(),
    pause: () => raftarium.pause(),
    advance(ms) {
      return runOn(raftarium.playhead().time + duration(ms));
    },
    seek(ms) {
      raftarium.seekTime(duration(ms));
      return runOn(ms);
    },
    span: () => [0, Math.max(raftarium.branch().tip.world.time, raftarium.playhead().time)],
    dispatch(command) {
      if (running > 0) {
        throw new Error(
          'The run is still advancing. Wait for it first: await raftarium.advance(ms), or await raftarium.seek(ms).',
        );
      }
      const nodes = raftarium.playhead().moment.world.servers.length;
      const read = attempt((ctx) => commandIn(nodes)(command, '', ctx));
      const unknown = read.ok ? (read.ignored ?? []) : [];
      if (!read.ok || unknown.length > 0) {
        const problems = read.ok
          ? unknown.map((one) => ({ kind: 'unknown', ...one }) as const)
          : read.problems;
        const wrong = problems.map((problem) => problemSentence(problem, enProblems));
        throw new TypeError(`A command looks like { do: 'kill', node: 'S1' }. ${wrong.join(' ')}`);
      }
      raftarium.dispatch(read.value);
      return raftarium.playhead().moment.world.event;
    },
    world: () => raftarium.playhead().moment.world,
  };
}

/** Maximum duration of one call, in ms. Longer ones would take minutes. */
const FURTHEST = 100_000_000;

/** Maximum number of events in one call, since more would fill the memory. */
const MOST_EVENTS = 2_000_000;

function duration(ms: number): number {
  if (!(Number.isFinite(ms) && ms >= 0))
    throw new RangeError(`${JSON.stringify(ms)} is not a number of ms, 0 or more`);
  if (ms > FURTHEST) throw new RangeError(`at most ${FURTHEST} ms at once`);
  return ms;
}

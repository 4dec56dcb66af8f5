import { commandValidatorFor } from '../../core/history/run-validators.js';
import { tryValidate } from '../../core/history/validation.js';
import { enFileProblems } from '../../i18n/en/file-problems.js';
import { formatFileProblem } from '../../i18n/catalogs/file-problems.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import type { World } from '../../core/simulation/world.js';
import { yieldToBrowser } from './util/time-slicing.js';
import type { Raftarium } from './store.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import type { PlainReplicatedState } from '../../core/server/state-machine-state.js';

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
  readonly dispatch: (command: SimulationCommand) => World['event'];
  /** The world at the playhead. It is immutable, so it can be kept and compared. */
  readonly world: () => PlainWorld;
}

type PlainServer = Omit<RaftServer, keyof PlainReplicatedState> & PlainReplicatedState;

/** A world whose state machines are plain objects, so that scripts can read `servers[0].machine.x`. */
type PlainWorld = Omit<World, 'servers'> & { readonly servers: readonly PlainServer[] };

/** Gives the same result for the same object, so that results can be compared with `===`. */
function memoize<From extends object, To>(convert: (from: From) => To): (from: From) => To {
  const results = new WeakMap<From, To>();
  return (from) => {
    const result = results.get(from) ?? convert(from);
    results.set(from, result);
    return result;
  };
}

const plainMachine = memoize((machine: RaftServer['machine']) => machine.toRecord());
const plainSessions = memoize((sessions: RaftServer['sessions']) => sessions.toRecord());
const plainServer = memoize((server: RaftServer): PlainServer => ({
  ...server,
  machine: plainMachine(server.machine),
  sessions: plainSessions(server.sessions),
}));
const plainWorld = memoize((world: World): PlainWorld => ({
  ...world,
  servers: world.servers.map(plainServer),
}));

export function createConsoleApi({
  forPrograms: page,
}: Pick<Raftarium, 'forPrograms'>): ConsoleApi {
  /** Unfinished calls of `advance` and `seek`. */
  let pendingCalls = 0;

  /** Advances the run to a time, in time slices. If one slice is enough, the work finishes synchronously. */
  async function advanceTo(time: number): Promise<void> {
    const { events } = page.playhead().moment.world;
    pendingCalls++;
    try {
      for (;;) {
        if (page.advanceTowards(time)) return;
        const playhead = page.playhead();
        if (playhead.moment.world.events > events + MAX_EVENTS_PER_CALL)
          throw new RangeError(`at most ${MAX_EVENTS_PER_CALL} events at once`);
        await yieldToBrowser();
        if (page.playhead() !== playhead) return;
      }
    } finally {
      pendingCalls--;
    }
  }

  return {
    play: page.play,
    pause: page.pause,
    advance(ms) {
      return advanceTo(page.playhead().time + validateDuration(ms));
    },
    seek(ms) {
      page.seekTime(validateDuration(ms));
      return advanceTo(ms);
    },
    span: () => [0, Math.max(page.branch().tip.world.time, page.playhead().time)],
    dispatch(command) {
      if (pendingCalls > 0) {
        throw new Error(
          'The run is still advancing. Wait for it first: await raftarium.advance(ms), or await raftarium.seek(ms).',
        );
      }
      const nodes = page.playhead().moment.world.servers.length;
      const parsed = tryValidate((ctx) => commandValidatorFor(nodes)(command, '', ctx));
      const problems = parsed.ok
        ? (parsed.ignored ?? []).map((field) => ({ kind: 'unknown', ...field }) as const)
        : parsed.problems;
      if (!parsed.ok || problems.length > 0) {
        const sentences = problems.map((problem) => formatFileProblem(problem, enFileProblems));
        throw new TypeError(
          `A command looks like { do: 'kill', node: 'S1' }. ${sentences.join(' ')}`,
        );
      }
      page.dispatch(parsed.value);
      return page.playhead().moment.world.event;
    },
    world: () => plainWorld(page.playhead().moment.world),
  };
}

/** Maximum duration of one call, in ms. Longer ones would take minutes. */
const MAX_ADVANCE_MS = 100_000_000;

/** Maximum number of events in one call, since more would fill the memory. */
const MAX_EVENTS_PER_CALL = 2_000_000;

function validateDuration(ms: number): number {
  if (!(Number.isFinite(ms) && ms >= 0))
    throw new RangeError(`${JSON.stringify(ms)} is not a number of ms, 0 or more`);
  if (ms > MAX_ADVANCE_MS) throw new RangeError(`at most ${MAX_ADVANCE_MS} ms at once`);
  return ms;
}

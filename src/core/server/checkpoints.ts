import type { Entry, Log } from '../raft/log.js';
import { figure2 } from '../raft/rules.js';
import { execute, stateOf, type State } from './state.js';

/** Number of entries between two checkpoints. */
const EVERY = 16;

/** The state after all entries of a log. */
interface Checkpoint {
  readonly log: Log;
  readonly state: State;
}

/**
 * Known checkpoints by their last entry. A cache: without it, a restarted server would have to apply its whole log
 * again, which takes longer the longer a run lasts.
 */
const checkpoints = new WeakMap<Entry, Checkpoint>();

/** The state that a log's snapshot and its entries up to an index produce. */
export function stateAt(log: Log, index: number): State {
  const known = lastCheckpoint(log, index);
  let state = known?.state ?? stateOf(log.snapshot);
  for (let at = (known?.log.length ?? log.start) + 1; at <= index; at++) {
    state = execute(state, log.at(at), at, figure2);
    if (at % EVERY === 0) checkpoints.set(log.at(at), { log: log.truncate(at), state });
  }
  return { machine: state.machine, sessions: state.sessions };
}

function lastCheckpoint(log: Log, index: number): Checkpoint | null {
  for (let at = index - (index % EVERY); at > log.start; at -= EVERY) {
    const known = checkpoints.get(log.at(at));
    if (known?.log.length !== at || known.log.snapshot !== log.snapshot) continue;
    if (log.extends(known.log)) return known;
  }
  return null;
}

import type { Entry, Log } from '../raft/log.js';
import { FIGURE_2_RULES } from '../raft/rules.js';
import { executeEntry, stateInSnapshot, type ReplicatedState } from './state-machine-state.js';

/** Number of entries between two checkpoints. */
const ENTRIES_PER_CHECKPOINT = 16;

/** Only the last entries of a replay get checkpoints, because each one keeps a version of the state in memory. */
const ENTRIES_WITH_CHECKPOINTS = 1024;

/** The state after all entries of a log. */
interface Checkpoint {
  readonly log: Log;
  readonly state: ReplicatedState;
}

/**
 * Caches checkpoints, keyed by their last entry. Without it, a restarted server would reapply its whole log, which
 * slows down long runs.
 */
const checkpoints = new WeakMap<Entry, Checkpoint>();

/** The state that a log's snapshot and its entries up to an index produce with the original rules. */
export function stateMachineStateAt(log: Log, index: number): ReplicatedState {
  const checkpoint = findLastCheckpoint(log, index);
  let state = checkpoint?.state ?? stateInSnapshot(log.snapshot);
  const first = (checkpoint?.log.length ?? log.start) + 1;
  for (let entryIndex = first; entryIndex <= index; entryIndex++) {
    state = executeEntry(state, log.at(entryIndex), entryIndex, FIGURE_2_RULES);
    if (entryIndex % ENTRIES_PER_CHECKPOINT === 0 && index - entryIndex < ENTRIES_WITH_CHECKPOINTS)
      checkpoints.set(log.at(entryIndex), { log: log.truncate(entryIndex), state });
  }
  return { machine: state.machine, sessions: state.sessions };
}

function findLastCheckpoint(log: Log, index: number): Checkpoint | null {
  const last = index - (index % ENTRIES_PER_CHECKPOINT);
  for (let entryIndex = last; entryIndex > log.start; entryIndex -= ENTRIES_PER_CHECKPOINT) {
    const checkpoint = checkpoints.get(log.at(entryIndex));
    if (checkpoint?.log.length !== entryIndex || checkpoint.log.snapshot !== log.snapshot) continue;
    if (log.extends(checkpoint.log)) return checkpoint;
  }
  return null;
}

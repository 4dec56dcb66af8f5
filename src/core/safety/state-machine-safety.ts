import { termAt, type Log, type RaftNode } from '../raft/node.js';
import {
  matchesFirstSeenEntry,
  withViolation,
  logContainsEntry,
  type SafetyCheckerState,
  type FirstSeenEntry,
  type SafetyCheckedCluster,
} from './safety-state.js';

/**
 * Caches, for an applied entry, a log that is known to match everything applied up to it. Restarted nodes reapply their
 * whole log, and comparing it each time would slow down long runs.
 */
const verifiedLogs = new WeakMap<FirstSeenEntry, Log>();

/** How many applied entries to search backwards for a log in `verifiedLogs`. */
const MAX_LOOKBACK_ENTRIES = 256;

/** The number of entries of a log that are known to agree with what was applied. */
function verifiedLength({ applied }: SafetyCheckerState, { log, lastApplied }: RaftNode): number {
  const max = Math.min(applied.length, log.length, lastApplied);
  for (let index = max; index > Math.max(0, max - MAX_LOOKBACK_ENTRIES); index--) {
    const verified = verifiedLogs.get(applied.at(index));
    if (verified !== undefined) return log.extends(verified) ? index : 0;
  }
  return 0;
}

/** Checks State Machine Safety. A snapshot must end with an entry that was applied. */
export function checkStateMachineSafety(
  safety: SafetyCheckerState,
  before: RaftNode,
  after: RaftNode,
  world: SafetyCheckedCluster,
): SafetyCheckerState {
  const startsFromEmpty = before.lastApplied === 0 && after.log.start === 0;
  let state = safety;
  let index = startsFromEmpty ? verifiedLength(safety, after) : before.lastApplied;
  if (index < after.log.start) {
    index = after.log.start;
    const first = state.applied.at(index);
    if (!logContainsEntry(after.log, index, first)) {
      const term = termAt(after.log, index);
      const nodes = [first.node, after.id];
      state = withViolation(state, world, 'state-machine-safety', nodes, term, index);
    }
  }
  while (++index <= after.lastApplied) {
    // Use a placeholder past the end of the log, because a buggy node can apply an entry that it does not have.
    const entry = index <= after.log.length ? after.log.at(index) : { term: 0, command: '' };
    if (index > state.applied.length) {
      const firstSeen = { entry, node: after.id, term: after.currentTerm };
      state = { ...state, applied: state.applied.append(firstSeen) };
    } else if (!matchesFirstSeenEntry(state.applied.at(index), entry)) {
      const nodes = [state.applied.at(index).node, after.id];
      state = withViolation(state, world, 'state-machine-safety', nodes, entry.term, index);
    }
  }
  const isVerified =
    state.violations === safety.violations && after.lastApplied <= after.log.length;
  if (startsFromEmpty && isVerified)
    verifiedLogs.set(state.applied.at(after.lastApplied), after.log.truncate(after.lastApplied));
  return state;
}

import { lastLogTerm } from '../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { hasLeaderStickiness } from './model-cluster.js';
import type { ModelAction } from './model-move.js';
import { applyMove, modelNodeAt, type ModelState } from './model-state.js';
import { nodeStateKey } from './state-hash.js';

/** The limit on attempts to commit. It is enough to replace an old leader, catch up on terms, win and commit. */
const MAX_ATTEMPTS = 6;

/**
 * Yields each majority (as node indexes) that cannot commit from this state, no matter which of its nodes starts the
 * elections. `seen` records the node states of the majorities already checked, so that equivalent majorities are
 * skipped.
 */
export function* findStuckMajorities(
  state: ModelState,
  seen: Set<string>,
): Generator<readonly number[], void> {
  const { servers, cluster } = state;
  // Skip states after a membership change, because the nodes can then disagree on what a majority is.
  if (servers.some(({ node }) => (node.log.configured?.index ?? 0) > 0)) return;
  const keys = servers.map(({ node }) => nodeStateKey(node));
  for (const majority of listMajorities(cluster.origin.members?.length ?? servers.length)) {
    const key = [servers.length, ...majority.map((at) => keys[at] ?? '').toSorted()].join('|');
    if (seen.has(key)) continue;
    seen.add(key);
    const candidates = sortByLog(state, majority);
    if (!candidates.some((candidate) => canCommit(state, majority, candidate))) yield majority;
  }
}

/** All voters together, and then each smallest majority. */
function listMajorities(voters: number): readonly (readonly number[])[] {
  const all = Array.from({ length: voters }, (_, i) => i);
  const groups = Array.from({ length: 2 ** voters }, (_, bits) =>
    all.filter((at) => (bits & (1 << at)) !== 0),
  );
  return [all, ...groups.filter(({ length }) => length === FIGURE_2_RULES.majority(voters))];
}

/** Sorts nodes by log, the most up-to-date first, because that node is the most likely to win an election. */
function sortByLog(state: ModelState, positions: readonly number[]): readonly number[] {
  return positions.toSorted((a, b) => {
    const [one, other] = [modelNodeAt(state, a).log, modelNodeAt(state, b).log];
    return lastLogTerm(other) - lastLogTerm(one) || other.length - one.length;
  });
}

/**
 * True if a majority commits a new entry within `MAX_ATTEMPTS`. In each attempt, the leader gets a write and sends
 * heartbeats, or the candidate times out if there is no leader.
 */
function canCommit(start: ModelState, majority: readonly number[], candidate: number): boolean {
  const group = majority.reduce((bits, at) => bits | (1 << at), 0);
  const timeOut = hasLeaderStickiness(start.cluster.rules) ? 'silence' : 'time-out';
  let state = start;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const leader = findLeaderAmong(state, majority);
    const actions: readonly ModelAction[] =
      leader === undefined ? [{ what: timeOut }] : [{ what: 'request' }, { what: 'beat' }];
    for (const action of actions) {
      state = applyMove(state, { action, node: leader ?? candidate, group, delay: null });
      // Violations are reported separately, so this is not a stall.
      if (state.violation !== null) return true;
      if (state.safety.committed.length > start.safety.committed.length) return true;
    }
  }
  return false;
}

const findLeaderAmong = (state: ModelState, positions: readonly number[]) =>
  positions.find((at) => modelNodeAt(state, at).leadership !== null);

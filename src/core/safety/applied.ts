import { termAt, type Log, type RaftNode } from '../raft/node.js';
import { agrees, broken, holds, type Safety, type Settled, type Sight } from './safety-state.js';

/**
 * For an applied entry, a log that is known to match everything applied up to it. A cache: restarted nodes apply their
 * log from the start, and comparing all of it each time would slow down long runs.
 */
const agreed = new WeakMap<Settled, Log>();

/** Number of applied entries in which to look for such a log. */
const LOOKS_BACK = 256;

/** The number of entries of a log that are known to agree with what was applied. */
function agreedLength({ applied }: Safety, { log, lastApplied }: RaftNode): number {
  const most = Math.min(applied.length, log.length, lastApplied);
  for (let index = most; index > Math.max(0, most - LOOKS_BACK); index--) {
    const known = agreed.get(applied.at(index));
    if (known !== undefined) return log.extends(known) ? index : 0;
  }
  return 0;
}

/** Checks State Machine Safety. A snapshot must end with an entry that was applied. */
export function checkApply(safety: Safety, was: RaftNode, is: RaftNode, world: Sight): Safety {
  const isFirst = was.lastApplied === 0 && is.log.start === 0;
  let seen = safety;
  let index = isFirst ? agreedLength(safety, is) : was.lastApplied;
  if (index < is.log.start) {
    index = is.log.start;
    const first = seen.applied.at(index);
    if (!holds(is.log, index, first)) {
      seen = broken(
        seen,
        world,
        'state-machine-safety',
        [first.node, is.id],
        termAt(is.log, index),
        index,
      );
    }
  }
  while (++index <= is.lastApplied) {
    // A buggy node can apply an entry that it does not have.
    const entry = index <= is.log.length ? is.log.at(index) : { term: 0, command: '' };
    if (index > seen.applied.length) {
      const settled = { entry, node: is.id, term: is.currentTerm };
      seen = { ...seen, applied: seen.applied.append(settled) };
    } else if (!agrees(seen.applied.at(index), entry)) {
      const first = seen.applied.at(index).node;
      seen = broken(seen, world, 'state-machine-safety', [first, is.id], entry.term, index);
    }
  }
  if (isFirst && seen.violations === safety.violations && is.lastApplied <= is.log.length)
    agreed.set(seen.applied.at(is.lastApplied), is.log.truncate(is.lastApplied));
  return seen;
}

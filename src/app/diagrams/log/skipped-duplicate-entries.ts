import type { Moment } from '../../../core/history/moment.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import { stateMachineStateAt } from '../../../core/server/state-machine-at-index.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { executeEntry } from '../../../core/server/state-machine-state.js';

/**
 * Returns a function that checks whether a server skipped an entry as a duplicate. For a correct server, this follows
 * from its log. A server with a bug may behave differently, so its recorded facts are used.
 */
export function createIsSkippedDuplicate(
  { id, node }: RaftServer,
  { world, feed }: Moment,
): (index: number) => boolean {
  const { log, lastApplied } = node;
  const isAppliedWithSession = (index: number) =>
    index <= lastApplied && log.at(index).session !== undefined;
  if (world.oddities.mistakes[id] === undefined && Object.keys(world.edits).length === 0) {
    return (index) =>
      isAppliedWithSession(index) &&
      executeEntry(stateMachineStateAt(log, index - 1), log.at(index), index, FIGURE_2_RULES)
        .skippedBy !== null;
  }
  let skipped: ReadonlySet<number> | undefined;
  return (index) => {
    if (!isAppliedWithSession(index)) return false;
    skipped ??= skippedIndexesOf(feed, id);
    return skipped.has(index);
  };
}

/** The indexes that a server has skipped since it last started. */
function skippedIndexesOf(feed: Moment['feed'], id: string): ReadonlySet<number> {
  const skipped = new Set<number>();
  for (let i = feed.length; i > 0; i--) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun' || (fact.kind === 'restarted' && fact.node === id)) break;
    if (fact.kind === 'duplicate-skipped' && fact.node === id) skipped.add(fact.index);
  }
  return skipped;
}

import type { Moment } from '../../../core/history/moment.js';
import { applyCommand, type Machine } from '../../../core/kv/machine.js';
import type { Snapshot } from '../../../core/raft/log.js';
import { figure2 } from '../../../core/raft/rules.js';
import { stateAt } from '../../../core/server/checkpoints.js';
import type { Server } from '../../../core/server/server.js';
import { emptyState, execute, stateOf } from '../../../core/server/state.js';

/** The effects of the entries that a server has applied and still stores. */
export interface Applied {
  readonly isSkipped: (index: number) => boolean;
  readonly valuesAt: (index: number) => Machine;
}

/** A recording can mention a snapshot without containing its data. */
export const isOpaque = (snapshot: Snapshot | null): boolean =>
  snapshot !== null && (snapshot.data ?? emptyState) === emptyState;

/** For a correct server, this follows from its log. One with a bug may have done otherwise, so its facts decide. */
export function appliedBy({ id, node }: Server, { world, feed }: Moment): Applied {
  const { log, lastApplied } = node;
  const isNumbered = (index: number) => index <= lastApplied && log.at(index).session !== undefined;
  if (world.oddities.mistakes[id] === undefined && Object.keys(world.edits).length === 0) {
    return {
      isSkipped: (index) =>
        isNumbered(index) &&
        execute(stateAt(log, index - 1), log.at(index), index, figure2).skippedBy !== null,
      valuesAt: (index) => stateAt(log, index).machine,
    };
  }
  let skipped: ReadonlySet<number> | undefined;
  const isSkipped = (index: number) =>
    isNumbered(index) && (skipped ??= skippedIn(feed, id)).has(index);
  return {
    isSkipped,
    valuesAt: (index) =>
      log
        .slice(1, index)
        .filter((_, i) => !isSkipped(log.start + 1 + i))
        .reduce(
          (values, { command }) => applyCommand(values, command).machine,
          stateOf(log.snapshot).machine,
        ),
  };
}

/** The indexes that a server has skipped since it last started. */
function skippedIn(feed: Moment['feed'], id: string): ReadonlySet<number> {
  const skipped = new Set<number>();
  for (let i = feed.length; i > 0; i--) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun' || (fact.kind === 'restarted' && fact.node === id)) break;
    if (fact.kind === 'duplicate-skipped' && fact.node === id) skipped.add(fact.index);
  }
  return skipped;
}

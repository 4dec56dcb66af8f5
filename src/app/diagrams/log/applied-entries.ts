import type { Moment } from '../../../core/history/moment.js';
import { applyKvCommand, type KvState } from '../../../core/kv/machine.js';
import type { Snapshot } from '../../../core/raft/log.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import { replicatedStateAt } from '../../../core/server/checkpoints.js';
import type { Server } from '../../../core/server/server.js';
import {
  EMPTY_REPLICATED_STATE,
  executeEntry,
  stateInSnapshot,
} from '../../../core/server/replicated-state.js';

/** The effects of the entries that a server has applied and still stores. */
export interface AppliedEntries {
  readonly isSkipped: (index: number) => boolean;
  readonly valuesAt: (index: number) => KvState;
}

/** A recording can mention a snapshot without containing its data. */
export const isSnapshotContentUnknown = (snapshot: Snapshot | null): boolean =>
  snapshot !== null && (snapshot.data ?? EMPTY_REPLICATED_STATE) === EMPTY_REPLICATED_STATE;

/** For a correct server, this follows from its log. One with a bug may have done otherwise, so its facts decide. */
export function appliedEntriesOf({ id, node }: Server, { world, feed }: Moment): AppliedEntries {
  const { log, lastApplied } = node;
  const isAppliedWithSession = (index: number) =>
    index <= lastApplied && log.at(index).session !== undefined;
  if (world.oddities.mistakes[id] === undefined && Object.keys(world.edits).length === 0) {
    return {
      isSkipped: (index) =>
        isAppliedWithSession(index) &&
        executeEntry(replicatedStateAt(log, index - 1), log.at(index), index, FIGURE_2_RULES)
          .skippedBy !== null,
      valuesAt: (index) => replicatedStateAt(log, index).machine,
    };
  }
  let skipped: ReadonlySet<number> | undefined;
  const isSkipped = (index: number) =>
    isAppliedWithSession(index) && (skipped ??= skippedIndexesOf(feed, id)).has(index);
  return {
    isSkipped,
    valuesAt: (index) =>
      log
        .slice(1, index)
        .filter((_, i) => !isSkipped(log.start + 1 + i))
        .reduce(
          (values, { command }) => applyKvCommand(values, command).machine,
          stateInSnapshot(log.snapshot).machine,
        ),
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

/*
 * The simulation rebuilds a long log's state with the original rules, and saved runs depend on that. If `duplicate` is
 * edited, servers can then disagree although the edit is safe. Such a run is no counterexample.
 */
import { REAPPLIED_ENTRIES } from '../../core/server/apply-entries.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import { createWorld, type Origin, type World } from '../../core/simulation/world.js';

/** Checks whether a server rebuilds a state in an event, and ignores an edit in doing so. */
export const isUneditedReplay = (before: World, after: World): boolean =>
  after.edits.duplicate !== undefined &&
  after.servers.some(({ node: { log, lastApplied } }, i) => {
    const was = before.servers[i]!.node;
    const savesEarlierState = log.start > was.log.start && log.start < lastApplied;
    return savesEarlierState || (was.lastApplied === 0 && lastApplied > REAPPLIED_ENTRIES);
  });

/** Checks the first events of a run for such a replay. */
export function hasUneditedReplay(origin: Origin, events: number): boolean {
  if (origin.edits?.duplicate === undefined) return false;
  for (let world = createWorld(origin); world.events < events;) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (isUneditedReplay(before, world)) return true;
  }
  return false;
}

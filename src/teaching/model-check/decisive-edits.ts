import type { LineEdits, EditableLineName } from '../../core/edits/editable-lines.js';
import type { World } from '../../core/simulation/world.js';
import { replayEvent } from '../../core/simulation/replay-event.js';

/** The edited lines without which an event would have ended differently. */
export function findDecisiveEdits(before: World, after: World): readonly EditableLineName[] {
  const result = fingerprintOf(after);
  return editsWithOneRemoved(before.edits).flatMap(([name, edits]) =>
    fingerprintOf(replayEvent({ ...before, edits }, after)) === result ? [] : [name],
  );
}

/** Leaves out the entries, because a log can be long and the facts show how it has changed. */
const fingerprintOf = ({ servers, event }: World) =>
  JSON.stringify([
    event.facts,
    servers.map((server) => ({
      ...server,
      node: { ...server.node, log: [server.node.log.length, server.node.log.snapshot] },
    })),
  ]);

type EditVariants = readonly (readonly [EditableLineName, LineEdits])[];

/** A cache, because rules are made once for each object of edits. */
const cache = new WeakMap<LineEdits, EditVariants>();

/** For each edited line, all the other edits. */
function editsWithOneRemoved(edits: LineEdits): EditVariants {
  const variants =
    cache.get(edits) ??
    (Object.keys(edits) as EditableLineName[]).map((name) => {
      const { [name]: _, ...others } = edits;
      return [name, others] as const;
    });
  cache.set(edits, variants);
  return variants;
}

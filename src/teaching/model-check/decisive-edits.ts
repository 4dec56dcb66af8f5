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

/**
 * Serializes an event's outcome for comparison. Entries are omitted, since logs can be long and the facts show their
 * changes.
 */
const fingerprintOf = ({ servers, event }: World) =>
  JSON.stringify([
    event.facts,
    servers.map((server) => ({
      ...server,
      node: { ...server.node, log: [server.node.log.length, server.node.log.snapshot] },
    })),
  ]);

type EditVariants = readonly (readonly [EditableLineName, LineEdits])[];

/** Reuses the variants, because compiled rules are cached by the identity of the edits object. */
const cache = new WeakMap<LineEdits, EditVariants>();

/** Returns a pair for each edited line: the line's name, and the edits without that line. */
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

import type { Edits, LineName } from '../../core/edits/lines.js';
import { advance } from '../../core/simulation/advance.js';
import { apply } from '../../core/simulation/apply.js';
import type { World } from '../../core/simulation/world.js';

/** The edited lines without which an event would have ended differently. */
export function decidingLines(before: World, after: World): readonly LineName[] {
  const result = resultOf(after);
  return restored(before.edits).flatMap(([name, edits]) =>
    resultOf(again({ ...before, edits }, after)) === result ? [] : [name],
  );
}

function again(before: World, { event, time }: World): World {
  return event.kind === 'command' && event.by === 'you'
    ? apply(before, { at: time, command: event.command })
    : advance(before);
}

/** Leaves out the entries, because a log can be long and the facts show how it has changed. */
const resultOf = ({ servers, event }: World) =>
  JSON.stringify([
    event.facts,
    servers.map((server) => ({
      ...server,
      node: { ...server.node, log: [server.node.log.length, server.node.log.snapshot] },
    })),
  ]);

type Restored = readonly (readonly [LineName, Edits])[];

/** A cache, because rules are made once for each object of edits. */
const known = new WeakMap<Edits, Restored>();

/** For each edited line, all the other edits. */
function restored(edits: Edits): Restored {
  const all =
    known.get(edits) ??
    (Object.keys(edits) as LineName[]).map((name) => {
      const { [name]: _, ...others } = edits;
      return [name, others] as const;
    });
  known.set(edits, all);
  return all;
}

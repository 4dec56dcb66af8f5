import type { Rules } from '../raft/rules.js';
import type { LineName, lines } from './lines.js';
import type { Values } from './types.js';

/** Returns a line as a function. Its arguments are the values of the line's scope, in order. */
export type Ask = <L extends LineName>(
  line: L,
) => (...values: unknown[]) => Values[(typeof lines)[L]['type']];

/** For each rule, a function that builds it from its lines. `base` are the rules without edits. */
export type Makers = { readonly [Rule in keyof Rules]?: (ask: Ask, base: Rules) => Rules[Rule] };

/** An edited line can return any number, but an index, term or time must be an integer. */
export function whole(
  value: number,
  least = Number.MIN_SAFE_INTEGER,
  most = Number.MAX_SAFE_INTEGER,
): number {
  return Number.isNaN(value)
    ? Math.max(0, least)
    : Math.min(most, Math.max(least, Math.floor(value)));
}

import type { Rules } from '../raft/rules.js';
import type { LineName, lines } from './lines.js';
import type { Values } from './types.js';

/** Looks a line up, as a function of the values that it can use, in the order of its scope. */
export type Ask = <L extends LineName>(
  line: L,
) => (...values: unknown[]) => Values[(typeof lines)[L]['type']];

/** Rules of the engine, each made of the lines that it consists of. `base` are the rules without edits. */
export type Makers = { readonly [Rule in keyof Rules]?: (ask: Ask, base: Rules) => Rules[Rule] };

/** An index, term or time is a whole number, whatever an edited line says. */
export function whole(
  value: number,
  least = Number.MIN_SAFE_INTEGER,
  most = Number.MAX_SAFE_INTEGER,
): number {
  return Number.isNaN(value)
    ? Math.max(0, least)
    : Math.min(most, Math.max(least, Math.floor(value)));
}

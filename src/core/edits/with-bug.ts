import type { Edits } from './lines.js';
import { withEdits } from './with-edits.js';
import type { Rules } from '../raft/rules.js';

/** Set by `mistakes.ts`. The page opens without it, and fetches it with everything that can switch on a bug. */
let known: Readonly<Record<string, Edits>> = {};

export function knowMistakes(mistakes: typeof known): void {
  known = mistakes;
}

export const isMistake = (name: string): boolean => Object.hasOwn(known, name);

/** A set of rules with a bug in it; the same object each time. */
export function withMistake(rules: Rules, name: string): Rules {
  const edits = known[name];
  return edits === undefined ? rules : withEdits(rules, edits);
}

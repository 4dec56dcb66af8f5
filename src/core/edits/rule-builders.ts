import type { Rules } from '../raft/rules.js';
import type { EditableLineName, EDITABLE_LINES, LineEdits } from './editable-lines.js';
import type { ExpressionValueByType } from './expression-types.js';

/** Returns a line as a function. Its arguments are the values of the line's scope, in order. */
export type CompiledLineLookup = <L extends EditableLineName>(
  line: L,
) => (...values: unknown[]) => ExpressionValueByType[(typeof EDITABLE_LINES)[L]['type']];

/** For each rule, a function that builds it from its lines. `base` are the rules without edits. */
export type RuleBuilders = {
  readonly [Rule in keyof Rules]?: (
    getLine: CompiledLineLookup,
    base: Rules,
    edits: LineEdits,
  ) => Rules[Rule];
};

/**
 * Rounds down and clamps to a range. An edited line can return any number, but an index, term or time must be an
 * integer.
 */
export function clampToInteger(
  value: number,
  min = Number.MIN_SAFE_INTEGER,
  max = Number.MAX_SAFE_INTEGER,
): number {
  return Number.isNaN(value) ? Math.max(0, min) : Math.min(max, Math.max(min, Math.floor(value)));
}

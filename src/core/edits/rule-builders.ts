import type { Rules } from '../raft/rules.js';
import type { EditableLineName, EDITABLE_LINES, LineEdits } from './editable-lines.js';
import type { ExpressionType, ExpressionValueByType } from './expression-types.js';

type Lines = typeof EDITABLE_LINES;
type ResultOf<L extends EditableLineName> = ExpressionValueByType[Lines[L]['type']];
type OwnValuesOf<L extends EditableLineName, Own = NonNullable<Lines[L]['own']>> = {
  readonly [Name in keyof Own]: ExpressionValueByType[Own[Name] & ExpressionType];
};

/** Returns a line as a function. If the line has variables of its own, the function takes their values by name. */
export type CompiledLineLookup = <L extends EditableLineName>(
  line: L,
) => Lines[L]['own'] extends undefined ? () => ResultOf<L> : (own: OwnValuesOf<L>) => ResultOf<L>;

/** For each rule, a function that builds it from its lines. `base` are the rules without edits. */
export type RuleBuilders = {
  readonly [Rule in keyof Rules]?: (
    getLine: CompiledLineLookup,
    base: Rules,
    edits: LineEdits,
  ) => Rules[Rule];
};

/** Builds a rule that returns the value of one line. `ownValues` names the rule's arguments. */
export const fromLine =
  <L extends EditableLineName, Args extends unknown[]>(
    name: L,
    ownValues: (...args: Args) => OwnValuesOf<L>,
  ) =>
  (getLine: CompiledLineLookup) => {
    const line: (own: OwnValuesOf<L>) => ResultOf<L> = getLine(name);
    return (...args: Args) => line(ownValues(...args));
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

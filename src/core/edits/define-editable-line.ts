import type { CapabilityName } from '../raft/capabilities.js';
import type { ExpressionType } from './expression-types.js';
import type { HandlerName } from './handler-variables.js';

type TypesByName = Readonly<Record<string, ExpressionType>>;

interface LineOptions<Own> {
  /** The variables that the line's rule passes to it. They hide the handler's variables of the same name. */
  readonly own?: Own;
  /** The handler whose variables the line can use. */
  readonly handler?: HandlerName;
  /** The handler's variables that matter most to this line. The page offers them before the others. */
  readonly usual?: readonly string[];
}

/** A line that can be edited: an expression, and the names that it can use. */
export interface EditableLine<
  T extends ExpressionType,
  Own = TypesByName,
> extends LineOptions<Own> {
  /** The pseudocode before the expression. */
  readonly label: string;
  readonly type: T;
  readonly text: string;
  /** The capabilities that add this line; none for Figure 2. */
  readonly needs: readonly CapabilityName[];
  /** Another capability with which the line takes effect. */
  readonly alsoUsedBy?: CapabilityName;
}

/** Returns a function that defines the lines of these capabilities. */
export const createEditableLineFactory =
  (...needs: readonly CapabilityName[]) =>
  <T extends ExpressionType, const Own extends TypesByName = never>(
    label: string,
    type: T,
    text: string,
    options: LineOptions<Own> = {},
  ): EditableLine<T, Own> => ({ label, type, text, needs, ...options });

export const defineFigure2Line = createEditableLineFactory();

import type { CapabilityName } from '../raft/capabilities.js';
import type { ExpressionScope } from './compile-expression.js';
import type { ExpressionType } from './expression-types.js';
import type { HandlerName } from './handler-variables.js';

interface LineOptions {
  /** The handler whose variables the line can use in addition to its `scope`. */
  readonly handler?: HandlerName;
  /** The variables of `scope` that were added later, keyed by the first file version that has them. */
  readonly addedIn?: Readonly<Record<number, readonly string[]>>;
}

/** A line that can be edited: an expression, and the names that it can use. */
export interface EditableLine<T extends ExpressionType> extends LineOptions {
  /** The pseudocode before the expression. */
  readonly label: string;
  readonly type: T;
  readonly text: string;
  /** The values that the line's rule passes to it, in order. */
  readonly scope: ExpressionScope;
  /** The capabilities that add this line; none for Figure 2. */
  readonly needs: readonly CapabilityName[];
  /** Another capability with which the line takes effect. */
  readonly alsoUsedBy?: CapabilityName;
}

/** Returns a function that defines the lines of these capabilities. */
export const createEditableLineFactory =
  (...needs: readonly CapabilityName[]) =>
  <T extends ExpressionType>(
    label: string,
    type: T,
    text: string,
    scope: Readonly<Record<string, ExpressionType>> = {},
    options: LineOptions = {},
  ): EditableLine<T> => ({ label, type, text, scope: Object.entries(scope), needs, ...options });

export const defineFigure2Line = createEditableLineFactory();

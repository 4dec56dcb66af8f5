import type { ExpressionType } from './expression-types.js';

/** Why an expression is invalid. It is plain data, so that it can be translated. */
export type ExpressionErrorReason =
  | { readonly kind: 'empty' }
  | { readonly kind: 'too-long'; readonly most: number }
  /** A character that the language does not have. */
  | { readonly kind: 'unknown-symbol'; readonly symbol: string }
  /** The text ends, or continues with an operator, where a value should be. */
  | { readonly kind: 'value-missing' }
  /** A token that cannot follow the part before it. */
  | { readonly kind: 'unexpected'; readonly symbol: string }
  | { readonly kind: 'unclosed'; readonly symbol: string }
  /** An unknown name. `known` are all names that fit in its place, and `variables` are those that the line offers. */
  | {
      readonly kind: 'unknown';
      readonly name: string;
      readonly known: readonly string[];
      readonly variables: readonly string[];
    }
  | { readonly kind: 'type'; readonly expected: ExpressionType; readonly found: ExpressionType }
  /** A comparison of different types. */
  | {
      readonly kind: 'type-mismatch';
      readonly left: ExpressionType;
      readonly right: ExpressionType;
    }
  /** An ordering operator such as `<` is applied to a type that has no order. */
  | { readonly kind: 'no-order'; readonly found: ExpressionType }
  /** A chained comparison, such as `a < b < c`. */
  | { readonly kind: 'one-comparison' };

/** An error with its place in the text: from one character up to, but not including, another. */
export interface ExpressionError {
  readonly from: number;
  readonly to: number;
  readonly reason: ExpressionErrorReason;
}

/** Thrown while an expression is parsed or compiled, and caught by `validateEditedLine`. */
export class ExpressionException extends Error {
  readonly detail: ExpressionError;

  constructor({ from, to }: Pick<ExpressionError, 'from' | 'to'>, reason: ExpressionErrorReason) {
    super(reason.kind);
    this.detail = { from, to, reason };
  }
}

import type { CapabilityName } from '../raft/capabilities.js';
import type { Scope } from './compile.js';
import type { Type } from './types.js';

/** A line that can be edited: an expression, and the names that it can use. */
export interface Line<T extends Type> {
  /** The pseudocode before the expression. */
  readonly label: string;
  readonly type: T;
  readonly text: string;
  readonly scope: Scope;
  /** The capabilities that add this line; none for Figure 2. */
  readonly needs: readonly CapabilityName[];
}

/** Returns a function that defines the lines of these capabilities. */
export const lineOf =
  (...needs: readonly CapabilityName[]) =>
  <T extends Type>(
    label: string,
    type: T,
    text: string,
    scope: Readonly<Record<string, Type>> = {},
  ): Line<T> => ({
    label,
    type,
    text,
    scope: Object.entries(scope),
    needs,
  });

export const line = lineOf();

import type { Entry, NodeId } from '../raft/node.js';

/**
 * Maps each type of the expression language to its JavaScript type. Several types have no literals and occur only as
 * variables.
 */
export interface ExpressionValueByType {
  readonly number: number;
  readonly boolean: boolean;
  /** The name of a server, or null. */
  readonly node: NodeId | null;
  readonly nodes: readonly NodeId[];
  readonly entries: readonly Entry[];
  /** Returns the term of the entry at an index. Throws if there is none. */
  readonly log: (index: number) => number;
  /** The matchIndex of each server. Only `count` reads them, one at a time. */
  readonly indexes: readonly number[];
  /** Numbers in parentheses, compared from the left. */
  readonly pair: readonly number[];
}

export type ExpressionType = keyof ExpressionValueByType;

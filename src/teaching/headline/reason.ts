/*
 * A reason is the one text under a headline's title, as data. For example, `because('only-node')` becomes "It is the only
 * server.", and `because('majority-remains', { leader: 'S3', up: 2, nodes: 3 })` becomes "S3 can still reach a majority:
 * 2 of 3 servers, counting itself." The texts are in `src/i18n/en/reasons`, under the same names.
 *
 * The functions in `reasons` list a subject's reasons in order, with `false` or null for each one that does not apply.
 * Their return types are inferred, so that the type check finds a missing text or placeholder.
 */

import type { IndexedEntry } from '../episodes/cluster-result.js';

export interface ReasonOf<Kind extends string = string, Values = unknown> {
  readonly kind: Kind;
  readonly values: Values;
}

type ReasonForEachKind<Kind, Values> = Kind extends string ? ReasonOf<Kind, Values> : never;

export function because<const Kind extends string, Values = object>(
  kind: Kind,
  values?: Values,
): ReasonForEachKind<Kind, Values> {
  return { kind, values: values ?? {} } as ReasonForEachKind<Kind, Values>;
}

/** The reasons that a list can contain. */
export type ReasonIn<List extends (...args: never[]) => readonly unknown[]> = OnePerKind<
  Extract<ReturnType<List>[number], ReasonOf>
>;

/** Merges the members of one kind, because TypeScript infers no union of more than 1,000 object types. */
type OnePerKind<Reasons extends ReasonOf> = {
  [Kind in Reasons['kind']]: ReasonOf<Kind, Extract<Reasons, { readonly kind: Kind }>['values']>;
}[Reasons['kind']];

/** The values with which a reason names the entries from `first` to `last`, such as "entries 4 to 6". */
export const entryRange = (
  first: number,
  last: number,
): { range: { first: number; last: number }; count: number } => ({
  range: { first, last },
  count: last - first + 1,
});

export interface NamedEntries {
  readonly command: string;
  readonly index: number;
  readonly fromTerm: number;
  readonly count: number;
  readonly entries: readonly IndexedEntry[];
}

/** The values with which a reason names the first of some entries. Another entry can have its index, so they include its term. */
export const namedEntries = (entries: readonly IndexedEntry[]): NamedEntries => ({
  command: entries[0]?.command ?? '',
  index: entries[0]?.index ?? 0,
  fromTerm: entries[0]?.term ?? 0,
  count: entries.length,
  entries,
});

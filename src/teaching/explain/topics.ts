import type { NodeId } from '../../core/raft/node.js';
import type { Sequence } from '../../core/util/persistent-list.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { Told } from '../../core/history/moment.js';
import { does, traitOf, type Topic } from '../../core/history/fact-traits.js';

/** Null selects everything. */
export interface Wanted {
  readonly node: NodeId | null;
  readonly topic: Topic | null;
}

/** True if a fact is about a node, or about a message or link of that node. */
export function isAbout(fact: Fact, node: NodeId): boolean {
  const at = ['node' in fact && fact.node, 'from' in fact && fact.from, 'to' in fact && fact.to];
  return (
    at.includes(node) ||
    ('nodes' in fact && typeof fact.nodes === 'object' && fact.nodes.includes(node))
  );
}

/** True if two facts differ at most in the number of their message. */
function isRepeated(fact: Fact, before: Fact): boolean {
  if (fact.kind !== before.kind) return false;
  const other = before as unknown as Readonly<Record<string, unknown>>;
  return Object.entries(fact).every(
    ([name, value]) => name === 'exchange' || String(value) === String(other[name]),
  );
}

export interface Line {
  readonly position: number;
  readonly told: Told;
  /** How often it happened without anything new in between. */
  readonly times: number;
}

/** A part of the feed, the newest first, and the position from which to continue the search. */
export interface Found {
  readonly lines: readonly Line[];
  readonly rest: number;
}

/**
 * The newest matching items. Both their number and the length of the search are limited. Repetitions share the line of
 * the latest one.
 */
export function newestOf(
  feed: Sequence<Told>,
  { node, topic }: Wanted,
  most: number,
  look: number,
): Found {
  const lines: { position: number; told: Told; times: number }[] = [];
  let recurring: typeof lines = [];
  const end = Math.max(0, feed.length - look);
  let position = feed.length;
  for (; position > end; position--) {
    const told = feed.at(position);
    const { fact } = told;
    if (node !== null && !isAbout(fact, node)) continue;
    if (topic !== null && traitOf(fact, 'topic') !== topic) continue;
    const isRecurring = does(fact, 'recurs');
    const same = isRecurring && recurring.find((line) => isRepeated(fact, line.told.fact));
    if (same) {
      same.times++;
      continue;
    }
    if (lines.length === most) break;
    const line = { position, told, times: 1 };
    lines.push(line);
    recurring = isRecurring ? [...recurring, line] : [];
  }
  return { lines, rest: position };
}

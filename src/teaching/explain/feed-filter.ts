import type { NodeId } from '../../core/raft/node.js';
import type { PersistentList } from '../../core/util/persistent-list.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import { hasFactPurpose, factTrait, type FactTopic } from '../../core/history/fact-traits.js';

/** Filters the event feed by node and topic. A null field matches everything. */
export interface FeedFilter {
  readonly node: NodeId | null;
  readonly topic: FactTopic | null;
}

/** True if a fact is about a node, or about a message or link of that node. */
export function isFactAboutNode(fact: Fact, node: NodeId): boolean {
  const mentioned = [
    'node' in fact && fact.node,
    'from' in fact && fact.from,
    'to' in fact && fact.to,
  ];
  return (
    mentioned.includes(node) ||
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

export interface FeedLine {
  readonly position: number;
  readonly timedFact: TimedFact;
  /** How many repetitions of the fact are merged into this line. */
  readonly times: number;
}

/** A page of feed lines, newest first, and the position from which to continue the search. */
export interface FeedPage {
  readonly lines: readonly FeedLine[];
  readonly rest: number;
}

/**
 * Returns up to `maxLines` of the newest feed items that match the filter, scanning at most `maxScanned` items.
 * Repetitions of a fact are merged into one line.
 */
export function newestFeedLines(
  feed: PersistentList<TimedFact>,
  { node, topic }: FeedFilter,
  maxLines: number,
  maxScanned: number,
): FeedPage {
  const lines: { position: number; timedFact: TimedFact; times: number }[] = [];
  let recurring: typeof lines = [];
  const end = Math.max(0, feed.length - maxScanned);
  let position = feed.length;
  for (; position > end; position--) {
    const timedFact = feed.at(position);
    const { fact } = timedFact;
    if (node !== null && !isFactAboutNode(fact, node)) continue;
    if (topic !== null && factTrait(fact, 'topic') !== topic) continue;
    const isRecurring = hasFactPurpose(fact, 'recurs');
    const repeatedLine =
      isRecurring && recurring.find((line) => isRepeated(fact, line.timedFact.fact));
    if (repeatedLine) {
      repeatedLine.times++;
      continue;
    }
    if (lines.length === maxLines) break;
    const line = { position, timedFact, times: 1 };
    lines.push(line);
    recurring = isRecurring ? [...recurring, line] : [];
  }
  return { lines, rest: position };
}

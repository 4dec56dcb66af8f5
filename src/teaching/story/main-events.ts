import type { TimedFact } from '../../core/history/moment.js';
import { PersistentList } from '../../core/util/persistent-list.js';
import {
  mainEventKind,
  storyEventOf,
  type StoryEvent,
  type StoryEventKind,
} from './story-items.js';

/** The main events of a feed, oldest first. */
export interface MainEvents {
  readonly feed: PersistentList<TimedFact>;
  readonly items: readonly StoryEvent[];
}

export const NO_MAIN_EVENTS: MainEvents = { feed: PersistentList.empty, items: [] };

/** Events of these kinds share a line once there are this many of them, with no other kind in between. */
const MERGED_FROM: Readonly<Partial<Record<StoryEventKind, number>>> = {
  request: 5,
  commit: 4,
  snapshot: 3,
  election: 5,
};

/** The search for the request in a committed entry goes back this many facts. */
const MAX_FACTS_SEARCHED = 200;

/**
 * If the feed continues the one of `earlier`, only its new facts are read, and `items` keeps its identity unless one
 * of them is a main event.
 */
export function mainEventsOf(
  feed: PersistentList<TimedFact>,
  earlier: MainEvents = NO_MAIN_EVENTS,
): MainEvents {
  if (feed === earlier.feed) return earlier;
  const known = feed.extends(earlier.feed) ? earlier : NO_MAIN_EVENTS;
  let items: StoryEvent[] | null = null;
  for (let position = known.feed.length + 1; position <= feed.length; position++) {
    const timedFact = feed.at(position);
    if (mainEventKind(timedFact.fact) === null) continue;
    items ??= [...known.items];
    addEvent(items, { ...storyEventOf(timedFact), ...committedRequest(feed, position) });
  }
  return { feed, items: items ?? known.items };
}

function addEvent(items: StoryEvent[], added: StoryEvent): void {
  const runStart = items.findLastIndex(({ kind }) => MERGED_FROM[kind] === undefined) + 1;
  const run = items.slice(runStart);
  // Two leaders count their commits separately.
  const isSimilar = ({ kind, nodes }: StoryEvent) =>
    kind === added.kind && (kind !== 'commit' || nodes[0] === added.nodes[0]);
  const similar = [...run.filter(isSimilar), added];
  const count = similar.reduce((sum, item) => sum + item.count, 0);
  if (count < (MERGED_FROM[added.kind] ?? Infinity)) {
    items.push(added);
    return;
  }
  // A run of commits also stands for the requests that led to it.
  const kept = run.filter(
    (item) => !isSimilar(item) && !(added.kind === 'commit' && item.kind === 'request'),
  );
  const { at, event, fact, kind } = added;
  const nodes = [...new Set(similar.flatMap((item) => item.nodes))];
  const { first } = similar[0] ?? added;
  items.splice(runStart, run.length, ...kept, { at, event, fact, kind, count, first, nodes });
}

function committedRequest(
  feed: PersistentList<TimedFact>,
  position: number,
): Pick<StoryEvent, 'command'> {
  const { fact: commit } = feed.at(position);
  if (commit.kind !== 'committed' || commit.to !== commit.from + 1) return {};
  for (let i = position - 1; i > Math.max(0, position - MAX_FACTS_SEARCHED); i--) {
    const { fact } = feed.at(i);
    if (!('node' in fact) || fact.node !== commit.node) continue;
    // An entry that it stored before it won this term may have been replaced since.
    if (fact.kind === 'became-leader') break;
    if (fact.kind === 'entry-stored' && fact.index === commit.to)
      return fact.rule === 'leaders-2' ? { command: fact.command } : {};
  }
  return {};
}

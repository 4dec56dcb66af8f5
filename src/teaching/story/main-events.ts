import { factTrait } from '../../core/history/fact-traits.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { NodeId } from '../../core/raft/node.js';
import { PersistentList } from '../../core/util/persistent-list.js';
import { findStoredEntries } from '../explain/event-summary.js';
import {
  addStoryEvent,
  mergeableTailStartIndex,
  noteAppendedRequest,
  OUTLINE_LIMITS,
} from './merge-events.js';
import { storyEventOf, type StoryEntries, type StoryEvent } from '../scenarios/story-items.js';
import { isUnnamedEntry } from '../../core/history/placeholder-command.js';

type Feed = PersistentList<TimedFact>;

/** The main events of a feed, oldest first. */
export interface MainEvents {
  readonly feed: Feed;
  readonly items: readonly StoryEvent[];
  readonly checkpoint: Checkpoint;
}

/**
 * The main events for a prefix of the feed. Only the trailing items that can still be merged are stored (`run`, from
 * index `runStart`), because earlier items never change.
 */
interface Checkpoint {
  readonly feed: Feed;
  readonly runStart: number;
  readonly run: readonly StoryEvent[];
  readonly previous: Checkpoint | null;
}

export const NO_MAIN_EVENTS: MainEvents = {
  feed: PersistentList.empty,
  items: [],
  checkpoint: { feed: PersistentList.empty, runStart: 0, run: [], previous: null },
};

const FACTS_PER_CHECKPOINT = 128;

/** A search in the feed goes back this many facts. */
const MAX_FACTS_SEARCHED = 200;

/**
 * Computes the main events of a feed incrementally, reusing the prefix shared with `earlier`. If the feed has only
 * grown, `items` keeps its identity unless a main event changes. `earlier` must have been computed with the same `limits`.
 */
export function mainEventsOf(
  feed: Feed,
  earlier: MainEvents = NO_MAIN_EVENTS,
  limits = OUTLINE_LIMITS,
): MainEvents {
  if (feed === earlier.feed) return earlier;
  const known = feed.extends(earlier.feed) ? earlier : atSharedCheckpoint(earlier, feed);
  let { checkpoint } = known;
  let items: StoryEvent[] | null = null;
  for (let position = known.feed.length + 1; position <= feed.length; position++) {
    const timed = feed.at(position);
    const { fact, event } = timed;
    const isDue = position > checkpoint.feed.length + FACTS_PER_CHECKPOINT;
    // Take checkpoints only between events, because an item can depend on later facts of its event.
    if (isDue && feed.at(position - 1).event < event)
      checkpoint = checkpointOf(feed.truncate(position - 1), items ?? known.items, checkpoint);
    const isAppended = fact.kind === 'entry-stored' && fact.rule === 'leaders-2';
    if (!isAppended && !isMainEvent(timed, limits === OUTLINE_LIMITS)) continue;
    items ??= [...known.items];
    if (isAppended) noteAppendedRequest(items, fact);
    else addStoryEvent(items, eventAt(feed, position, items), limits);
  }
  return { feed, items: items ?? known.items, checkpoint };
}

/** An outline has no reset of a set timer, and no failed request but a timeout. More would move the stops of saved scenarios. */
function isMainEvent({ fact, call }: TimedFact, isOutline: boolean): boolean {
  if (factTrait(fact, 'story') !== null) return true;
  if (fact.kind === 'timer-reset') return !isOutline;
  // The failures of automatic requests are too frequent to list.
  if (fact.kind !== 'client-answered' || call?.isAutomatic !== false) return false;
  const { answer } = fact;
  if ('failure' in answer) return !isOutline || answer.failure === 'timed-out';
  // These two errors are about a stored write, whose outcome has a row.
  return (
    !isOutline && 'error' in answer && !['overwritten', 'outcome-unknown'].includes(answer.error)
  );
}

function checkpointOf(feed: Feed, items: readonly StoryEvent[], previous: Checkpoint): Checkpoint {
  const runStart = mergeableTailStartIndex(items);
  return { feed, runStart, run: items.slice(runStart), previous };
}

/** Rewinds `known` to the last checkpoint whose feed is a prefix of `other`. */
function atSharedCheckpoint(known: MainEvents, other: Feed): MainEvents {
  let { checkpoint } = known;
  while (checkpoint.previous !== null && !other.extends(checkpoint.feed))
    checkpoint = checkpoint.previous;
  const { feed, runStart, run } = checkpoint;
  return { feed, items: known.items.slice(0, runStart).concat(run), checkpoint };
}

function eventAt(feed: Feed, position: number, items: readonly StoryEvent[]): StoryEvent {
  const event = storyEventOf(feed.at(position));
  const { fact } = event;
  if (fact.kind === 'committed')
    return { ...event, entries: entriesOf(feed, position, fact.node, fact.from + 1, fact.to) };
  if (fact.kind !== 'append-accepted') return event;
  const { node, leader, term, from, stored } = fact;
  const to = from + stored - 1;
  // Do not look up the commands if a bug was involved, because the follower's indexes may then differ from the
  // leader's.
  const entries = fact.despite ? { from, to } : entriesOf(feed, position, leader, from, to, term);
  const runStartEvent = items[mergeableTailStartIndex(items) - 1]?.event ?? 0;
  const isCatchUp =
    storedAt(feed, position)?.isCatchUp === true && !hasKeptUp(feed, position, node, runStartEvent);
  return { ...event, entries, ...(isCatchUp && { kind: 'catch-up' }) };
}

/**
 * Returns the entries stored at a feed position. It also reads the event's next facts, which may advance commitIndex.
 */
function storedAt(feed: Feed, position: number) {
  const { event } = feed.at(position);
  const following = feed.slice(position, Math.min(feed.length, position + 3));
  return findStoredEntries(following.filter((one) => one.event === event).map(({ fact }) => fact));
}

/** True if a follower has already caught up since an event. This avoids reporting a slow follower repeatedly. */
function hasKeptUp(feed: Feed, position: number, node: NodeId, since: number): boolean {
  for (let i = position - 1; i > Math.max(0, position - MAX_FACTS_SEARCHED); i--) {
    const { fact, event } = feed.at(i);
    if (event < since) break;
    if (fact.kind === 'append-accepted' && fact.node === node && fact.stored > 0)
      return storedAt(feed, i)?.isStillBehind === false;
  }
  return false;
}

/**
 * Returns the range `from` to `to` of a leader's entries, with the commands of the first and last entry if the feed has
 * them. `term` defaults to the leader's latest term.
 */
function entriesOf(
  feed: Feed,
  position: number,
  leader: NodeId,
  from: number,
  to: number,
  term?: number,
): StoryEntries {
  let last: string | undefined;
  for (let i = position - 1; i > Math.max(0, position - MAX_FACTS_SEARCHED); i--) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun') break;
    if (!('node' in fact) || fact.node !== leader) continue;
    // Stop at the leader's election, because entries that it stored earlier may have been replaced since.
    if (fact.kind === 'became-leader') break;
    if (fact.kind !== 'entry-stored' || fact.rule !== 'leaders-2') continue;
    if (term !== undefined && fact.term !== term) break;
    if ([from, to].includes(fact.index) && isUnnamedEntry(fact, fact.index)) break;
    if (fact.index === to) last = fact.command;
    if (fact.index === from)
      return last === undefined ? { from, to } : { from, to, commands: [fact.command, last] };
  }
  return { from, to };
}

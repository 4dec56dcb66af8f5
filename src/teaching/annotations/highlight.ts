/*
 * Groups recent annotated events into the highlight that the diagrams show.
 *
 * A major event (`durationMs > 0`) pauses playback while its annotations are animated; a minor event does not. Events
 * close in time with the same topic, such as votes for one candidate, share a highlight. A highlight expires after a
 * short simulated time, or when a later event changes the highlighted servers.
 */
import { ageOf } from '../../core/history/event-age.js';
import { factPriority } from '../../core/history/fact-priority.js';
import type { Moment } from '../../core/history/moment.js';
import { isRefusedVote } from '../../core/history/news.js';
import type { NodeId } from '../../core/raft/node.js';
import { findServer, startsNewCluster, type World } from '../../core/simulation/world.js';
import { findDividedVotes } from '../../core/history/record/split-outcomes.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { contradictionOf } from './contradiction-annotations.js';
import { HIGHLIGHT_ANIMATION_MS, isHeartbeat, annotateEvent } from './annotate-event.js';
import type {
  Highlight,
  AnnotatedEvent,
  DeletionAnnotation,
  RunEvent,
} from './annotation-types.js';
import { includesEvent, isSameEvent } from './same-event.js';

/** How long annotations and struck-out entries stay visible, in ms as `ageOf` counts them. */
export const ANNOTATION_LIFETIME_MS = { annotation: 40, strike: 200 } as const;
/** The maximum gap between two events that share a highlight, in the same unit. */
const JOIN_MS = 20;
const MAX_SPOTS = 3;

/** The recent annotated events, oldest first. They are kept for as long as a struck-out entry stays visible. */
export type RecentEvents = readonly RunEvent[];

/** Returns an event's age at a later event, or at a time after that later event. */
function ageAt({ after }: AnnotatedEvent, later: RunEvent, time?: number): number {
  return ageOf({ at: after.time, event: after.events }, later.moment, time);
}

/** Adds the event that led to a moment, and drops expired events. Returns the same list if the event has no facts. */
export function withAnnotatedEvent(
  recent: RecentEvents,
  before: World,
  moment: Moment,
): RecentEvents {
  const event = annotateEvent(before, moment);
  if (event === null) return recent;
  if (startsNewCluster(moment.world)) return [event];
  const kept = recent.filter(
    (earlier) => !earlier.isBackground && ageAt(earlier, event) < ANNOTATION_LIFETIME_MS.strike,
  );
  const isMinor =
    onlyCountsVote(event) || isOvertaken(event, kept) || wouldHideViolation(event, kept);
  return [...kept, isMinor ? { ...event, durationMs: 0 } : event];
}

/** True if an event only counts a vote. Playback has paused for the voter's decision, so it does not pause again. */
const onlyCountsVote = (event: AnnotatedEvent): boolean =>
  event.fact.kind === 'vote-counted' && !event.isBug && contradictionOf(event) === undefined;

/**
 * True if an event follows a violation in the same ms. A scenario stop at that time must still highlight the violation.
 */
const wouldHideViolation = (event: RunEvent, earlier: RecentEvents): boolean =>
  contradictionOf(event) === undefined &&
  earlier.some((other) => ageAt(other, event) === 0 && contradictionOf(other) !== undefined);

/** True for a timeout that leaves no candidate able to win. It gets its own pause, before a refusal shows the split. */
const dividesVotes = ({ fact, moment }: RunEvent): boolean =>
  fact.kind === 'election-started' &&
  isConnectedToMajority(moment.world, fact.node) &&
  findDividedVotes(fact.term, moment) !== null;

/** Returns a key that is equal for events with the same decision and result. */
function decisionOf(event: RunEvent): string {
  const splitsVote =
    dividesVotes(event) ||
    event.annotations.some(
      (annotation) => annotation.kind === 'tally' && annotation.result === 'split',
    );
  return [topicOf(event), event.fact.kind, event.isBug, splitsVote].join();
}

/** True if playback has just paused for the same decision. */
const repeatsDecision = (event: RunEvent, earlier: RecentEvents): boolean =>
  earlier.some(
    (other) =>
      other.durationMs > 0 &&
      ageAt(other, event) <= JOIN_MS &&
      decisionOf(other) === decisionOf(event),
  );

/**
 * True if an event repeats a recent decision (such as another vote), but a different topic has been highlighted since.
 * Such an event must not replace the newer highlight. Always false for a deletion of entries.
 */
function isOvertaken(event: RunEvent, earlier: RecentEvents): boolean {
  if (event.fact.kind === 'entries-deleted' || !repeatsDecision(event, earlier)) return false;
  const major = earlier.findLast(({ durationMs }) => durationMs > 0);
  return major !== undefined && topicOf(major) !== topicOf(event);
}

/** Returns whether the annotations of one of the recent events may still be shown at `time` (in ms). */
export const isCurrent = (
  event: RunEvent,
  recent: RecentEvents,
  world: World,
  time: number,
): boolean =>
  ageAt(event, recent.at(-1) ?? event, time) < ANNOTATION_LIFETIME_MS.annotation &&
  isStillShown(event, world);

/** Returns the highlight of the last event that paused playback, or null if it has expired by `time` (in ms). */
export function lastPausingHighlightAt(
  recent: RecentEvents,
  world: World,
  time: number,
): Highlight | null {
  const major = recent.findLast(({ durationMs }) => durationMs > 0);
  return major !== undefined && isCurrent(major, recent, world, time)
    ? highlightOf(major, recent, world)
    : null;
}

/**
 * Returns the highlight at a scenario stop. This can also highlight a minor event that happens exactly at `time`. A
 * heartbeat is highlighted only if no major event is still shown.
 */
export function highlightAt(recent: RecentEvents, world: World, time: number): Highlight | null {
  const major = lastPausingHighlightAt(recent, world, time);
  const last = recent.at(-1);
  const isAtLast = last?.after.events === world.events && last.after.time === time;
  if (!isAtLast || last.isBackground) return major;
  const prefersMajor =
    major !== null && (ageAt(major.latest, last) === 0 || isHeartbeat(last.fact));
  return prefersMajor ? major : highlightOf(last, recent, world);
}

const rank = ({ after }: AnnotatedEvent) => Math.max(...after.event.facts.map(factPriority));

/** Returns the highlight of the most important event at a time in ms, or null if there is none. */
export function highlightOfEventAt(
  recent: RecentEvents,
  time: number,
  world: World,
): Highlight | null {
  const events = recent.filter(({ after, isBackground }) => after.time === time && !isBackground);
  const latest = events.toSorted((a, b) => rank(a) - rank(b)).at(-1);
  return latest === undefined ? null : highlightOf(latest, recent, world);
}

/** Builds the highlight for an event, including recent events with the same topic. */
export function highlightOf(latest: RunEvent, recent: RecentEvents, world: World): Highlight {
  let events = [latest];
  for (const event of recent.toReversed()) {
    const first = events[0] ?? latest;
    if (event.after.events >= first.after.events) continue;
    const isSameTopic = topicOf(event) === topicOf(latest);
    // Skip minor events and vote counts, which occur between the decisions of other voters. The refusals
    // of one candidate also belong together if another server has voted in between.
    const isInterlude =
      event.durationMs === 0 ||
      event.fact.kind.endsWith('vote-counted') ||
      (isRefusedVote(latest.fact) &&
        latest.fact.reason !== 'already-voted' &&
        event.fact.kind.endsWith('vote-granted'));
    if (!isSameTopic && isInterlude) continue;
    const isClose =
      ageAt(event, first) <= JOIN_MS && ageAt(event, latest) < ANNOTATION_LIFETIME_MS.annotation;
    if (!isClose || !isSameTopic || !isStillShown(event, world)) break;
    events = [event, ...events];
  }
  return highlightOfEvents(latest, events, struckOutEntriesAt(recent, world.time));
}

/** Lists the recent events in which servers made the same decision as in `latest`, such as voting for one candidate. */
export const eventsLike = (latest: RunEvent, recent: RecentEvents): RecentEvents =>
  recent.filter(
    (event) =>
      event.fact.kind === latest.fact.kind &&
      topicOf(event) === topicOf(latest) &&
      (isSameEvent(event, latest) ||
        (!isHeartbeat(latest.fact) && isStillShown(event, latest.after))),
  );

/** Builds the highlight that shows exactly these events. `latest` is the last of them. */
export function highlightOfEvents(
  latest: AnnotatedEvent,
  events: readonly AnnotatedEvent[] = [latest],
  struckOutEntries: readonly DeletionAnnotation[] = [],
  highlightedServers: readonly NodeId[] = [...new Set(events.flatMap(spottedServersOf))],
): Highlight {
  return {
    latest,
    events,
    highlightedServers: highlightedServers.length > MAX_SPOTS ? [] : highlightedServers,
    struckOutEntries,
  };
}

function spottedServersOf(event: AnnotatedEvent): readonly NodeId[] {
  const contradiction = contradictionOf(event);
  return contradiction ? [contradiction.other, contradiction.node] : event.highlightedServers;
}

/** Returns a key that is equal for events with the same annotation about the same index or election. */
function topicOf({ fact, after, annotations }: AnnotatedEvent): string {
  if (contradictionOf({ annotations })) return `event ${after.events}`;
  switch (fact.kind) {
    case 'vote-granted':
    case 'pre-vote-granted':
      return `${fact.kind} ${fact.candidate} ${fact.term}`;
    case 'vote-refused':
    case 'pre-vote-refused': {
      const about = fact.reason === 'already-voted' ? '' : fact.candidate;
      return `${fact.kind} ${fact.reason} ${about} ${fact.term}`;
    }
    case 'election-started':
      return `${fact.kind} ${fact.term}`;
    case 'append-accepted':
    case 'append-refused':
      return `check ${fact.leader} ${fact.term} ${'prevLogIndex' in fact ? fact.prevLogIndex : ''}`;
    case 'next-index-lowered':
      return `${fact.kind} ${fact.node} ${fact.nextIndex}`;
    case 'entries-deleted':
      return `${fact.kind} ${fact.from} ${fact.ownTerm}`;
    case 'killed':
    case 'restarted':
      return `${fact.kind} ${after.time}`;
    case 'configured':
      return `${fact.kind} ${fact.how} ${fact.index}`;
    case 'snapshot-taken':
      return `${fact.kind} ${fact.lastIncludedIndex}`;
    case 'leader-recognised':
      return `${fact.kind} ${fact.leader} ${fact.term}`;
    case 'commit-learned':
      return `${fact.kind} ${fact.to}`;
    default:
      return `event ${after.events}`;
  }
}

/** True if the log rows of the highlighted servers have not changed since the event. */
function isStillShown({ highlightedServers, after }: AnnotatedEvent, world: World): boolean {
  return highlightedServers.every((id) => rowOf(after, id) === rowOf(world, id));
}

function rowOf(world: World, id: NodeId): string {
  const server = findServer(world, id);
  if (server === undefined) return '';
  const { currentTerm, commitIndex, log } = server.node;
  return [server.status, currentTerm, commitIndex, log.start, log.length, log.last()?.term].join();
}

/**
 * Returns the struck-out entries still visible at a time in ms: at most the latest deletion for each server. Deletions
 * in the `explained` events are visible however old they are.
 */
export function struckOutEntriesAt(
  recent: RecentEvents,
  time: number,
  explained: readonly AnnotatedEvent[] = [],
): readonly DeletionAnnotation[] {
  const visible = recent.filter(
    (event) => ageAt(event, recent.at(-1) ?? event, time) < ANNOTATION_LIFETIME_MS.strike,
  );
  const struckOutEntries = [...visible, ...explained].flatMap(({ annotations }) =>
    annotations.filter((annotation) => annotation.kind === 'strike'),
  );
  return [...new Map(struckOutEntries.map((strike) => [strike.node, strike])).values()];
}

/** Returns how long playback pauses to animate a world's event, in real ms at the default speed. */
export function highlightDurationMs(recent: RecentEvents, world: World): number {
  const latest = recent.at(-1);
  if (latest?.after.events !== world.events) return 0;
  const { durationMs, fact } = latest;
  if (durationMs === 0) return 0;
  const isSameDecision = repeatsDecision(latest, recent.slice(0, -1));
  if (fact.kind === 'entries-deleted')
    return isSameDecision ? HIGHLIGHT_ANIMATION_MS.short : durationMs;
  if (isSameDecision) return 0;
  const { events } = highlightAt(recent, world, world.time) ?? { events: [latest] };
  const earlier = recent.filter((event) => !isSameEvent(event, latest) && event.durationMs > 0);
  const isJoined = earlier.some((event) => includesEvent(events, event));
  const isRepeated = earlier.some(
    (event) => event.fact.kind === fact.kind && !includesEvent(events, event),
  );
  const fullMs = isJoined ? Math.min(durationMs, HIGHLIGHT_ANIMATION_MS.short) : durationMs;
  return isRepeated ? Math.max(HIGHLIGHT_ANIMATION_MS.glance, fullMs / 2) : fullMs;
}

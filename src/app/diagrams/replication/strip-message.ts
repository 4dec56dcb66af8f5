/* Follows the subject's main message for the strip. Without a subject, the strip keeps the latest news. */
import { factPriority } from '../../../core/history/fact-priority.js';
import { factTrait } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import type { RunSource } from '../../../core/history/run-source.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { recentFacts } from '../../../teaching/explain/recent-facts.js';
import { discussedExchangesOf } from '../../../teaching/replication/discussed-exchange.js';
import {
  followMessage,
  type FollowedMessage,
  type ReplayablePast,
} from '../../../teaching/replication/followed-message.js';
import type { AppState } from '../../store/state/app-state.js';
import { authorsMessageFilter, subjectMessagesOf } from '../subject/message-subject.js';

/** How long a message stays while playback does not pause for the next one, in real ms. */
const READING_MS = 1500;
/** How many events are replayed at most to find a message, among the news and among the latest events. */
const MAX_REPLAYS = { news: 60, latest: 20 } as const;

interface ShownMessage {
  readonly id: number;
  readonly sinceMs: number;
  /** The run's facts when the message was last chosen. */
  readonly feed: Moment['feed'];
  readonly at: (moment: Moment) => FollowedMessage;
}

/**
 * Returns a function that gives the strip's message for a state, at a real time in ms. While paused, the result depends
 * only on the state. During playback, a message stays until there is a new subject, or until it could be read.
 */
export function createStripMessageFinder(
  sourceOf: () => RunSource,
): (state: AppState, nowMs?: number) => FollowedMessage | null {
  let last: { readonly state: AppState; readonly source: RunSource } | undefined;
  let shown: ShownMessage | null = null;
  return (state, nowMs = performance.now()) => {
    const { moment, branch, playing, isAtStop } = state;
    const source = sourceOf();
    const isPlayingOn =
      playing &&
      !isAtStop &&
      last?.source === source &&
      last.state.branch.id === branch.id &&
      isSameClusterLater(last.state.moment, moment);
    last = { state, source };
    if (!isPlayingOn) shown = null;
    const past = pastOf(source, branch.id);
    const isDue =
      shown === null || (shown.feed !== moment.feed && nowMs - shown.sinceMs >= READING_MS);
    const exchange =
      subjectMessagesOf(state)[0] ?? (isDue ? findEarlierMessage(state, past) : undefined);
    if (exchange !== undefined)
      shown =
        shown?.id === exchange.id
          ? { ...shown, feed: moment.feed }
          : {
              id: exchange.id,
              sinceMs: nowMs,
              feed: moment.feed,
              at: followMessage(past, exchange),
            };
    return shown?.at(moment) ?? null;
  };
}

/** True if a moment is not before an earlier one of its branch, and still has the same servers. */
const isSameClusterLater = ({ world }: Moment, moment: Moment): boolean =>
  world.events <= moment.world.events &&
  world.servers.length === moment.world.servers.length &&
  [...recentFacts(moment, world.events)].every(({ fact }) => fact.kind !== 'cluster-begun');

const pastOf = (source: RunSource, branch: number): ReplayablePast => ({
  at: (events) => source.at(branch, events),
  atTime: (time) => source.atTime(branch, time),
  peek: (moment) => source.next(branch, moment),
});

/** Finds the latest message that brought news, or else any recent one. It prefers those that an author wants. */
function findEarlierMessage(state: AppState, past: ReplayablePast): Exchange | undefined {
  const isWanted = authorsMessageFilter(state);
  let other: Exchange | undefined;
  for (const event of candidateEvents(state.moment)) {
    const before = past.at(event - 1);
    // The history of a real cluster may no longer reach back that far.
    if (before.world.events >= event) continue;
    const { world } = past.peek(before);
    const messages = discussedExchangesOf(before.world, world);
    other ??= messages[0];
    if (messages.some(isWanted)) return messages.find(isWanted);
  }
  return other;
}

/** Lists the numbers of the current cluster's latest events with news, and then of its latest events of any kind. */
function* candidateEvents(moment: Moment): Generator<number> {
  if (moment.world.servers.length < 2) return;
  const news = new Set<number>();
  let start = 0;
  for (const { fact, event } of recentFacts(moment)) {
    if (fact.kind === 'cluster-begun') start = event;
    const isSilent = fact.kind === 'entry-stored' && fact.sent === 0;
    const isNews = factPriority(fact) > 0 && factTrait(fact, 'topic') !== 'faults' && !isSilent;
    if (!isNews || news.has(event) || news.size === MAX_REPLAYS.news) continue;
    news.add(event);
    yield event;
  }
  const { events } = moment.world;
  for (let event = events; event > Math.max(start, events - MAX_REPLAYS.latest); event--)
    yield event;
}

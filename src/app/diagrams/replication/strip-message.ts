/* Chooses the message that lies in the strip. */
import type { RunSource } from '../../../core/history/run-source.js';
import type { NodeId } from '../../../core/raft/node.js';
import {
  isTargetReferencedByText,
  type AnnotatedEvent,
} from '../../../teaching/annotations/annotation-types.js';
import {
  discussedExchangeOf,
  findLatestMessageEvent,
} from '../../../teaching/replication/discussed-exchange.js';
import {
  followMessage,
  isLogExchange,
  type FollowedMessage,
  type LogExchange,
  type ReplayablePast,
} from '../../../teaching/replication/followed-message.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import type { AppState } from '../../store/state/app-state.js';
import { findNamedMessages } from '../subject/message-subject.js';

/** How long a message stays while playback does not pause for the next one, in real ms. */
const READING_MS = 1500;

interface Choice {
  /** The event that made it the message under discussion. */
  readonly event: number;
  readonly exchange: LogExchange;
}

/**
 * Returns a function that gives the strip's message for a state, at a real time in ms. While paused, the result depends
 * only on the state. During playback, a message stays until there is later news and it could be read.
 */
export function createStripMessageFinder(
  sourceOf: () => RunSource,
): (state: AppState, nowMs?: number) => FollowedMessage | null {
  let last: { readonly state: AppState; readonly source: RunSource } | undefined;
  let shown: { event: number; sinceMs: number; at: ReturnType<typeof followMessage> } | null = null;
  return (state, nowMs = performance.now()) => {
    const { moment, branch, playing, isAtStop, isAnimatingHighlight } = state;
    const source = sourceOf();
    const isPlayingOn =
      playing &&
      !isAtStop &&
      last?.source === source &&
      last.state.branch.id === branch.id &&
      last.state.moment.world.events <= moment.world.events &&
      last.state.moment.world.servers.length === moment.world.servers.length;
    last = { state, source };
    if (!isPlayingOn) shown = null;
    if (shown === null || isAnimatingHighlight || nowMs - shown.sinceMs >= READING_MS) {
      const past = pastOf(source, branch.id);
      const choice = chooseMessage(state, past, shown?.event ?? 0);
      if (choice)
        shown = { event: choice.event, sinceMs: nowMs, at: followMessage(past, choice.exchange) };
    }
    return shown?.at(moment) ?? null;
  };
}

const pastOf = (source: RunSource, branch: number): ReplayablePast => ({
  at: (events) => source.at(branch, events),
  atTime: (time) => source.atTime(branch, time),
  peek: (moment) => source.next(branch, moment),
});

/** Chooses a message that the user or the text has named, or else that of the latest news after an event. */
function chooseMessage(state: AppState, past: ReplayablePast, afterEvent: number): Choice | null {
  const { moment, selection, playing, isAtStop } = state;
  const selected = moment.world.exchanges.filter(
    ({ id }) => selection?.kind === 'message' && selection.exchange.id === id,
  );
  const named = [...(findNamedMessages(state) ?? []), ...selected].find(isLogExchange);
  if (named !== undefined && (!playing || isAtStop))
    return { event: moment.world.events, exchange: named };

  const highlight = visibleHighlight(state);
  // Playback pauses only for the first of several equal decisions.
  const marked =
    playing && !isAtStop && !state.isAnimatingHighlight ? highlight?.events[0] : highlight?.latest;
  const isNamed = marked !== undefined && isTargetReferencedByText(marked.fact);
  const ofHighlight = marked && !isNamed ? discussedExchangeOf(marked.before, marked.after) : null;
  const event =
    marked && ofHighlight
      ? marked.after.events
      : findLatestMessageEvent(moment, isNamed ? serversOf(marked) : []);
  if (event === null || event <= afterEvent) return null;
  const exchange = ofHighlight ?? exchangeOfPastEvent(past, event);
  return exchange && { event, exchange };
}

const serversOf = ({ highlightedServers, annotations }: AnnotatedEvent): readonly NodeId[] =>
  highlightedServers.length > 0 ? highlightedServers : annotations.map(({ node }) => node);

/** Returns null if a real cluster's history no longer reaches back that far. */
function exchangeOfPastEvent(past: ReplayablePast, event: number): LogExchange | null {
  const before = past.at(event - 1);
  return before.world.events < event
    ? discussedExchangeOf(before.world, past.peek(before).world)
    : null;
}

/* Decides which messages the screen is about. Cluster, Space-time and Replication all emphasise these. */
import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import type { AnnotatedEvent } from '../../../teaching/annotations/annotation-types.js';
import { contradictionOf } from '../../../teaching/annotations/contradiction-annotations.js';
import { discussedExchangesOf } from '../../../teaching/replication/discussed-exchange.js';
import type { SpanSummary } from '../../../teaching/spans/summarize-span.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { currentStop, showsEventsOfStop } from '../../store/playback/scenario-stops.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import { lessonToolOf, predictionStateOf, type AppState } from '../../store/state/app-state.js';
import { explainedSpanOf, followsEpisode, headlineKindOf } from '../headline/headline-source.js';
import { senderAndReceiver } from '../message-text/message-labels.js';
import { pictureNeedsOf } from './authored-subject.js';
import { findRoundMessages } from './round-messages.js';
import { isAtQuestion } from '../../store/state/prediction-at-playhead.js';
import { isSameEvent } from '../../../teaching/annotations/same-event.js';

/** The animation loop asks on every frame. */
const cache = new WeakMap<AppState, readonly Exchange[]>();

/**
 * Lists the messages that the screen is about, each as it was when it became the subject. The first is the main one. A
 * message that the user has just selected comes before those of the text.
 */
export function subjectMessagesOf(state: AppState): readonly Exchange[] {
  const { selection } = state;
  const messages = cache.get(state) ?? [
    ...(selection?.kind === 'message' && !selection.hasRunMoved ? [selection.exchange] : []),
    ...messagesOfText(state),
  ];
  cache.set(state, messages);
  return messages;
}

/** Lists the message of an open question, those that the author has named, or those of the explained events. */
function messagesOfText(state: AppState): readonly Exchange[] {
  const { tool, moment } = state;
  const pending = predictionStateOf(tool)?.pending;
  if (pending && isAtQuestion(state, pending) && pending.question.exchange)
    return [pending.question.exchange];
  const isWanted = authorsMessageFilter(state);
  if (pictureNeedsOf(state).messages !== undefined)
    return [...moment.world.exchanges.filter(isInFlight), ...arrivedMessagesOf(state)].filter(
      isWanted,
    );
  const quoted = findQuotedRequest(state);
  const others = highlightedMessagesOf(state).filter(isWanted);
  if (quoted === undefined) return others;
  return [moment.world.exchanges.find(({ id }) => id === quoted.id) ?? quoted, ...others];
}

/** Lists the message that arrived in the latest event. One from before a lesson's step began is no part of that step. */
function arrivedMessagesOf({ tool, moment }: AppState): readonly Exchange[] {
  const { event, events } = moment.world;
  const start = lessonToolOf(tool)?.worldAtStepStart?.().events ?? 0;
  return event.kind === 'message' && events > start ? [event.exchange] : [];
}

const messagesOfEvent = ({ before, after }: AnnotatedEvent): readonly Exchange[] =>
  discussedExchangesOf(before, after);

/** In a round, the main event's message is followed by those that stand out. What the subject only caused is left out. */
function messagesOfSpan(span: SpanSummary, main: AnnotatedEvent): readonly Exchange[] {
  const round = findRoundMessages(span);
  if (round === null) return (span.subject?.events ?? []).toReversed().flatMap(messagesOfEvent);
  const arrived = [main, ...round.arrivals].flatMap((event) => messagesOfEvent(event).slice(0, 1));
  return [...arrived, ...round.sent];
}

/** Lists the messages of the events that the headline explains, or those between the servers that a text names. */
function highlightedMessagesOf(state: AppState): readonly Exchange[] {
  const { span, isAtStop, moment } = state;
  // An opening text is about the whole run.
  if (headlineKindOf(state) === 'description') return [];
  const highlight = visibleHighlight(state);
  // Several messages that brought no news have a headline, but no highlight.
  if (highlight === null)
    return span?.subject === null ? span.events.flatMap(messagesOfEvent).slice(-1) : [];
  const { latest, events, highlightedServers: servers } = highlight;
  if (latest.fact.kind === 'servers-named') {
    const { event, exchanges } = moment.world;
    const lost = event.kind === 'message' && event.exchange.lost !== null ? [event.exchange] : [];
    return [...lost, ...exchanges.filter(isInFlight)].filter(
      ({ from, to }) => servers.includes(from) && servers.includes(to),
    );
  }
  if (latest.fact.kind === 'entry-named' || highlight.splitCandidates || isAboutViolation(state))
    return [];
  const step = explainedSpanOf(state) && findSpanOfHighlight(state);
  if (step !== null) return messagesOfSpan(step, latest);
  // Playback pauses only for the first of several equal decisions.
  const first = events.find(({ fact }) => fact.kind === latest.fact.kind) ?? latest;
  const main = !isAtStop && followsEpisode(state) ? first : latest;
  return [...new Set([main, ...events.toReversed()])].flatMap(messagesOfEvent);
}

/** Returns a test for the messages that the author of a step or stop wants: by their routes, or else by their servers. */
function authorsMessageFilter(state: AppState): (exchange: Exchange) => boolean {
  const routes = pictureNeedsOf(state).messages;
  if (routes !== undefined)
    return (exchange) => {
      const [sender, receiver] = senderAndReceiver(exchange);
      return routes.some(({ from = sender, to = receiver }) => from === sender && to === receiver);
    };
  const about =
    state.tool?.highlightTargetAt?.(state.moment) ??
    (currentLessonStep(state) ?? currentStop(state))?.about;
  const servers =
    about === undefined || 'event' in about ? [] : 'on' in about ? [about.on] : about.servers;
  return ({ from, to }) => servers.includes(to) || servers.every((id) => id === from);
}

/** Returns the span whose subject is highlighted. A stop has one only if its text is generated from its events. */
export function findSpanOfHighlight(state: AppState): SpanSummary | null {
  const { span, isAtStop } = state;
  if (isAtStop && !showsEventsOfStop(state)) return null;
  const main = span?.subject?.events.at(-1);
  return main !== undefined && isSameEvent(main, visibleHighlight(state)?.latest) ? span : null;
}

/** The text about a violation names two conflicting actions, and not the message that revealed the conflict. */
export function isAboutViolation(state: AppState): boolean {
  const event = visibleHighlight(state)?.latest;
  return event !== undefined && contradictionOf(event) !== undefined;
}

/**
 * Finds the request that a lesson's step quotes. If the step is about one index in the logs of two servers, that is the
 * AppendEntries request between them that checks this index. It stays the subject until the step ends.
 */
export function findQuotedRequest(state: AppState): Exchange | undefined {
  const about = currentLessonStep(state)?.about;
  if (about === undefined || !('servers' in about) || about.servers.length !== 2) return undefined;
  const atStart = lessonToolOf(state.tool)?.worldAtStepStart?.().exchanges ?? [];
  return [...atStart, ...state.moment.world.exchanges].find(
    (exchange) =>
      exchange.path === '/append_entries' &&
      exchange.phase === 'request' &&
      exchange.request.prevLogIndex === about.index &&
      about.servers.includes(exchange.from) &&
      about.servers.includes(exchange.to),
  );
}

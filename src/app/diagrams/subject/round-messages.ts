/* Divides the messages of a round into those of its subject, which stand out, and the others, which stay quiet. */
import { groups } from 'd3';
import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import { CLIENT_SENDER_ID, type Exchange } from '../../../core/simulation/exchange.js';
import type { World } from '../../../core/simulation/world.js';
import type { RunEvent } from '../../../teaching/annotations/annotation-types.js';
import { findReceivedExchange } from '../../../teaching/explain/find-exchange-of-event.js';
import { discussedExchangesOf } from '../../../teaching/replication/discussed-exchange.js';
import { hasNews } from '../../../teaching/spans/span-changes.js';
import type { SpanSubject, SpanSummary } from '../../../teaching/spans/summarize-span.js';
import { includesEvent } from '../../../teaching/annotations/same-event.js';

export interface RoundMessages {
  /** The subject's events that are shown by the message that arrived in them. The main one is first. */
  readonly arrivals: readonly RunEvent[];
  /** The subject's messages that are under way: answers in place of their requests, or else new requests. */
  readonly sent: readonly Exchange[];
  /** The other requests that arrived with news, unless their answer takes their place. A counted reply is gone. */
  readonly quiet: readonly Exchange[];
}

/** The animation loop asks on every frame. */
const cache = new WeakMap<SpanSummary, RoundMessages>();

/** Returns null if a span has no subject, or is no round because it has only one message. */
export function findRoundMessages(span: SpanSummary): RoundMessages | null {
  const { events, subject } = span;
  const ids = new Set(events.map(({ after }) => exchangeIdOfEvent(after.event)));
  ids.delete(null);
  if (subject === null || ids.size < 2) return null;
  const round = cache.get(span) ?? divideMessages(events, subject);
  cache.set(span, round);
  return round;
}

function divideMessages(events: readonly RunEvent[], subject: SpanSubject): RoundMessages {
  const end = (events.at(-1) as RunEvent).after;
  const shown = listProminentEvents(events, subject, end);
  const arrivals = shown.filter((event) => listSentMessages(event, end).length === 0);
  const quiet = withoutAnsweredRequests(events)
    .filter((event) => hasNews(event) && !includesEvent(arrivals, event))
    .flatMap((event) => receivedIn(event) ?? [])
    .filter((message) => message.phase === 'request' && findAnswer(message, end) === undefined);
  return { arrivals, sent: shown.flatMap((event) => listSentMessages(event, end)), quiet };
}

/** Lists the events whose messages stand out, the main one first. */
function listProminentEvents(
  events: readonly RunEvent[],
  subject: SpanSubject,
  end: World,
): readonly RunEvent[] {
  // A split vote is shown by its tallies.
  if (subject.failure?.kind === 'split-election') return [];
  const main = subject.events.at(-1) as RunEvent;
  const support = listSupport(main, events);
  const all = withoutAnsweredRequests(
    events.filter((event) => includesEvent([...subject.events, ...support], event)),
  )
    // The votes that a loser got do not show why it lost.
    .filter(({ fact }) => subject.failure === null || fact.kind !== 'vote-counted' || !fact.granted)
    .toReversed();
  if (all.length < end.servers.length) return all;
  // Nobody can follow a message on every link, so each server's latest answer stands for its others.
  return groups(all, (event) => receivedIn(event)?.to ?? event).flatMap(([, own]) =>
    own.slice(0, 1),
  );
}

/** Leaves out the arrival of a request if its reply also arrived in these events. */
function withoutAnsweredRequests(events: readonly RunEvent[]): readonly RunEvent[] {
  const ids = events.map((event) => receivedIn(event)?.id);
  return events.filter((_, i) => ids[i] === undefined || ids.lastIndexOf(ids[i]) === i);
}

/** Lists the events in which the votes for a win, or the acknowledgements for a commit, arrived. */
function listSupport(main: RunEvent, events: readonly RunEvent[]): readonly RunEvent[] {
  const outcomes = main.after.event.facts;
  return events.filter(({ after }) =>
    after.event.facts.some((fact) =>
      outcomes.some((outcome) =>
        outcome.kind === 'became-leader'
          ? fact.kind === 'vote-counted' &&
            fact.granted &&
            fact.node === outcome.node &&
            fact.term === outcome.term
          : outcome.kind === 'committed' &&
            fact.kind === 'append-acknowledged' &&
            fact.node === outcome.node &&
            fact.matchIndex >= outcome.to,
      ),
    ),
  );
}

const hasFailed = ({ reply }: Exchange): boolean => reply?.failure != null;

function receivedIn({ before, after }: RunEvent): Exchange | null {
  const message = findReceivedExchange(before, after);
  return message === null || message.from === CLIENT_SENDER_ID || hasFailed(message)
    ? null
    : message;
}

/** Lists the messages that show an event better than the one that caused it, as they are at the round's end. */
function listSentMessages({ before, after }: RunEvent, end: World): readonly Exchange[] {
  const [main, ...others] = discussedExchangesOf(before, after);
  if (main === undefined) return [];
  const cause = exchangeIdOfEvent(after.event);
  if (main.id === cause) {
    const answer = main.phase === 'request' ? findAnswer(main, end) : undefined;
    return answer === undefined ? [] : [answer];
  }
  return [main, ...others].flatMap((sent) =>
    end.exchanges.filter(
      (one) => one.id !== cause && one.id === sent.id && one.phase === sent.phase,
    ),
  );
}

const findAnswer = (request: Exchange, { exchanges }: World): Exchange | undefined =>
  exchanges.find((one) => one.id === request.id && one.phase === 'reply' && !hasFailed(one));

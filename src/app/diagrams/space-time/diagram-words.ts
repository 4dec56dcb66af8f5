import { describeFailure } from '../stage/clients/client-labels.js';
import { useMemo } from 'react';
import { formatWriteName } from '../../../i18n/format-write-name.js';
import {
  currentFlightOf,
  reachesReceiver,
  type MessageFlight,
} from '../../../teaching/explain/message-flights.js';
import type { SpaceTimeNodeEvent } from '../../../teaching/explain/space-time-data.js';
import { isRead } from '../../../core/server/read-modes.js';
import type { ClientInterval } from '../../../teaching/explain/client-intervals.js';
import type { ClientStatusWords } from '../../../i18n/en/client-status.js';
import type { Words } from '../../../i18n/en/words.js';
import type { SpaceTimeWords } from '../../../i18n/en/space-time.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';
import { spaceTimeWords } from '../../../i18n/catalogs/space-time.js';
import { useWords, useLocalizedCatalog } from '../../ui/app-context.js';
import { messageVerbPhrase } from '../message-text/message-descriptions.js';
import { formatMs } from '../../ui/formatting.js';

/** The page's text, with that of the diagram. */
export type SpaceTimeDiagramWords = Words & { readonly spaceTime: SpaceTimeWords };

export function useSpaceTimeWords(): SpaceTimeDiagramWords {
  const words = useWords();
  const spaceTime = useLocalizedCatalog(spaceTimeWords);
  return useMemo(() => ({ ...words, spaceTime }), [spaceTime, words]);
}

/** A message as a sentence, with sender, receiver and times. */
export function describeMessageFlight(flight: MessageFlight, words: SpaceTimeDiagramWords): string {
  const { exchange, from, to, byHand } = flight;
  const { sentAt, arrivesAt } = currentFlightOf(exchange);
  const parts = [from, to, messageVerbPhrase(exchange, words), formatMs(sentAt)] as const;
  const { sentence, sentenceLost, sentenceWaiting, sentenceOvertaken } = words.spaceTime;
  if (byHand === 'waiting') return sentenceWaiting(...parts);
  if (!reachesReceiver(flight)) return sentenceLost(...parts);
  const arrival = sentence(...parts, formatMs(arrivesAt));
  return byHand === 'overtaken' ? sentenceOvertaken(arrival) : arrival;
}

/** A short label for an event. */
export function laneEventLabel(
  event: SpaceTimeNodeEvent,
  { spaceTime, facts }: SpaceTimeDiagramWords,
): string {
  const { events } = spaceTime;
  switch (event.kind) {
    case 'leader':
    case 'pre-vote':
      return events[event.kind](event.term);
    case 'request':
      return events.request(commandInSentence(event.command));
    case 'store':
      return events.store(event.index, commandInSentence(event.command));
    case 'commit':
    case 'snapshot':
    case 'install':
    case 'duplicate':
      return events[event.kind](event.index);
    case 'delete':
      return events.delete(event.from, event.to);
    case 'refusal':
      return events.refusal[event.reason](event.candidate);
    case 'rejection':
      return events.rejection[event.reason];
    case 'defeat':
      return events.defeat[event.reason];
    case 'stuck-write':
    case 'lost-write':
      return events[event.kind](formatWriteName(event.writes[0]!, facts), event.writes.length);
    case 'transfer':
      return events.transfer(event.to);
    case 'step-down':
    case 'read':
    case 'members':
    case 'election':
    case 'crash':
    case 'restart':
      return events[event.kind];
  }
}

export function describeLaneEvent(event: SpaceTimeNodeEvent, words: SpaceTimeDiagramWords): string {
  return words.spaceTime.event(formatMs(event.at), event.node, laneEventLabel(event, words));
}

/** A request with its outcome, such as "GET x: got 5 in 20 ms". */
export function describeClientInterval(
  { command, answer, ms, isStale }: ClientInterval,
  { interval }: SpaceTimeWords,
  words: ClientStatusWords,
): string {
  function outcome(): string {
    if (answer === null) return words.waits;
    if (!('index' in answer)) {
      const failure = describeFailure(answer, words);
      return ms ? words.afterWaiting(failure, ms) : failure;
    }
    const value = answer.result === null ? words.noValue : `${words.got} ${answer.result}`;
    const result = isRead(command) ? value : words.done;
    if (isStale) return words.stale(result);
    return ms === null ? result : words.withDuration(result, ms);
  }
  return interval(commandInSentence(command), outcome());
}

import { useMemo } from 'react';
import type { Flight, LaneEvent } from '../../../teaching/explain/traffic.js';
import type { Messages } from '../../../i18n/en/messages.js';
import type { SpaceTimeWords } from '../../../i18n/en/space-time.js';
import { shortCommand } from '../../../i18n/short.js';
import { spaceTimeWords } from '../../../i18n/catalogs/space-time.js';
import { useMessages, useWordsOf } from '../../ui/app-context.js';
import { wordOf } from '../stage/message-verbs.js';
import { formatMs } from '../../ui/terms.js';

/** The page's text, with that of the diagram. */
export type Words = Messages & { readonly spaceTime: SpaceTimeWords };

export function useWords(): Words {
  const words = useMessages();
  const spaceTime = useWordsOf(spaceTimeWords);
  return useMemo(() => ({ ...words, spaceTime }), [spaceTime, words]);
}

/** A message as a sentence, with sender, receiver and times. */
export function flightInWords(flight: Flight, words: Words): string {
  const { exchange, from, to, sentAt, arrivesAt, endsAt, lost } = flight;
  const word = wordOf(exchange, words);
  const { sentence, sentenceLost } = words.spaceTime;
  return lost || endsAt < arrivesAt
    ? sentenceLost(from, to, word, formatMs(sentAt))
    : sentence(from, to, word, formatMs(sentAt), formatMs(arrivesAt));
}

/** A short label for an event. */
export function eventLabel(event: LaneEvent, { spaceTime }: Words): string {
  const { events } = spaceTime;
  switch (event.kind) {
    case 'leader':
    case 'pre-vote':
      return events[event.kind](event.term);
    case 'request':
      return events.request(shortCommand(event.command));
    case 'commit':
    case 'snapshot':
    case 'install':
    case 'duplicate':
      return events[event.kind](event.index);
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

export function eventInWords(event: LaneEvent, words: Words): string {
  return words.spaceTime.event(formatMs(event.at), event.node, eventLabel(event, words));
}

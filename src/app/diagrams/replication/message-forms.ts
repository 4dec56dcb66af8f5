/* What a message on a track shows, from the form that says the most to its icon. */
import { sum } from 'd3';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { hasPositiveReply } from '../message-text/message-labels.js';
import { isHeartbeat } from '../stage/messages/message-glyphs.js';

export type MessageSign = 'tick' | 'cross' | 'heartbeat' | 'content' | 'question';

/** An entry in a request, or a range of them. */
export interface CarriedEntry {
  readonly text: string;
  readonly term: number;
}

/** A form and its width in em. */
export type MessageForm = { readonly widthEm: number } & (
  | { readonly kind: 'entries'; readonly entries: readonly CarriedEntry[] }
  | { readonly kind: 'words'; readonly text: string; readonly sign: MessageSign }
  | { readonly kind: 'icon'; readonly sign: MessageSign }
);

/** In em, as in `track-messages.css`: an envelope's tip and padding, an entry's padding and gap, a reply's sign, and the icons. */
const ROOM_EM = { envelope: 1.3, entry: 0.75, sign: 1.05, icon: 1.9, heartbeat: 1.72 } as const;
/** No track has room for more entries. */
const MAX_ENTRIES = 12;

export interface MessageWording {
  /** The words that the message has in Cluster. */
  readonly label: string;
  readonly range: ReplicationWords['range'];
  readonly showsTermsAlone: boolean;
}

export function messageFormsOf(
  exchange: Exchange,
  wording: MessageWording,
): readonly MessageForm[] {
  const sign = signOf(exchange);
  if (isHeartbeat(exchange) && sign !== 'cross')
    return [{ kind: 'icon', sign, widthEm: ROOM_EM.heartbeat }];
  const icon: MessageForm = { kind: 'icon', sign, widthEm: ROOM_EM.icon };
  const { request, reply } = exchange;
  if (reply !== null || !('entries' in request)) {
    const text = wording.label;
    const roomEm = ROOM_EM.envelope + (reply === null ? 0 : ROOM_EM.sign);
    return [
      { kind: 'words', text, sign, widthEm: roomEm + textWidth(text, SMALL_TEXT_EM, 'bold') },
      icon,
    ];
  }
  const { entries, prevLogIndex } = request;
  const each = entries.slice(0, MAX_ENTRIES).map(({ command, term }) => ({
    text: term < 0 ? '?' : wording.showsTermsAlone ? `${term}` : shortCommand(command),
    term,
  }));
  const indexAt = (offset: number) => (prevLogIndex < 0 ? '?' : prevLogIndex + offset);
  const all = {
    text: wording.range(indexAt(1), indexAt(entries.length)),
    term: entries.at(-1)?.term ?? 0,
  };
  return [...(entries.length > MAX_ENTRIES ? [] : [entriesForm(each)]), entriesForm([all]), icon];
}

const entriesForm = (entries: readonly CarriedEntry[]): MessageForm => ({
  kind: 'entries',
  entries,
  widthEm:
    ROOM_EM.envelope +
    sum(entries, ({ text }) => ROOM_EM.entry + textWidth(text, SMALL_TEXT_EM, 'mono')),
});

function signOf(exchange: Exchange): MessageSign {
  if (exchange.reply !== null) return hasPositiveReply(exchange) ? 'tick' : 'cross';
  if ('candidateId' in exchange.request) return 'question';
  return isHeartbeat(exchange) ? 'heartbeat' : 'content';
}

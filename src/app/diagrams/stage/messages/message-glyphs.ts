import { sum } from 'd3';
import type { AppendEntries } from '../../../../core/raft/messages.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { shortCommand } from '../../../../i18n/short-command-formats.js';
import { shortenCommand } from '../../../ui/shorten-command.js';
import { textWidth } from '../../../ui/text-width.js';
import { hasPositiveReply } from '../../message-text/message-labels.js';
import type { MessageShapeSize } from './message-shape-geometry.js';

/** An entry in a message. `x` is its middle. */
export interface MessageGlyphLogEntry {
  readonly text: string;
  readonly term: number;
  readonly isCommitted: boolean;
  readonly x: number;
  readonly size: MessageShapeSize;
}

/** The picture of a message. Lengths are in px, for a text size of `GLYPH_BASE_TEXT_SIZE_PX`. */
export type MessageGlyph = { readonly size: MessageShapeSize } & (
  | { readonly kind: 'dot' | 'question' | 'tick' | 'cross' | 'crown' }
  | { readonly kind: 'command'; readonly text: string }
  | { readonly kind: 'snapshot'; readonly text: string; readonly term: number }
  /** A row of the first entries. `more` is an ellipsis if there are others, because a count would read as a sum. */
  | {
      readonly kind: 'row';
      readonly entries: readonly MessageGlyphLogEntry[];
      readonly more: string;
    }
);

export const GLYPH_BASE_TEXT_SIZE_PX = 14;
const GLYPH_FONT_PX = 12.5;
export const SNAPSHOT_SPINE_PX = 8;
const ENTRY_PX = { halfHeight: 10, padding: 4.5, gap: 2 };
/** Half the size of a square or circle with a sign. */
const SIGN_PX = { whole: 12, compact: 9 };
/** With less room than this, in px, signs are compact. */
const AMPLE_ROOM_PX = 80;
const MAX_ENTRIES_IN_ROW = 4;
/** A command may have this many characters even where there is less room, so that `owner=alice` stays whole. */
const MIN_COMMAND_CHARS = 11;
/** The copies of a broadcast share this many such characters, because more would cover the servers and each other. */
const MIN_BROADCAST_CHARS = 44;

export function isHeartbeat(exchange: Exchange): boolean {
  return exchange.path === '/append_entries' && exchange.request.entries.length === 0;
}

/** Returns true for a vote or pre-vote exchange. These messages are drawn as squares. */
export const isVoteOrPreVoteExchange = ({ request }: Exchange): boolean => 'candidateId' in request;

/**
 * Chooses a message's glyph to fit `room` px. The glyph is wider if its symbol or its first entry would not fit.
 * `followers` is the number of servers to which a leader sends its entries at once.
 */
export function messageGlyphOf(
  exchange: Exchange,
  room: number,
  showsTermsAlone = false,
  followers = 1,
): MessageGlyph {
  const half = room < AMPLE_ROOM_PX ? SIGN_PX.compact : SIGN_PX.whole;
  const signSize = sizeOf(half, half, isVoteOrPreVoteExchange(exchange) ? 4 : half);
  if (exchange.phase === 'reply') {
    if (!hasPositiveReply(exchange)) return { kind: 'cross', size: signSize };
    return isHeartbeat(exchange) ? dot(5) : { kind: 'tick', size: signSize };
  }
  switch (exchange.path) {
    case '/request_vote':
    case '/pre_vote':
      return { kind: 'question', size: signSize };
    case '/append_entries':
      return isHeartbeat(exchange)
        ? dot(6)
        : entriesGlyph(exchange.request, room, showsTermsAlone, followers);
    case '/timeout_now':
      return { kind: 'crown', size: sizeOf(18, 13, 8) };
    case '/install_snapshot': {
      const { lastIncludedIndex, lastIncludedTerm: term } = exchange.request;
      const text = `1–${lastIncludedIndex}`;
      const size = sizeOf((glyphTextWidth(text) + SNAPSHOT_SPINE_PX) / 2 + 4, 11, 3);
      return { kind: 'snapshot', text, term, size };
    }
    case '/request': {
      const { command, sequence } = exchange.request;
      const text = (sequence === undefined ? '' : `#${sequence} `) + commandText(command, room);
      return { kind: 'command', text, size: sizeOf(glyphTextWidth(text) / 2 + 15, 12, 8) };
    }
  }
}

const dot = (radius: number): MessageGlyph => ({
  kind: 'dot',
  size: sizeOf(radius, radius, radius),
});

function entriesGlyph(
  request: AppendEntries,
  room: number,
  showsTermsAlone: boolean,
  followers: number,
): MessageGlyph {
  const minChars = Math.min(MIN_COMMAND_CHARS, Math.floor(MIN_BROADCAST_CHARS / followers));
  const texts = request.entries
    .slice(0, MAX_ENTRIES_IN_ROW)
    .map(({ command, term }) =>
      showsTermsAlone ? `${term}` : commandText(command, room, minChars),
    );
  for (let count = texts.length; count > 1; count--) {
    const row = rowOf(request, texts.slice(0, count));
    if (2 * row.size.halfWidth <= room) return row;
  }
  return rowOf(request, texts.slice(0, 1));
}

function rowOf(request: AppendEntries, texts: readonly string[]): MessageGlyph {
  const { gap, halfHeight } = ENTRY_PX;
  const shown = texts.map((text, i) => carriedEntry(request, i, text));
  const more = texts.length < request.entries.length ? '…' : '';
  const width =
    sum(shown, ({ size }) => 2 * size.halfWidth + gap) + (more === '' ? -gap : ELLIPSIS_PX);
  let left = -width / 2;
  const entries = shown.map((entry) => {
    const x = left + entry.size.halfWidth;
    left = x + entry.size.halfWidth + gap;
    return { ...entry, x };
  });
  return { kind: 'row', entries, more, size: sizeOf(width / 2, halfHeight, 3) };
}

function carriedEntry(
  { entries, prevLogIndex, leaderCommit }: AppendEntries,
  i: number,
  text: string,
): MessageGlyphLogEntry {
  return {
    text,
    term: entries[i]?.term ?? 0,
    isCommitted: prevLogIndex + 1 + i <= leaderCommit,
    x: 0,
    size: sizeOf(
      Math.max(ENTRY_PX.halfHeight, glyphTextWidth(text) / 2 + ENTRY_PX.padding),
      ENTRY_PX.halfHeight,
      3,
    ),
  };
}

function commandText(command: string, room: number, minChars = MIN_COMMAND_CHARS): string {
  const width = Math.max(room - 2 * ENTRY_PX.padding, minChars * glyphTextWidth('0'));
  return shortenCommand(shortCommand(command), (text) => glyphTextWidth(text) <= width);
}

export const glyphTextWidth = (text: string): number => textWidth(text, GLYPH_FONT_PX, 'mono');

function sizeOf(halfWidth: number, halfHeight: number, cornerRadius: number): MessageShapeSize {
  return { halfWidth, halfHeight, cornerRadius };
}

/** The room for the ellipsis after a row's entries: that of two characters. */
export const ELLIPSIS_PX = glyphTextWidth('00');

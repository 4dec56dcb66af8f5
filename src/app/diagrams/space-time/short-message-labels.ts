import type { MessageFlight } from '../../../teaching/explain/message-flights.js';
import type { SpaceTimeWords } from '../../../i18n/en/space-time.js';
import type { ExchangePath } from '../../../core/simulation/exchange.js';
import { isHeartbeat } from '../stage/messages/message-glyphs.js';
import { hasPositiveReply } from '../message-text/message-labels.js';

type LabelKey = keyof SpaceTimeWords['short'];
/** Labels of a request, of a positive reply and of a negative one. */
type LabelKeys = readonly [request: LabelKey, yes: LabelKey, no: LabelKey];

const LABELS_BY_PATH: Readonly<Record<ExchangePath, LabelKeys>> = {
  '/request_vote': ['vote', 'granted', 'refused'],
  '/append_entries': ['entries', 'stored', 'refused'],
  '/pre_vote': ['preVote', 'granted', 'refused'],
  '/timeout_now': ['transfer', 'reply', 'reply'],
  '/install_snapshot': ['snapshot', 'reply', 'refused'],
  '/request': ['forwarded', 'answer', 'answer'],
};
const HEARTBEAT_LABELS: LabelKeys = ['heartbeat', 'reply', 'refused'];

/** A short label beside a message; empty if its glyph is clear enough. */
export function shortMessageLabel(
  { exchange, lost, byHand }: MessageFlight,
  { short }: SpaceTimeWords,
): string {
  if (lost) return short.lost;
  if (byHand === 'waiting' || byHand === 'overtaken') return short[byHand];
  const { path, phase, reply } = exchange;
  const [requestKey, successKey, rejectionKey] = isHeartbeat(exchange)
    ? HEARTBEAT_LABELS
    : LABELS_BY_PATH[path];
  if (phase !== 'reply') return short[requestKey];
  if (reply?.failure != null) return short.failed;
  return short[hasPositiveReply(exchange) ? successKey : rejectionKey];
}

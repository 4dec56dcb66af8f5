import type { MessageFlight } from '../../../teaching/explain/space-time-data.js';
import type { SpaceTimeWords } from '../../../i18n/en/space-time.js';
import type {
  ExchangePath,
  ExchangeBodiesByPath,
  Exchange,
} from '../../../core/simulation/exchange.js';
import { isHeartbeat } from '../stage/draw-message-shapes.js';
import { hasPositiveReply } from '../stage/message-labels.js';

type LabelKey = keyof SpaceTimeWords['short'];
/** Labels of a request, of a positive reply and of a negative one. */
type LabelKeys = readonly [request: LabelKey, yes: LabelKey, no: LabelKey];

const RPC_STYLES: {
  readonly [Path in ExchangePath]: {
    readonly labels: LabelKeys;
    /** Half the width of a small request in px, before scaling. */
    readonly halfWidth: (request: ExchangeBodiesByPath[Path]['request']) => number;
  };
} = {
  '/request_vote': { labels: ['vote', 'granted', 'refused'], halfWidth: () => 13 },
  '/append_entries': {
    labels: ['entries', 'stored', 'refused'],
    // Of several entries, it shows two and the number of the rest.
    halfWidth: ({ entries }) => (entries.length > 2 ? 42 : 30),
  },
  '/pre_vote': { labels: ['preVote', 'granted', 'refused'], halfWidth: () => 13 },
  '/timeout_now': { labels: ['transfer', 'reply', 'reply'], halfWidth: () => 13 },
  '/install_snapshot': { labels: ['snapshot', 'reply', 'refused'], halfWidth: () => 36 },
  '/request': { labels: ['forwarded', 'answer', 'answer'], halfWidth: () => 44 },
};
const HEARTBEAT_LABELS: LabelKeys = ['heartbeat', 'reply', 'refused'];

/** A short label beside a message; empty if its glyph is clear enough. */
export function shortMessageLabel(
  { exchange, lost }: MessageFlight,
  { short }: SpaceTimeWords,
): string {
  if (lost) return short.lost;
  const { path, phase, reply } = exchange;
  const [requestKey, successKey, rejectionKey] = isHeartbeat(exchange)
    ? HEARTBEAT_LABELS
    : RPC_STYLES[path].labels;
  if (phase !== 'reply') return short[requestKey];
  if (reply?.failure != null) return short.failed;
  return short[hasPositiveReply(exchange) ? successKey : rejectionKey];
}

/** Half the width of a small glyph in px, before scaling. */
export function messageShapeHalfWidth<Path extends ExchangePath>({
  phase,
  path,
  request,
}: Exchange<Path>): number {
  return phase === 'reply' ? 13 : RPC_STYLES[path].halfWidth(request);
}

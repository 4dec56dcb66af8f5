import type { Flight } from '../../../teaching/explain/traffic.js';
import type { SpaceTimeWords } from '../../../i18n/en/space-time.js';
import type { CallPath, Calls, Exchange } from '../../../core/simulation/exchange.js';
import { isHeartbeat } from '../stage/glyphs.js';
import { saysYes } from '../stage/message-words.js';

type Label = keyof SpaceTimeWords['short'];
/** Labels of a request, of a positive reply and of a negative one. */
type Labels = readonly [request: Label, yes: Label, no: Label];

const calls: {
  readonly [Path in CallPath]: {
    readonly labels: Labels;
    /** Half the width of a small request in px, before scaling. */
    readonly reach: (request: Calls[Path]['request']) => number;
  };
} = {
  '/request_vote': { labels: ['vote', 'granted', 'refused'], reach: () => 13 },
  '/append_entries': {
    labels: ['entries', 'stored', 'refused'],
    // Of several entries, it shows two and the number of the rest.
    reach: ({ entries }) => (entries.length > 2 ? 42 : 30),
  },
  '/pre_vote': { labels: ['preVote', 'granted', 'refused'], reach: () => 13 },
  '/timeout_now': { labels: ['transfer', 'reply', 'reply'], reach: () => 13 },
  '/install_snapshot': { labels: ['snapshot', 'reply', 'refused'], reach: () => 36 },
  '/request': { labels: ['forwarded', 'answer', 'answer'], reach: () => 44 },
};
const HEARTBEAT: Labels = ['heartbeat', 'reply', 'refused'];

/** A short label beside a message; empty if its glyph is clear enough. */
export function shortLabel({ exchange, lost }: Flight, { short }: SpaceTimeWords): string {
  if (lost) return short.lost;
  const { path, phase, reply } = exchange;
  const [asks, agrees, refuses] = isHeartbeat(exchange) ? HEARTBEAT : calls[path].labels;
  if (phase !== 'reply') return short[asks];
  if (reply?.failure != null) return short.failed;
  return short[saysYes(exchange) ? agrees : refuses];
}

/** Half the width of a small glyph in px, before scaling. */
export function reachOf<Path extends CallPath>({ phase, path, request }: Exchange<Path>): number {
  return phase === 'reply' ? 13 : calls[path].reach(request);
}

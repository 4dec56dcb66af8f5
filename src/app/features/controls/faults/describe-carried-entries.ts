import type { Exchange } from '../../../../core/simulation/exchange.js';
import type { enFaultControls } from '../../../../i18n/en/fault-controls.js';

/**
 * Says which entries an AppendEntries request carries, or what its reply confirms or rejects. Returns null for a
 * heartbeat that is on its way, and for other messages.
 */
export function describeCarriedEntries(
  exchange: Exchange,
  words: (typeof enFaultControls)['hand'],
): string | null {
  if (exchange.path !== '/append_entries') return null;
  const { request, reply } = exchange;
  const [first, last] = [request.prevLogIndex + 1, request.prevLogIndex + request.entries.length];
  const isHeartbeat = last < first;
  if (reply === null) return isHeartbeat ? null : words.sends(words.entries(first, last));
  if (reply.failure !== null) return null;
  const subject = isHeartbeat ? words.heartbeat : words.entries(first, last);
  return reply.body.success ? words.confirms(subject) : words.rejects(subject);
}

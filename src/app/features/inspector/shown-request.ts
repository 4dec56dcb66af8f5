import { shownCommandOf } from '../../../core/history/placeholder-command.js';
import type { Exchange } from '../../../core/simulation/exchange.js';

/** A request's body, with its entries named as in the logs. */
export function shownRequestOf({ request }: Pick<Exchange, 'request'>): object {
  if (!('entries' in request)) return request;
  const entries = request.entries.map((entry, i) => ({
    ...entry,
    command: shownCommandOf(entry, request.prevLogIndex + 1 + i),
  }));
  return { ...request, entries };
}

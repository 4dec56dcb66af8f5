import type { Draft } from './world-draft.js';
import { CLIENT, type ClientExchange } from './exchange.js';

/** Passes a command to a running node, by its index in the cluster. The call stays open until the node replies. */
export function serveClient(draft: Draft, exchange: ClientExchange, index: number): void {
  draft.put(exchange);
  const { id: call, from, request } = exchange;
  draft.serve(index, { kind: 'command', call, forwarded: from !== CLIENT, ...request });
}

import type { Draft } from './world-draft.js';
import { CLIENT, type ClientExchange } from './exchange.js';

/** Passes a command to a running node, by its index in the cluster. The call stays open until the node replies. */
export function serveClient(draft: Draft, exchange: ClientExchange, index: number): void {
  draft.put(exchange);
  const { id: call, from, request } = exchange;
  const input = {
    kind: 'command',
    call,
    command: request.command,
    forwarded: from !== CLIENT,
  } as const;
  // Most requests have only a command, and a spread is slow.
  draft.serve(
    index,
    (request.read ?? request.client) === undefined ? input : { ...input, ...request },
  );
}

import type { WorldDraft } from './world-draft.js';
import { CLIENT_SENDER_ID, type ClientExchange } from './exchange.js';

/** Passes a command to a running node, by its index in the cluster. The call stays open until the node replies. */
export function deliverClientRequest(
  draft: WorldDraft,
  exchange: ClientExchange,
  index: number,
): void {
  draft.addExchange(exchange);
  const { id: call, from, request } = exchange;
  const forwarded = from !== CLIENT_SENDER_ID;
  draft.stepServer(index, { kind: 'command', call, forwarded, ...request });
}

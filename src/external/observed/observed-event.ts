import type { NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { toMessageRef } from '../../core/simulation/world-draft.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { WorldEvent, World } from '../../core/simulation/world.js';
import {
  OpenExchangeTracker,
  type ObservedReply,
  type ObservedExchange,
  type ObservedExchangeResult,
  type ObservedRequest,
} from './open-exchange-tracker.js';

/** What triggered an event. `start` covers every trigger other than a timer or a message. */
export type ObservedEventTrigger =
  | { readonly kind: 'start' }
  | { readonly kind: 'timer'; readonly node: NodeId }
  | { readonly kind: 'request' | 'loss'; readonly call: ObservedExchange }
  | ({ readonly kind: 'reply' } & ObservedExchangeResult);

/** The changes that an event made to the messages in flight. */
export interface ObservedExchangeChanges {
  readonly input: ObservedEventTrigger;
  /** Exchanges to reopen because they were removed too early. */
  readonly returns?: readonly Exchange[];
  readonly sends?: readonly ObservedRequest[];
  readonly answers?: readonly ObservedReply[];
  /** The ids of exchanges to remove because no more reports about them are expected. */
  readonly ends?: readonly number[];
}

/**
 * An event of an external cluster, as far as it is known. Both live processes and recordings are converted to this
 * type.
 */
export interface ObservedEvent {
  /** The time since the start of the run, in ms. */
  readonly at: number;
  /** The process that acted, as it is afterwards; null if only a message was lost. */
  readonly server: RaftServer | null;
  readonly facts: readonly Fact[];
  readonly traffic: ObservedExchangeChanges;
  /** The cut links, if they have changed. */
  readonly cuts?: readonly string[];
}

/** The world after an event. */
export function applyObservedEvent(before: World, observed: ObservedEvent): World {
  const { at, server, facts } = observed;
  const { input, returns = [], sends = [], answers = [], ends = [] } = observed.traffic;
  const messages = new OpenExchangeTracker(before, at);
  for (const exchange of returns) messages.reopen(exchange);
  const event = deliverInput(input, facts, messages);
  for (const reply of answers) messages.sendReply(reply);
  for (const request of sends) messages.sendRequest(request);
  for (const id of ends) messages.remove(id);
  return {
    seed: before.seed,
    preset: before.preset,
    capabilities: before.capabilities,
    edits: before.edits,
    settings: before.settings,
    time: at,
    events: before.events + 1,
    servers:
      server === null
        ? before.servers
        : before.servers.map((other) => (other.id === server.id ? server : other)),
    exchanges: messages.open,
    nextExchangeId: messages.nextId,
    cuts: observed.cuts ?? before.cuts,
    oddities: before.oddities,
    stream: before.stream,
    weather: before.weather,
    agenda: before.agenda,
    event,
  };
}

function deliverInput(
  input: ObservedEventTrigger,
  facts: readonly Fact[],
  messages: OpenExchangeTracker,
): WorldEvent {
  switch (input.kind) {
    case 'start':
      return { kind: 'start', facts };
    case 'timer':
      return { kind: 'timer', node: input.node, facts };
    case 'request':
      return { kind: 'message', exchange: messages.deliverRequest(input.call), facts };
    case 'reply':
      return { kind: 'message', exchange: messages.deliverResult(input), facts };
    case 'loss': {
      const exchange = messages.lose(input.call);
      const lost = { kind: 'message-lost', loss: 'chance', ...toMessageRef(exchange) } as const;
      return { kind: 'message', exchange, facts: [...facts, lost] };
    }
  }
}

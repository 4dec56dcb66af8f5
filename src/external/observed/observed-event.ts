import type { NodeId } from '../../core/raft/node.js';
import type { Server } from '../../core/server/server.js';
import { messageRef } from '../../core/simulation/world-draft.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { Event, World } from '../../core/simulation/world.js';
import { Messages, type Answered, type Call, type Heard, type Sent } from './messages.js';

/** The reason for an event. `start` stands for everything that needs neither a timer nor a message. */
export type Input =
  | { readonly kind: 'start' }
  | { readonly kind: 'timer'; readonly node: NodeId }
  | { readonly kind: 'request' | 'loss'; readonly call: Call }
  | ({ readonly kind: 'reply' } & Heard);

/** The changes that an event made to the messages in flight. */
export interface Traffic {
  readonly input: Input;
  /** Exchanges that were ended too early, as they were then. */
  readonly returns?: readonly Exchange[];
  readonly sends?: readonly Sent[];
  readonly answers?: readonly Answered[];
  /** Numbers of exchanges about which nothing more will be known. */
  readonly ends?: readonly number[];
}

/**
 * An event of a cluster that runs elsewhere, as far as it is known. All sources are converted to this: real processes
 * while they run, and recordings.
 */
export interface Sighting {
  /** In ms of the run. */
  readonly at: number;
  /** The process that acted, as it is afterwards; null if only a message was lost. */
  readonly server: Server | null;
  readonly facts: readonly Fact[];
  readonly traffic: Traffic;
  /** The cut links, if they have changed. */
  readonly cuts?: readonly string[];
}

/** The world after an event. */
export function worldAfter(before: World, seen: Sighting): World {
  const { at, server, facts } = seen;
  const { input, returns = [], sends = [], answers = [], ends = [] } = seen.traffic;
  const messages = new Messages(before, at);
  for (const exchange of returns) messages.reopen(exchange);
  const event = eventOf(input, facts, messages);
  for (const answered of answers) messages.answer(answered);
  for (const sent of sends) messages.send(sent);
  for (const id of ends) messages.end(id);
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
        : before.servers.map((one) => (one.id === server.id ? server : one)),
    exchanges: messages.open,
    nextExchangeId: messages.nextId,
    cuts: seen.cuts ?? before.cuts,
    oddities: before.oddities,
    stream: before.stream,
    weather: before.weather,
    agenda: before.agenda,
    event,
  };
}

function eventOf(input: Input, facts: readonly Fact[], messages: Messages): Event {
  switch (input.kind) {
    case 'start':
      return { kind: 'start', facts };
    case 'timer':
      return { kind: 'timer', node: input.node, facts };
    case 'request':
      return { kind: 'message', exchange: messages.arrive(input.call), facts };
    case 'reply':
      return { kind: 'message', exchange: messages.hear(input), facts };
    case 'loss': {
      const exchange = messages.lose(input.call);
      const lost = { kind: 'message-lost', loss: 'chance', ...messageRef(exchange) } as const;
      return { kind: 'message', exchange, facts: [...facts, lost] };
    }
  }
}

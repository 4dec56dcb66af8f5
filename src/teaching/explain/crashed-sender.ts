import { crashedNodeOf } from '../../core/history/fault-facts.js';
import type { NodeId } from '../../core/raft/node.js';
import { isInFlight, type Exchange } from '../../core/simulation/exchange.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** The requests and replies that a server has sent, and that can still arrive. */
export const messagesInFlightFrom = ({ exchanges }: World, sender: NodeId): readonly Exchange[] =>
  exchanges.filter((exchange) => {
    const { phase, from, to, reply, lost } = exchange;
    const isOwn = phase === 'reply' ? to === sender && reply?.failure === null : from === sender;
    return isOwn && isInFlight(exchange) && lost === null;
  });

/** The crashed servers whose entries are still on their way to a server that has not crashed. */
export function crashedSendersOfEntries(world: World): readonly NodeId[] {
  const bringsEntries = (exchange: Exchange): boolean =>
    exchange.path === '/append_entries' &&
    exchange.phase === 'request' &&
    exchange.request.entries.length > 0 &&
    findServer(world, exchange.to)?.status !== 'down';
  return world.servers
    .filter(
      ({ id, status }) => status === 'down' && messagesInFlightFrom(world, id).some(bringsEntries),
    )
    .map(({ id }) => id);
}

/** Returns a server that crashed in the last event and whose entries are still in flight, or null. */
export function justCrashedSender(world: World): NodeId | null {
  const crashed = world.event.facts.flatMap((fact) => crashedNodeOf(fact) ?? []);
  return crashed.find((id) => crashedSendersOfEntries(world).includes(id)) ?? null;
}

import type { NodeId } from '../../../core/raft/node.js';
import type { World } from '../../../core/simulation/world.js';

/**
 * The number of the event that sent each message on its way to one node, by the id of its exchange. Times alone cannot
 * order messages, because many are sent in the same millisecond when the user drives the run by hand.
 */
export type SendOrder = ReadonlyMap<number, number>;

/** Adds the messages that an event sent to a node, and drops those that are gone. A copy is as old as its original. */
export function updateSendOrder(order: SendOrder, world: World, node: NodeId): SendOrder {
  const copied = world.event.facts.find((fact) => fact.kind === 'message-duplicated');
  const event = (copied && order.get(copied.exchange)) ?? world.events;
  const incoming = world.exchanges.filter(
    ({ from, to, reply }) => (reply === null ? to : from) === node,
  );
  return new Map(incoming.map(({ id }) => [id, order.get(id) ?? event]));
}

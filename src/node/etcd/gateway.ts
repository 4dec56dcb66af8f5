import type { Command } from '../../core/kv/command.js';
import { newVoters } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { Order } from '../../core/server/event-stream.js';

/** A call of etcd's JSON interface, in which keys and values are in base64 and numbers are strings. */
export type GatewayCall = readonly [path: string, body: object];

type Pairs = readonly { readonly value?: string }[];

/** The parts of a reply that are used. */
export interface GatewayReply {
  readonly code?: number;
  readonly message?: string;
  readonly kvs?: Pairs;
  readonly prev_kvs?: Pairs;
}

/** Null if there is no reply within `timeoutMs`. */
export async function ask(
  client: string,
  [path, body]: GatewayCall,
  patience: number,
): Promise<GatewayReply | null> {
  try {
    const reply = await fetch(`${client}/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(patience),
    });
    return (await reply.json()) as GatewayReply;
  } catch {
    return null;
  }
}

const encoded = (text: string) => Buffer.from(text).toString('base64');

/** Null if etcd has no such command. A local read asks no other member. */
export function callFor(command: Command, isLocal: boolean): GatewayCall | null {
  const key = encoded(command.key);
  switch (command.do) {
    case 'SET':
      return ['kv/put', { key, value: encoded(command.value) }];
    case 'GET':
      return ['kv/range', { key, serializable: isLocal }];
    case 'DEL':
      return ['kv/deleterange', { key, prev_kv: true }];
    case 'ADD':
      return null;
  }
}

/** The value that was written, read or deleted. */
export function resultOf(
  command: Command,
  { kvs, prev_kvs: deleted }: GatewayReply,
): string | null {
  if (command.do === 'SET') return command.value;
  const [pair] = kvs ?? deleted ?? [];
  return pair === undefined ? null : Buffer.from(pair.value ?? '', 'base64').toString();
}

/** The call that transfers leadership, or removes or promotes one member. Null for all other admin requests. */
export function callForOrder(
  order: Order,
  leader: RaftNode,
  memberOf: (id: NodeId) => string,
): GatewayCall | null {
  const numberOf = (id: NodeId) => BigInt(`0x0${memberOf(id)}`).toString();
  if (order.kind === 'transfer')
    return ['maintenance/transfer-leadership', { targetID: numberOf(order.to) }];
  if (order.kind !== 'reconfigure') return null;
  const configuration = configurationOf(leader);
  const [was, is] = [{ ...configuration, voters: newVoters(configuration) }, order.members];
  const roleIn = ({ voters, learners }: typeof is, id: NodeId) =>
    voters.includes(id) ? 'voter' : learners.includes(id) ? 'learner' : null;
  const all = new Set([was, is].flatMap(({ voters, learners }) => [...voters, ...learners]));
  const [id, ...more] = [...all].filter((one) => roleIn(was, one) !== roleIn(is, one));
  if (id === undefined || more.length > 0) return null;
  if (roleIn(is, id) === null) return ['cluster/member/remove', { ID: numberOf(id) }];
  return roleIn(was, id) === 'learner' ? ['cluster/member/promote', { ID: numberOf(id) }] : null;
}

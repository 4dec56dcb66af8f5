import type { KvCommand } from '../../core/kv/command.js';
import { newestVoterSet } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { AdminInput } from '../../core/server/node-step-event.js';

/** A call of etcd's JSON interface, in which keys and values are in base64 and numbers are strings. */
export type EtcdGatewayRequest = readonly [path: string, body: object];

type Pairs = readonly { readonly value?: string }[];

/** The parts of a reply that are used. */
export interface EtcdGatewayReply {
  readonly code?: number;
  readonly message?: string;
  readonly kvs?: Pairs;
  readonly prev_kvs?: Pairs;
}

/** Calls etcd's JSON gateway. Returns null if the call fails or gets no reply within `timeoutMs`. */
export async function callEtcdGateway(
  client: string,
  [path, body]: EtcdGatewayRequest,
  timeoutMs: number,
): Promise<EtcdGatewayReply | null> {
  try {
    const reply = await fetch(`${client}/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    });
    return (await reply.json()) as EtcdGatewayReply;
  } catch {
    return null;
  }
}

/** gRPC's InvalidArgument, PermissionDenied and Unauthenticated. */
const REFUSAL_CODES = new Set([3, 7, 16]);

/**
 * Converts an etcd error to an HTTP response if it proves that the command was not executed. Returns null if the
 * command may have been executed.
 */
export function responseForEtcdRejection({ code = 0, message = '' }: EtcdGatewayReply): {
  readonly status: number;
  readonly body: { readonly error: string };
} | null {
  // Match a learner's refusal by its message, because its code differs between versions.
  if (message.includes('not supported for learner'))
    return { status: 503, body: { error: 'not-leader' } };
  if (message.endsWith(': no leader')) return { status: 503, body: { error: 'no-leader' } };
  return REFUSAL_CODES.has(code) || /too many requests|proposal dropped/.test(message)
    ? { status: 409, body: { error: message } }
    : null;
}

const toBase64 = (text: string) => Buffer.from(text).toString('base64');

/**
 * Converts a key-value command to a gateway request, or returns null if etcd has no such command. A local read contacts
 * no other member.
 */
export function gatewayRequestForKvCommand(
  command: KvCommand,
  isLocal: boolean,
): EtcdGatewayRequest | null {
  const key = toBase64(command.key);
  switch (command.do) {
    case 'SET':
      return ['kv/put', { key, value: toBase64(command.value) }];
    case 'GET':
      return ['kv/range', { key, serializable: isLocal }];
    case 'DEL':
      return ['kv/deleterange', { key, prev_kv: true }];
    case 'ADD':
      return null;
  }
}

/** The value that was written, read or deleted. */
export function resultOfGatewayReply(
  command: KvCommand,
  { kvs, prev_kvs: deleted }: EtcdGatewayReply,
): string | null {
  if (command.do === 'SET') return command.value;
  const [pair] = kvs ?? deleted ?? [];
  return pair === undefined ? null : Buffer.from(pair.value ?? '', 'base64').toString();
}

/**
 * Returns the gateway request that transfers leadership, or removes or promotes one member. Returns null for all other
 * admin requests.
 */
export function gatewayRequestForAdminInput(
  adminRequest: AdminInput,
  leader: RaftNode,
  memberOf: (id: NodeId) => string,
): EtcdGatewayRequest | null {
  const decimalIdOf = (id: NodeId) => BigInt(`0x0${memberOf(id)}`).toString();
  if (adminRequest.kind === 'transfer')
    return ['maintenance/transfer-leadership', { targetID: decimalIdOf(adminRequest.to) }];
  if (adminRequest.kind !== 'reconfigure') return null;
  const configuration = configurationOf(leader);
  const current = { ...configuration, voters: newestVoterSet(configuration) };
  const wanted = adminRequest.members;
  const roleIn = ({ voters, learners }: typeof wanted, id: NodeId) => {
    if (voters.includes(id)) return 'voter';
    return learners.includes(id) ? 'learner' : null;
  };
  const all = new Set(
    [current, wanted].flatMap(({ voters, learners }) => [...voters, ...learners]),
  );
  const [id, ...more] = [...all].filter(
    (member) => roleIn(current, member) !== roleIn(wanted, member),
  );
  if (id === undefined || more.length > 0) return null;
  if (roleIn(wanted, id) === null) return ['cluster/member/remove', { ID: decimalIdOf(id) }];
  return roleIn(current, id) === 'learner'
    ? ['cluster/member/promote', { ID: decimalIdOf(id) }]
    : null;
}

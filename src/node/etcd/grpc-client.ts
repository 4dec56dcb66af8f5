import { connect, type IncomingHttpHeaders } from 'node:http2';
import { buffer } from 'node:stream/consumers';
import type { KvCommand } from '../../core/kv/command.js';
import { newestVoterSet } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { AdminInput } from '../../core/server/node-step-event.js';
import { encodeProtobuf, ProtobufFields, type ProtobufMessage } from './protobuf.js';

/* Calls etcd's gRPC interface. The methods and field numbers are those of api/etcdserverpb/rpc.proto in etcd. */

export type EtcdRequest = readonly [method: string, message: ProtobufMessage];

/** A gRPC status other than OK. */
export interface EtcdError {
  readonly code: number;
  readonly message: string;
}

/** Each gRPC message follows a compression flag and its length in four bytes. */
const PREFIX_BYTES = 5;

/** Returns etcd's reply or error, or null if the call fails or gets no reply within `timeoutMs`. */
export async function callEtcd(
  client: string,
  [method, message]: EtcdRequest,
  timeoutMs: number,
): Promise<ProtobufFields | EtcdError | null> {
  // Ignore the session's errors, because they also end the call.
  const session = connect(client).on('error', () => undefined);
  try {
    const call = session.request(
      {
        ':method': 'POST',
        ':path': `/etcdserverpb.${method}`,
        'content-type': 'application/grpc',
        te: 'trailers',
      },
      { signal: AbortSignal.timeout(timeoutMs) },
    );
    // The status is in the trailers, or in the headers if there is no reply.
    let status: IncomingHttpHeaders = {};
    for (const event of ['response', 'trailers'])
      call.on(event, (headers: IncomingHttpHeaders) => (status = headers));
    const body = encodeProtobuf(message);
    const prefix = Buffer.alloc(PREFIX_BYTES);
    prefix.writeUInt32BE(body.length, 1);
    const reply = await buffer(call.end(Buffer.concat([prefix, body])));
    const { 'grpc-status': code, 'grpc-message': error = '' } = status;
    if (code === undefined) return null;
    return code === '0'
      ? new ProtobufFields(reply.subarray(PREFIX_BYTES))
      : { code: Number(code), message: decodeURIComponent(String(error)) };
  } catch {
    return null;
  } finally {
    session.destroy();
  }
}

/** gRPC's InvalidArgument, PermissionDenied and Unauthenticated. */
const REFUSAL_CODES = new Set([3, 7, 16]);

/**
 * Converts an etcd error to an HTTP response if it proves that the command was not executed. Returns null if the
 * command may have been executed.
 */
export function responseForEtcdRejection({ code, message }: EtcdError): {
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

/**
 * Converts a key-value command to a request, or returns null if etcd has no such command. A local read contacts no
 * other member.
 */
export function etcdRequestForKvCommand(command: KvCommand, isLocal: boolean): EtcdRequest | null {
  const { key } = command;
  switch (command.do) {
    case 'SET':
      return ['KV/Put', { 1: key, 2: command.value }];
    case 'GET':
      // Field 7 is `serializable`.
      return ['KV/Range', { 1: key, 7: BigInt(isLocal) }];
    case 'DEL':
      // Field 3 is `prev_kv`.
      return ['KV/DeleteRange', { 1: key, 3: 1n }];
    case 'ADD':
      return null;
  }
}

/** The value that was written, read or deleted. */
export function resultOfEtcdReply(command: KvCommand, reply: ProtobufFields): string | null {
  if (command.do === 'SET') return command.value;
  // The fields are `kvs` or `prev_kvs`, and their `value`.
  const pairs = command.do === 'GET' ? 2 : 3;
  return reply.has(pairs) ? reply.message(pairs).text(5) : null;
}

/**
 * Returns the request that transfers leadership, or removes or promotes one member. Returns null for all other
 * admin requests.
 */
export function etcdRequestForAdminInput(
  adminRequest: AdminInput,
  leader: RaftNode,
  memberOf: (id: NodeId) => string,
): EtcdRequest | null {
  const naming = (id: NodeId): ProtobufMessage => ({ 1: BigInt(`0x0${memberOf(id)}`) });
  if (adminRequest.kind === 'transfer') return ['Maintenance/MoveLeader', naming(adminRequest.to)];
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
  if (roleIn(wanted, id) === null) return ['Cluster/MemberRemove', naming(id)];
  return roleIn(current, id) === 'learner' ? ['Cluster/MemberPromote', naming(id)] : null;
}

import * as v from 'valibot';
import type { Entry } from '../../core/raft/log.js';
import type { RpcPath, RpcBodies } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';

/*
 * The fields of the RPC bodies, for the HTTP node and for the page that shows it. A node must distrust its callers,
 * while the page must also show a faulty node, so each of them sets its own limits for the values.
 */

/** A valibot schema that accepts a `T`. */
export type SchemaOf<T> = v.GenericSchema<unknown, T>;

/** The accepted values of RPC fields. */
export interface RpcFieldSchemas {
  readonly term: SchemaOf<number>;
  /** A log index that is at least `min` in a correct message. */
  readonly index: (min: number) => SchemaOf<number>;
  readonly boolean: SchemaOf<boolean>;
  readonly onlyTrue: SchemaOf<true>;
  readonly entries: SchemaOf<readonly Entry[]>;
}

/** The body of RequestVote and PreVote. */
export const voteRequestSchema = (fields: RpcFieldSchemas, sender: SchemaOf<NodeId>) =>
  v.object({
    term: fields.term,
    candidateId: sender,
    lastLogIndex: fields.index(0),
    lastLogTerm: fields.term,
    transfer: v.exactOptional(fields.onlyTrue),
  });

/** The fields that all of a leader's requests share. TimeoutNow has no others. */
export const termAndLeaderIdSchema = (fields: RpcFieldSchemas, sender: SchemaOf<NodeId>) =>
  v.object({ term: fields.term, leaderId: sender });

export const appendEntriesSchema = (fields: RpcFieldSchemas, sender: SchemaOf<NodeId>) =>
  v.object({
    ...termAndLeaderIdSchema(fields, sender).entries,
    prevLogIndex: fields.index(0),
    prevLogTerm: fields.term,
    entries: fields.entries,
    leaderCommit: fields.index(0),
  });

export function rpcReplySchemas({ term, index, boolean }: RpcFieldSchemas): {
  readonly [Path in RpcPath]: SchemaOf<RpcBodies[Path]['reply']>;
} {
  const voteReply = v.object({ term, voteGranted: boolean });
  return {
    '/request_vote': voteReply,
    '/pre_vote': voteReply,
    '/append_entries': v.object({
      term,
      success: boolean,
      matchIndex: index(0),
      lastLogIndex: v.exactOptional(index(0)),
      conflictTerm: v.exactOptional(term),
      conflictIndex: v.exactOptional(index(1)),
    }),
    '/timeout_now': v.object({ term }),
    '/install_snapshot': v.object({ term }),
  };
}

/** Checks the values of all keys. Valibot's own `record` drops keys like `constructor`, which clients may use. */
export const dictionarySchema = <T>(
  valueSchema: SchemaOf<T>,
  message?: string,
): SchemaOf<Readonly<Record<string, T>>> =>
  v.custom<Readonly<Record<string, T>>>(
    (input) =>
      isJsonObject(input) && Object.values(input).every((value) => v.is(valueSchema, value)),
    message,
  );

export const isJsonObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

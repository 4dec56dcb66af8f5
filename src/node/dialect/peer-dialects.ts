import type { NodeId } from '../../core/raft/node.js';
import { isJsonObject } from '../../external/observed/rpc-schemas.js';
import {
  DEFAULT_DIALECT,
  inferFieldNamingAndIdType,
  normalizeName,
  toDialectFieldNames,
  type Dialect,
  type JsonObject,
} from './dialect.js';

/* Other implementations of Figure 2 spell its fields in their own way, and may use numbers as ids. */

const ID_FIELDS = ['candidateId', 'leaderId'];

const FIELD_BY_NORMALIZED_NAME = new Map(
  [
    ...ID_FIELDS,
    'term',
    'lastLogIndex',
    'lastLogTerm',
    'voteGranted',
    'prevLogIndex',
    'prevLogTerm',
    'entries',
    'command',
    'leaderCommit',
    'success',
  ].map((name) => [normalizeName(name), name]),
);

/**
 * Converts an RPC body of Figure 2 to our field names and value types. Anything else is left unchanged, for a schema to
 * reject.
 */
export function normalizeRpcBody(body: unknown): unknown {
  if (!isJsonObject(body)) return body;
  const own = withOwnNames(body);
  for (const field of ID_FIELDS) if (typeof own[field] === 'number') own[field] = `${own[field]}`;
  const { entries } = own;
  // Treat null as an empty list, because Go serializes a nil slice as null.
  if (entries === null) own['entries'] = [];
  else if (Array.isArray(entries))
    own['entries'] = entries.map((entry: unknown) =>
      isJsonObject(entry) ? withOwnNames(entry) : entry,
    );
  return own;
}

const withOwnNames = (body: JsonObject): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(body).map(([name, value]) => [
      FIELD_BY_NORMALIZED_NAME.get(normalizeName(name)) ?? name,
      value,
    ]),
  );

/** Remembers the JSON format of each peer's requests, so that our messages to that peer use the same format. */
export class PeerDialects {
  readonly #dialects = new Map<NodeId, Dialect>();

  learn(peer: NodeId, request: JsonObject): void {
    this.#dialects.set(peer, { ...DEFAULT_DIALECT, ...inferFieldNamingAndIdType(request) });
  }

  /**
   * Switches to numeric ids for a peer that rejected our request before its dialect was known. Returns false if there
   * is nothing left to try.
   */
  tryNumericIds(peer: NodeId, ownId: NodeId): boolean {
    if (this.#dialects.has(peer) || !isNumeral(ownId)) return false;
    this.#dialects.set(peer, { ...DEFAULT_DIALECT, hasNumericIds: true });
    return true;
  }

  /** Converts a request or a reply to the peer's dialect. */
  spell(peer: NodeId, body: object): object {
    const dialect = this.#dialects.get(peer);
    if (dialect === undefined) return body;
    const spellValue = (name: string, value: unknown) => {
      if (name === 'entries')
        return (value as object[]).map((one) => toDialectFieldNames(one, dialect));
      const isNumber = dialect.hasNumericIds && ID_FIELDS.includes(name) && isNumeral(value);
      return isNumber ? Number(value) : value;
    };
    const fields = Object.entries(body).map(([name, value]) => [name, spellValue(name, value)]);
    return toDialectFieldNames(Object.fromEntries(fields) as object, dialect);
  }
}

const isNumeral = (id: unknown) => String(Number(id)) === id && /^\d+$/.test(id);

import type { AppendEntries, RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { isJsonObject } from '../../external/observed/rpc-schemas.js';
import { decodeCommand, findClientCommand } from './commands.js';

/* Translates between Figure 2 and the JSON of a user's node. The server with id 0 is S1. */

export type JsonObject = Readonly<Record<string, unknown>>;

/** Figure 2's reply, without any hints. */
export interface AppendReply {
  readonly term: number;
  readonly success: boolean;
}

const NAMINGS = {
  camelCase: (name: string) => name,
  PascalCase: (name: string) => name.replace(/^./, (letter) => letter.toUpperCase()),
  snake_case: (name: string) => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  'kebab-case': (name: string) => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
  lowercase: (name: string) => name.toLowerCase(),
};

type Naming = keyof typeof NAMINGS;

export interface Dialect {
  readonly naming: Naming;
  /** True for `candidateID` and `leaderID`, as Go's style guide has it. */
  readonly hasCapitalId: boolean;
  /**
   * The template for server ids, with `{id}`, `{id+1}`, `{port}` or `{listen}` for the part that differs between
   * servers.
   */
  readonly idPattern: string;
  readonly hasNumericIds: boolean;
  readonly firstIndex: 0 | 1;
  /** The `lastLogTerm` of an empty log. */
  readonly emptyLogTerm: 0 | -1;
  /** True if fields with a zero value are omitted, as with Go's `omitempty` and protobuf. */
  readonly omitsZeros: boolean;
  /** The names under which leaderCommit is written. There are several if the node has not shown which one it reads. */
  readonly commitFields: readonly string[];
}

export const DEFAULT_DIALECT: Dialect = {
  naming: 'camelCase',
  hasCapitalId: false,
  idPattern: '{id}',
  hasNumericIds: true,
  firstIndex: 1,
  emptyLogTerm: 0,
  omitsZeros: false,
  commitFields: ['leaderCommit'],
};

export interface EntryFormat {
  /** True if each entry includes its index. Some nodes need it, and others reject unknown fields. */
  readonly hasIndex: boolean;
  /** Returns an entry's fields other than `term` and `index`. */
  readonly fieldsOf: (command: string, index: number) => JsonObject;
}

export const TEXT_COMMAND_ENTRY_FORMAT: EntryFormat = {
  hasIndex: true,
  fieldsOf: (command) => ({ command }),
};

export const COMMIT_FIELDS = ['leaderCommit', 'leaderCommitIndex'];
export const PRE_VOTE_FIELDS = ['preVote', 'isPreVote'];

/** Thrown for a body that cannot be parsed. The message completes a sentence about the body: `has no field "term"`. */
export class UnreadableBodyError extends Error {}

export const serverNameOfNumericId = (id: number): NodeId => `S${id + 1}`;
const idOfServer = (server: NodeId): number => Number(server.slice(1)) - 1;

// Inferring a dialect

/**
 * Infers a node's dialect from its first RequestVote. The node must have an empty log, the id 0 and the address
 * `listen`.
 */
export function learnDialect(request: JsonObject, listen: string): Dialect {
  const candidateId = fieldOf(request, 'candidateId') ?? 0;
  return {
    ...DEFAULT_DIALECT,
    ...inferFieldNamingAndIdType(request),
    idPattern: idPatternOf(textOf(candidateId), listen),
    firstIndex: fieldOf(request, 'lastLogIndex') === -1 ? 0 : 1,
    emptyLogTerm: fieldOf(request, 'lastLogTerm') === -1 ? -1 : 0,
    omitsZeros:
      !Object.values(request).includes(0) && fieldOf(request, 'lastLogTerm') === undefined,
  };
}

/**
 * Infers the field naming and the id type, which any request reveals. A missing id is taken to be an omitted number 0.
 */
export function inferFieldNamingAndIdType(
  request: JsonObject,
): Pick<Dialect, 'naming' | 'hasCapitalId' | 'hasNumericIds'> {
  return {
    naming: detectNamingConvention(request),
    hasCapitalId: Object.keys(request).some((key) => key.endsWith('ID')),
    hasNumericIds: typeof (senderNamedIn(request) ?? 0) === 'number',
  };
}

/** The sender that a request names, in any spelling. */
export const senderNamedIn = (request: JsonObject): unknown =>
  fieldOf(request, 'candidateId') ?? fieldOf(request, 'leaderId');

/** The name that an AppendEntries has for leaderCommit, unless it omits that field. */
export const commitFieldOf = (request: JsonObject): string | undefined =>
  COMMIT_FIELDS.find((name) => fieldOf(request, name) !== undefined);

/** The fields that say which RPC a request is, such as `"preVote": false` or `"type": "AppendEntries"`. */
export const rpcDiscriminatorFieldsOf = (request: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(request).filter(isTag));

function isTag([name, value]: readonly [string, unknown]): boolean {
  const isPreVoteFlag = PRE_VOTE_FIELDS.map(normalizeName).includes(normalizeName(name));
  const namesRpc = typeof value === 'string' && /vote|append/i.test(value) && !/id$/i.test(name);
  return value === false || isPreVoteFlag || namesRpc;
}

const isIndex = (name: string, value: unknown) =>
  isInteger(value) && /index$|idx$|^id$/i.test(name);

/**
 * Returns two entry formats that copy the fields of `sample`, one with an index field and one without. Every entry gets
 * the sample's command.
 *
 * `ownEntry` is an entry that the node itself sent. The format with an index normally comes first. It comes second if
 * `ownEntry` is given and neither entry has an index.
 */
export function entryFormatsFromSample(
  sample: JsonObject,
  ownEntry?: JsonObject,
): readonly EntryFormat[] {
  const fields = Object.entries(sample).filter(
    ([name]) => !['term', 'index'].includes(normalizeName(name)),
  );
  const fieldsOf = (_: string, index: number) =>
    Object.fromEntries(fields.map(([name, value]) => [name, isIndex(name, value) ? index : value]));
  const mayNeedIndex =
    ownEntry === undefined || [sample, ownEntry].some((one) => fieldOf(one, 'index') !== undefined);
  return [mayNeedIndex, !mayNeedIndex].map((hasIndex) => ({ hasIndex, fieldsOf }));
}

/** Returns the naming convention that matches the most fields of a request, or of a RequestVote reply. */
export function detectNamingConvention(body: JsonObject): Naming {
  const names = [
    'term',
    'candidateId',
    'lastLogIndex',
    'lastLogTerm',
    'voteGranted',
    'prevLogIndex',
  ];
  const score = (naming: Naming) => names.filter((name) => NAMINGS[naming](name) in body).length;
  return (Object.keys(NAMINGS) as Naming[]).reduce((a, b) => (score(b) > score(a) ? b : a));
}

function idPatternOf(text: string, listen: string): string {
  const port = listen.replace(/.*:/, '');
  if (text.includes(listen)) return text.replace(listen, '{listen}');
  if (text.includes(port)) return text.replace(port, '{port}');
  // In `node01` and `100`, only the last digit differs between servers.
  const at = Math.max(text.lastIndexOf('0'), text.lastIndexOf('1'));
  if (at === -1) return '{id}';
  return text.slice(0, at) + (text[at] === '0' ? '{id}' : '{id+1}') + text.slice(at + 1);
}

// Writing

function spellName(name: string, { naming, hasCapitalId }: Dialect): string {
  return NAMINGS[naming](name).replace(/Id$/, hasCapitalId ? 'ID' : 'Id');
}

/**
 * Converts a server name such as S2 to its id in the dialect. `addresses` are those given to the node, indexed by id.
 */
export function toDialectServerId(
  server: NodeId,
  dialect: Dialect,
  addresses: readonly string[],
): string | number {
  const id = idOfServer(server);
  const listen = addresses[id] ?? '';
  const text = dialect.idPattern
    .replace('{id}', `${id}`)
    .replace('{id+1}', `${id + 1}`)
    .replace('{port}', listen.replace(/.*:/, ''))
    .replace('{listen}', listen);
  return dialect.hasNumericIds ? Number(text) : text;
}

/** Renames the fields of a flat object. */
export const toDialectFieldNames = (body: object, dialect: Dialect): JsonObject =>
  Object.fromEntries(
    Object.entries(body).map(([name, value]) => [spellName(name, dialect), value]),
  );

const spellIndex = (index: number, { firstIndex }: Dialect) => index + firstIndex - 1;

export function writeRequestVote(
  request: RequestVote,
  dialect: Dialect,
  addresses: readonly string[],
): JsonObject {
  const body = {
    term: request.term,
    candidateId: toDialectServerId(request.candidateId, dialect, addresses),
    lastLogIndex: spellIndex(request.lastLogIndex, dialect),
    lastLogTerm: request.lastLogTerm || dialect.emptyLogTerm,
  };
  return toDialectFieldNames(body, dialect);
}

export function writeAppendEntries(
  request: AppendEntries,
  dialect: Dialect,
  addresses: readonly string[],
  { hasIndex, fieldsOf }: EntryFormat,
): JsonObject {
  const prevLogIndex = spellIndex(request.prevLogIndex, dialect);
  const leaderCommit = spellIndex(request.leaderCommit, dialect);
  const body = {
    term: request.term,
    leaderId: toDialectServerId(request.leaderId, dialect, addresses),
    prevLogIndex,
    prevLogTerm: request.prevLogTerm || dialect.emptyLogTerm,
    entries: request.entries.map(({ term, command }, i) => ({
      ...toDialectFieldNames({ term }, dialect),
      ...fieldsOf(command, prevLogIndex + 1 + i),
      ...toDialectFieldNames(hasIndex ? { index: prevLogIndex + 1 + i } : {}, dialect),
    })),
    ...Object.fromEntries(dialect.commitFields.map((name) => [name, leaderCommit])),
  };
  return toDialectFieldNames(body, dialect);
}

// Reading. These functions accept any naming convention, and throw an `UnreadableBodyError` for an invalid body.

export function parseBody(text: string): JsonObject {
  let body: unknown;
  try {
    body = JSON.parse(text);
  } catch {
    throw new UnreadableBodyError('is not JSON');
  }
  if (!isJsonObject(body)) throw new UnreadableBodyError('is not a JSON object');
  return body;
}

export function readRequestVote(body: JsonObject, from: NodeId, dialect: Dialect): RequestVote {
  const fields = new BodyFields(body, ['candidateId', 'lastLogIndex', 'lastLogTerm']);
  return {
    term: fields.integer('term'),
    candidateId: from,
    lastLogIndex: fields.index('lastLogIndex', dialect),
    lastLogTerm: Math.max(0, fields.integer('lastLogTerm')),
  };
}

export function readAppendEntries(body: JsonObject, from: NodeId, dialect: Dialect): AppendEntries {
  const commitField = commitFieldOf(body) ?? 'leaderCommit';
  const names = ['leaderId', 'prevLogIndex', 'prevLogTerm', 'entries', commitField];
  const fields = new BodyFields(body, names);
  return {
    term: fields.integer('term'),
    leaderId: from,
    prevLogIndex: fields.index('prevLogIndex', dialect),
    prevLogTerm: Math.max(0, fields.integer('prevLogTerm')),
    entries: fields.list('entries').map((entry) => {
      const term = isJsonObject(entry) ? fieldOf(entry, 'term') : undefined;
      if (!isInteger(term)) throw new UnreadableBodyError('has an entry without a "term"');
      return { term, command: commandOf(entry as JsonObject) };
    }),
    leaderCommit: fields.index(commitField, dialect),
  };
}

const COMMAND_FIELDS = ['command', 'cmd', 'data', 'payload', 'operation', 'op', 'value'];

/**
 * Extracts an entry's command. Figure 2 does not name an entry's fields, so every field is searched for a client
 * command. If none is found, only the fields in `COMMAND_FIELDS` are used. Other fields, such as `committed`, can
 * differ between copies of one entry.
 */
export function commandOf(entry: JsonObject): string {
  const named = COMMAND_FIELDS.map((name) => fieldOf(entry, name)).find((value) => value != null);
  const clientCommands = [named, ...Object.values(entry)].map(findClientCommand);
  return clientCommands.find((command) => command !== undefined) ?? decodeCommand(named ?? '');
}

/**
 * Parses a RequestVote reply. With `mayOmitFalse`, a missing `voteGranted` is read as false even if the body has
 * unknown fields.
 */
export function readVoteReply(body: JsonObject, mayOmitFalse = false): RequestVoteReply {
  const fields = new BodyFields(body, ['voteGranted']);
  return { term: fields.integer('term'), voteGranted: fields.boolean('voteGranted', mayOmitFalse) };
}

export function readAppendReply(body: JsonObject, mayOmitFalse = false): AppendReply {
  const fields = new BodyFields(body, ['success']);
  return { term: fields.integer('term'), success: fields.boolean('success', mayOmitFalse) };
}

export const normalizeName = (name: string): string => name.toLowerCase().replaceAll(/[_-]/g, '');

export const fieldOf = (body: JsonObject, name: string): unknown =>
  Object.entries(body).find(([key]) => normalizeName(key) === normalizeName(name))?.[1];

const textOf = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

class BodyFields {
  readonly #body: JsonObject;
  /**
   * True if a missing field is read as zero, as Go's `omitempty` and protobuf require. It is false if the body has an
   * unknown field, which may be the missing field under a wrong name.
   */
  readonly #mayOmitZeros: boolean;

  constructor(body: JsonObject, namesBesideTerm: readonly string[]) {
    const known = new Set(['term', ...PRE_VOTE_FIELDS, ...namesBesideTerm].map(normalizeName));
    const keys = Object.keys(body);
    this.#body = body;
    this.#mayOmitZeros = keys.length > 0 && keys.every((key) => known.has(normalizeName(key)));
  }

  integer(name: string): number {
    return this.#read(name, 0, isInteger, 'a whole number');
  }

  index(name: string, { firstIndex }: Dialect): number {
    return this.integer(name) + 1 - firstIndex;
  }

  boolean(name: string, mayBeOmitted: boolean): boolean {
    if (mayBeOmitted && fieldOf(this.#body, name) === undefined) return false;
    return this.#read(name, false, (value) => typeof value === 'boolean', 'true or false');
  }

  list(name: string): readonly unknown[] {
    return this.#read<unknown[]>(name, [], Array.isArray, 'a list');
  }

  #read<T>(name: string, zero: T, isValid: (value: unknown) => boolean, expected: string): T {
    const value = fieldOf(this.#body, name);
    if (value === undefined && !this.#mayOmitZeros)
      throw new UnreadableBodyError(`has no field "${name}"`);
    // Treat null as the zero value, because Go serializes a nil slice as null.
    if (value === undefined || value === null) return zero;
    if (!isValid(value)) throw new UnreadableBodyError(`has a "${name}" that is not ${expected}`);
    return value as T;
  }
}

import { MAX_COMMAND_LENGTH } from '../../core/kv/command.js';
import { NO_OP } from '../../core/raft/leader.js';
import { fieldsIn } from '../../external/traces/fields.js';
import { changeIn } from './changes.js';
import type { Names } from './names.js';
import { Damaged, Fields } from './protobuf.js';
import type { RawEntry } from './wal.js';

/** The text for an entry: a client's command in the page's syntax, or a description of an internal entry. */
export function commandOf(entry: RawEntry, names: Names): string {
  if (entry.data.length === 0) return NO_OP;
  try {
    const change = changeIn(entry);
    if (change === null) return requestText(new Fields(entry.data), names);
    names.learn(change.member, change.name);
    return `${names.of(change.member)} ${change.kind}`;
  } catch (error) {
    // From a later version.
    if (error instanceof Damaged) return UNKNOWN;
    throw error;
  }
}

const UNKNOWN = 'unknown entry';

function requestText(request: Fields, names: Names): string {
  // A record of etcd's second version is not wrapped like the other requests.
  if (request.text(3).startsWith('/')) return ownRecord(request, names);
  for (const [field, textOf] of REQUESTS) {
    if (request.has(field)) return textOf(request.message(field), names);
  }
  return UNKNOWN;
}

type Describe = (request: Fields, names: Names) => string;

/** The fields of `etcdserverpb.InternalRaftRequest`. */
const REQUESTS: readonly (readonly [field: number, textOf: Describe])[] = [
  [4, put],
  [5, deletion],
  [6, transaction],
  [7, (request) => `compaction to ${request.number(1)}`],
  [8, (request) => `lease for ${request.number(1)} s`],
  [9, () => 'lease ends'],
  [10, () => 'alarm'],
  [11, () => 'lease renewed'],
  [1300, (request) => version(request.text(1))],
  [1301, (request, names) => ready(request.id(1), request.message(2).text(1), names)],
];

/** Records of the cluster about itself, as etcd has written them since its second version. */
function ownRecord(request: Fields, names: Names): string {
  const path = request.text(3);
  const member = /^\/0\/members\/(?<id>[\da-f]+)\/attributes$/.exec(path)?.groups?.['id'];
  if (member !== undefined) return ready(member, fieldsIn(request.text(4))?.['name'], names);
  return path === '/0/version' ? version(request.text(4)) : UNKNOWN;
}

/** A member announces its name after each start. */
function ready(member: string, name: unknown, names: Names): string {
  if (typeof name === 'string') names.learn(member, name);
  return `${names.of(member)} is ready`;
}

const version = (text: string) => `version ${text.replace(/\.0$/, '')}`;

function put(request: Fields): string {
  const [key, value] = [word(request.bytes(1)), word(request.bytes(2)) || '""'];
  const isShort = `SET ${key}=${value}`.length <= MAX_COMMAND_LENGTH;
  const told = isShort ? key : shortened(key, MOST_KEY);
  const room = MAX_COMMAND_LENGTH - `SET ${told}=`.length;
  return `SET ${told} = ${shortened(value, room)}`;
}

function deletion(request: Fields): string {
  const key = shortened(word(request.bytes(1)), MOST_KEY);
  return request.has(2) ? `DEL ${key} and more` : `DEL ${key}`;
}

/**
 * A transaction without conditions is shown as its operation. For others, only the members know which branch was taken.
 */
function transaction(request: Fields): string {
  const [only, ...more] = request.all(2).map((bytes) => new Fields(bytes));
  if (!request.has(1) && more.length === 0 && only !== undefined) {
    if (only.has(2)) return put(only.message(2));
    if (only.has(3)) return deletion(only.message(3));
  }
  return 'transaction';
}

/** Limit in characters for a key, which leaves room for a value. */
const MOST_KEY = 24;

/** Keeps the end, where the keys of most programs differ. */
const shortened = (text: string, most: number) =>
  text.length <= most ? text : `…${text.slice(1 - most)}`;

const decoder = new TextDecoder('utf-8', { fatal: true });

/** A key or value as one word. Spaces stay visible, and bytes that are not text are written as %00. */
function word(bytes: Uint8Array): string {
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    text = Array.from(bytes, (byte) =>
      byte > 32 && byte < 127 ? String.fromCharCode(byte) : escaped(byte),
    ).join('');
  }
  return text
    .replaceAll(' ', '␣')
    .replaceAll(/[\s=\p{C}]/gu, (one) => escaped(one.codePointAt(0) ?? 0));
}

const escaped = (code: number) => `%${code.toString(16).padStart(2, '0')}`;

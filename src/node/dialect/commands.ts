import { parseKvCommand } from '../../core/kv/command.js';
import { isJsonObject } from '../../external/observed/rpc-schemas.js';

/* A node's commands may be text, bytes or objects. */

/** The ways to encode a command: as text, as Go's `[]byte` (base64), as an object, and as Rust's `Vec<u8>`. */
export const COMMAND_ENCODINGS: readonly ((command: string) => unknown)[] = [
  (command) => command,
  (command) => Buffer.from(command).toString('base64'),
  (command) => ({ op: 'set', key: 'x', value: command }),
  (command) => [...Buffer.from(command)],
];

/** The maximum number of encoding layers around a client's command, such as bytes, the request's JSON, or an object. */
const MAX_WRAPPINGS = 4;
const BASE64 = /^[\w+/-]+=*$/;

/**
 * Extracts the client's command from a value in any of these encodings. If it holds none, returns the value as text.
 */
export function decodeCommand(value: unknown): string {
  return findClientCommand(value) ?? (typeof value === 'string' ? value : JSON.stringify(value));
}

export function findClientCommand(value: unknown): string | undefined {
  let layer = [value];
  for (let depth = 0; depth <= MAX_WRAPPINGS; depth++) {
    const found = layer.find((one) => typeof one === 'string' && parseKvCommand(one).ok);
    if (found !== undefined) return found as string;
    layer = layer.flatMap(contentsOf);
  }
  return undefined;
}

/** Returns a copy of a value with another command in the place of `old`, in the same encodings. */
export function replaceCommand(value: unknown, old: string, command: string): unknown {
  const replaceIn = (part: unknown) => replaceCommand(part, old, command);
  if (value === old) return command;
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, replaceIn(part)]));
  if (findClientCommand(value) !== old) return value;
  const [content] = contentsOf(value).map(replaceIn);
  if (typeof value !== 'string') return [...Buffer.from(content as string)];
  return BASE64.test(value)
    ? Buffer.from(content as string).toString('base64')
    : JSON.stringify(content);
}

function contentsOf(value: unknown): unknown[] {
  if (isJsonObject(value)) return Object.values(value);
  if (Array.isArray(value))
    return value.every(Number.isInteger) ? [String(Buffer.from(value as number[]))] : [];
  if (typeof value !== 'string') return [];
  if (BASE64.test(value)) return [String(Buffer.from(value, 'base64'))];
  try {
    return [JSON.parse(value)];
  } catch {
    return [];
  }
}

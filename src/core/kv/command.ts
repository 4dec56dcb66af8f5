/**
 * A command of the key-value store. All commands go through the log, including GET, so that it reads committed data.
 */
export type KvCommand =
  | { readonly do: 'SET'; readonly key: string; readonly value: string }
  /** Adds the integer `value` to a key. It is not idempotent, so executing it twice has a visible effect. */
  | { readonly do: 'ADD'; readonly key: string; readonly value: string }
  | { readonly do: 'GET'; readonly key: string }
  | { readonly do: 'DEL'; readonly key: string };

/** Problems with a command that a user typed. */
export type KvCommandError =
  | 'empty'
  | 'too-long'
  | 'unknown-verb'
  | 'no-key'
  | 'no-value'
  | 'no-number'
  | 'extra';

/** Limit in characters for a command in its shortest form, `SET x=5`, so that an entry can be drawn. */
export const MAX_KV_COMMAND_LENGTH = 40;

/** Limit in characters for a command as typed, including any white space. */
export const MAX_TYPED_COMMAND_LENGTH = 20 * MAX_KV_COMMAND_LENGTH;

export type KvParseResult =
  | { readonly ok: true; readonly command: KvCommand }
  | { readonly ok: false; readonly error: Exclude<KvCommandError, 'too-long'> }
  /** `length` refers to the shortest form of the command. */
  | { readonly ok: false; readonly error: 'too-long'; readonly length: number };

/**
 * Accepts `SET x 5`, `SET x = 5`, `SET x=5`, `x = 5`, `ADD x 1`, `GET x` and `DEL x`. The verb can be in any case;
 * keys and values cannot contain white space.
 */
export function parseKvCommand(text: string): KvParseResult {
  const parsed = parseStrictly(text);
  if (parsed.ok || parsed.error === 'empty' || parsed.error === 'too-long') return parsed;
  const normalized = toHalfWidth(text);
  // `x = 5` can only mean SET.
  const assigned = /^\s*([^\s=]+)\s*=/.exec(normalized)?.[1];
  const isAssignment = assigned !== undefined && parseVerb(assigned) === null;
  return parseStrictly(isAssignment ? `SET ${normalized}` : normalized);
}

/** True for a command of another state machine, such as `jmp`. The key-value store ignores it. */
export const isForeignCommand = (text: string): boolean => !parseKvCommand(text).ok;

/** Writes out a command that lacks its verb or has full-width characters. Any other text stays as typed. */
export function expandKvShorthand(text: string): string {
  const parsed = parseKvCommand(text);
  return !parsed.ok || parseStrictly(text).ok ? text : formatKvCommand(parsed.command);
}

/** Converts full-width letters, digits, signs and spaces, as Chinese keyboards write them, to Latin width. */
export function toHalfWidth(text: string): string {
  return text
    .replaceAll(/[０-９Ａ-Ｚａ-ｚ＝＋－]/g, (wide) =>
      String.fromCharCode(wide.charCodeAt(0) - 0xfee0),
    )
    .replaceAll('\u3000', ' ');
}

/** A verb, a key, an optional equals sign, a value, and anything after it. Each part can be empty. */
const COMMAND_PATTERN = /^([^\s=]*)\s*([^\s=]*)\s*=?\s*([^\s=]*)(.*)$/s;

function parseStrictly(text: string): KvParseResult {
  const trimmed = text.trim();
  if (trimmed === '') return { ok: false, error: 'empty' };
  const [, word = '', key = '', value = '', rest = ''] = COMMAND_PATTERN.exec(trimmed) ?? [];
  const verb = parseVerb(word);
  if (verb === null) return { ok: false, error: 'unknown-verb' };
  if (key === '') return { ok: false, error: 'no-key' };
  const hasValue = verb === 'SET' || verb === 'ADD';
  if (rest !== '' || (!hasValue && value !== '')) return { ok: false, error: 'extra' };
  if (verb === 'SET' && value === '') return { ok: false, error: 'no-value' };
  if (verb === 'ADD' && !isIntegerText(value)) return { ok: false, error: 'no-number' };
  const command: KvCommand = hasValue ? { do: verb, key, value } : { do: verb, key };
  const length = verb.length + 1 + key.length + (hasValue ? 1 + value.length : 0);
  return length > MAX_KV_COMMAND_LENGTH
    ? { ok: false, error: 'too-long', length }
    : { ok: true, command };
}

export const isIntegerText = (text: string): boolean => /^[+-]?\d+$/.test(text);

const VERBS = ['SET', 'ADD', 'GET', 'DEL'] as const;

function parseVerb(word: string): KvCommand['do'] | null {
  return VERBS.find((verb) => verb === word.toUpperCase()) ?? null;
}

/** Formats a command in the canonical form that logs store: `SET x = 5`, `ADD x 1`, `GET x`, `DEL x`. */
export function formatKvCommand(command: KvCommand): string {
  if (command.do === 'ADD') return `ADD ${command.key} ${command.value}`;
  return command.do === 'SET'
    ? `SET ${command.key} = ${command.value}`
    : `${command.do} ${command.key}`;
}

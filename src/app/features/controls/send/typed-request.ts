/*
 * Reads the request field, which also accepts the spellings of etcd, Redis, course labs and the Raft paper. Only the
 * canonical form is recorded, so the state machine, files and HTTP never see these spellings.
 */
import {
  isIntegerText,
  parseKvCommand,
  toHalfWidth,
  type KvParseResult,
} from '../../../../core/kv/command.js';

/** Parses a typed request. A semicolon or full stop at its end is dropped, unless it is the whole key or value. */
export function parseTypedRequest(typed: string): KvParseResult {
  const text = toHalfWidth(typed).trim();
  const parsed = parseStatement(text.replace(/\s*[;；。]$/, ''));
  if (parsed.ok) return parsed;
  const withEnd = parseStatement(text);
  return withEnd.ok ? withEnd : parsed;
}

function parseStatement(text: string): KvParseResult {
  if (text === '') return { ok: false, error: 'empty' };
  const [verb = '', ...operands] = splitCall(text) ?? splitOperation(text) ?? splitWords(text);
  const command = toCommandText(verb, operands);
  if (command === null) return { ok: false, error: 'unknown-verb' };
  const areWords = operands.length <= 2 && operands.every(isWord);
  return areWords && !isQuotedPhrase(operands)
    ? parseKvCommand(command)
    : { ok: false, error: 'extra' };
}

/** A verb, followed by its operands. */
type RequestParts = readonly string[];

/** A key or value can contain punctuation, but neither a space, an equals sign nor a second assignment. */
const isWord = (operand: string): boolean => !/^$|[\s=]|[;；,，].+(?:←|<-)/.test(operand);

/** True for the two halves of `"a b"`. */
const isQuotedPhrase = ([key = '', value = '']: RequestParts): boolean =>
  /^["“][^"”]+$/.test(key) && /^[^"“]+["”]$/.test(value);

const unquoted = (text: string): string => text.replace(/^["'“”‘’`](.*)["'“”‘’`]$/, '$1');

/** Matches an assignment's operator. `x <--3` is left out, because it could assign either 3 or -3. */
const ASSIGN = String.raw`\s*(?:[←⟵≔]|[<＜《]-(?!-)|[:：]?=)\s*`;
const KEY = String.raw`(?<key>(?![+-])[^\s=]*?[^\s=+*/<-])`;
/** Matches an assignment such as `user = user-1`, whose value is a name and not a subtraction. */
const NAME_WITH_NUMBER = String.raw`(?<name>\S{2,}?)\s*=\s*\k<name>-\d+$`;
const OPERATIONS: readonly RegExp[] = [
  String.raw`${KEY}\s*(?<sign>[+-])=\s*(?<value>.*)`, // x += 1
  String.raw`(?!${NAME_WITH_NUMBER})${KEY}${ASSIGN}\k<key>\s*(?<sign>[+-])\s*(?<value>\d+)`, // x ← x + 1
  String.raw`${KEY}${ASSIGN}(?<value>[^=]*)`, // x ← 3
  String.raw`(?<key>[^\s=]+)\s*=\s*(?<value>.*)`, // C++ = 3
  String.raw`${KEY}\s*(?<sign>[+-])\k<sign>`, // x++
  String.raw`(?<sign>[+-])\k<sign>${KEY}`, // ++x
].map((source) => new RegExp(`^${source}$`));

/** Matches the verb in `SET x += 1`. In `put = 1` it is the key, and in `SET sign ++` the signs are the value. */
const VERB_BEFORE_OPERATION = new RegExp(
  String.raw`^(?:SET|PUT|WRITE)(?!${ASSIGN})\s+(?!\S+\s+[^\s\p{L}\d=]+$)`,
  'iu',
);

/** Matches `x*=2` and `x<=3`, whose operators the store does not have. */
const UNKNOWN_OPERATION = /^\p{L}[\p{L}\w-]*[*/<>!%]=/u;

/** Splits a request that is written with an operator. Returns null for any other text. */
function splitOperation(text: string): RequestParts | null {
  if (UNKNOWN_OPERATION.test(text)) return null;
  const operation = text.replace(VERB_BEFORE_OPERATION, '');
  const groups = OPERATIONS.map((form) => form.exec(operation)?.groups).find(Boolean);
  const { key, sign, value } = groups ?? {};
  // In `GET = 5`, the key is missing.
  if (key === undefined || (operation === text && /^(?:SET|ADD|GET|DEL)$/i.test(key))) return null;
  const verb = sign === undefined ? 'SET' : sign === '+' ? 'INCRBY' : 'DECRBY';
  return value === '' ? [verb, key] : [verb, key, value ?? '1'];
}

const takesValue = (verb: string): boolean => !/^(?:GET|DEL)/.test(toCommandText(verb, []) ?? '');

/** Splits a call such as `put("a", 1)`. Only here are quotes removed, because `SET` and `GET` keep them. */
function splitCall(text: string): RequestParts | null {
  const [, verb, list = ''] = /^(\w+)\s*[(（]\s*([^()（）]*?)\s*[)）]$/.exec(text) ?? [];
  // These verbs take one operand, so the key of `GET (1,2)` includes its brackets.
  if (verb === undefined || (!takesValue(verb) && /^\w+\s+\S*[,，、]\S*$/.test(text))) return null;
  return list === '' ? [verb] : [verb, ...list.split(/\s*[,，、=]\s*/).map(unquoted)];
}

/** Matches the key and value in `a 1`, `a = 1`, `a, 1`, `a: 1` or `a by 1`. */
const KEY_AND_VALUE =
  /^([^\s=]+?)(?:\s*=\s*|[:：]\s+|\s*[,，、]\s+|\s+[,，、]|\s+by\s+(?=[+-]?\d)|\s+)(\S.*)$/i;

/** Splits a verb from the words after it. In `PUT a,1`, only the comma can separate the key from the value. */
function splitWords(text: string): RequestParts {
  const [, verb = '', rest = ''] = /^([^\s=,，]*)[,，]?\s*(.*?)\s*=?$/s.exec(text) ?? [];
  if (rest === '' || rest.startsWith('=')) return [verb];
  const pair =
    KEY_AND_VALUE.exec(rest) ?? (takesValue(verb) ? /^(.+?)[,，、](.+)$/.exec(rest) : null);
  return [verb, ...(pair?.slice(1) ?? [rest])];
}

/** Writes a request with one of the state machine's four verbs. Returns null if its verb is unknown. */
function toCommandText(verb: string, [key = '', value]: readonly string[]): string | null {
  const withVerb = (known: string, operand = value ?? ''): string =>
    key === '' ? known : `${known} ${key} ${operand}`;
  if (/^(?:SET|PUT|WRITE)$/i.test(verb)) return withVerb('SET');
  if (/^(?:GET|READ)$/i.test(verb)) return withVerb('GET');
  if (/^(?:DEL|DELETE|REMOVE|RM|UNSET)$/i.test(verb)) return withVerb('DEL');
  if (/^(?:ADD|INCRBY)$/i.test(verb)) return withVerb('ADD');
  if (/^(?:INC|INCR|INCREMENT)$/i.test(verb)) return withVerb('ADD', value ?? '1');
  if (/^(?:SUB|DECRBY)$/i.test(verb)) return withVerb('ADD', negated(value ?? ''));
  if (/^(?:DEC|DECR|DECREMENT)$/i.test(verb)) return withVerb('ADD', negated(value ?? '1'));
  return null;
}

const negated = (amount: string): string => (isIntegerText(amount) ? `${-BigInt(amount)}` : amount);

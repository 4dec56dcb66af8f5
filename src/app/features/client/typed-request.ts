/*
 * Reads the request field, which also accepts the spellings of etcd, Redis, course labs and the Raft paper. Only the
 * canonical form is recorded, so the state machine, files and HTTP never see these spellings.
 */
import {
  isIntegerText,
  parseKvCommand,
  toHalfWidth,
  type KvParseResult,
} from '../../../core/kv/command.js';

/** Parses a typed request. A text that the state machine can read keeps that meaning, so `x+=1` sets the key `x+`. */
export function parseTypedRequest(typed: string): KvParseResult {
  const text = toHalfWidth(typed).trim();
  const parsed = parseKvCommand(text);
  if (parsed.ok) return parsed;
  const statement = text.replace(/\s*[;；。]$/, '');
  const [verb = '', ...operands] =
    splitOperation(statement) ?? splitCall(statement) ?? splitWords(statement);
  const command = toCommandText(verb, operands);
  if (command === null) return parsed;
  const areWords = operands.length <= 2 && operands.every(isWord);
  if (areWords) return parseKvCommand(command);
  return parsed.error === 'unknown-verb' ? { ok: false, error: 'extra' } : parsed;
}

/** A verb, followed by its operands. */
type RequestParts = readonly string[];

/** False for an operand with leftover syntax, such as a bracket, an operator or a quote that was never closed. */
const isWord = (operand: string): boolean =>
  !/^$|[\s=←→<＜>＞()（）,，、;；"“”]|^['‘`]|^--|[:：]$/.test(unquoted(operand));

const unquoted = (text: string): string => text.replace(/^["'“”‘’`](.*)["'“”‘’`]$/, '$1');

/** Matches an assignment's operator. `x <--3` is left out, because it could assign either 3 or -3. */
const ASSIGN = String.raw`\s*(?:[←⟵≔]|[<＜《]-(?!-)|[:：]?=)\s*`;
const KEY = String.raw`(?<key>(?![+-])\S*?[^\s+*/-])`;
const OPERATIONS: readonly RegExp[] = [
  String.raw`${KEY}\s*(?<sign>[+-])=\s*(?<value>.*)`, // x += 1
  String.raw`${KEY}${ASSIGN}\k<key>\s*(?<sign>[+-])\s*(?<value>\d+)`, // x ← x + 1
  String.raw`${KEY}${ASSIGN}(?<value>.*)`, // x ← 3
  String.raw`${KEY}\s*(?<sign>[+-])\k<sign>`, // x++
  String.raw`(?<sign>[+-])\k<sign>${KEY}`, // ++x
].map((source) => new RegExp(`^${source}$`));

/** Splits a request that is written with an operator. Returns null for any other text. */
function splitOperation(text: string): RequestParts | null {
  const operation = text.replace(/^(?:SET|PUT|WRITE)\s+/i, '');
  const groups = OPERATIONS.map((form) => form.exec(operation)?.groups).find(Boolean);
  const { key, sign, value } = groups ?? {};
  // In `GET = 5`, the key is missing.
  if (key === undefined || /^(?:SET|ADD|GET|DEL)$/i.test(key)) return null;
  const verb = sign === undefined ? 'SET' : sign === '+' ? 'INCRBY' : 'DECRBY';
  return value === '' ? [verb, key] : [verb, key, value ?? '1'];
}

/** Splits a call such as `put("a", 1)`. Only here are quotes removed, because `SET` and `GET` keep them. */
function splitCall(text: string): RequestParts | null {
  const [, verb, list = ''] = /^(\w+)\s*[(（]\s*(.*?)\s*[)）]$/.exec(text) ?? [];
  if (verb === undefined) return null;
  return list === '' ? [verb] : [verb, ...list.split(/\s*[,，、]\s*/).map(unquoted)];
}

/** Splits `PUT a 1`, `PUT a, 1` or `INCR x by 2`. */
const splitWords = (text: string): RequestParts =>
  text.replace(/^((?:INC|DEC)\w*\s+\S+)\s+by\s/i, '$1 ').split(/\s*[,，、]\s*|\s+/);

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

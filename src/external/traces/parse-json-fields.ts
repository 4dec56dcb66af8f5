import type { NodeId, Role } from '../../core/raft/node.js';

/** A JSON object. */
export type ParsedJsonObject = Readonly<Record<string, unknown>>;

export function isParsedJsonObject(value: unknown): value is ParsedJsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Parses a line as a JSON object, allowing a trailing comma and common mistakes. Returns null for anything else. */
export function parseJsonLine(line: string): ParsedJsonObject | null {
  if (!line.startsWith('{')) return null;
  const object = line.endsWith(',') ? line.slice(0, -1) : line;
  const value = tryParseJson(object) ?? tryParseJson(object.replaceAll(JSON_MISTAKES, repairToken));
  return isParsedJsonObject(value) ? value : null;
}

function tryParseJson(text: string): unknown {
  try {
    const value: unknown = JSON.parse(text);
    // Each level of nesting takes two characters, so short lines need no depth check.
    return text.length > 2 * MAX_DEPTH && isDeeperThan(value, MAX_DEPTH) ? undefined : value;
  } catch {
    return undefined;
  }
}

/** Limit for nested values, because recursive functions such as `JSON.stringify` would overflow the stack. */
const MAX_DEPTH = 200;

function isDeeperThan(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth === 0 || Object.values(value).some((inner) => isDeeperThan(inner, depth - 1));
}

/** Common deviations from JSON: trailing commas, NaN and Infinity. */
const JSON_MISTAKES = /"(?:[^"\\]|\\.)*"|,(?=\s*[}\]])|\bNaN\b|-?\bInfinity\b/g;

function repairToken(part: string): string {
  if (part.startsWith('"')) return part;
  return part === ',' ? '' : 'null';
}

/** Cache limit, because names come from untrusted files. */
const MAX_CACHED_RESULTS = 1000;

/**
 * Caches results by their argument, because the same few values are in every line. Equal texts then also share memory.
 */
export function memoizeBounded<Argument, Result>(
  compute: (argument: Argument) => Result,
): (argument: Argument) => Result {
  const cache = new Map<Argument, Result>();
  return (argument) => {
    const cached = cache.get(argument);
    if (cached !== undefined) return cached;
    const result = compute(argument);
    if (cache.size < MAX_CACHED_RESULTS) cache.set(argument, result);
    return result;
  };
}

/** Normalizes a field name across naming conventions: `PrevLogIndex` and `prev_log_index` become `prevlogindex`. */
export const normalizeFieldName = memoizeBounded((name: string) =>
  name.replaceAll(/[_-]/g, '').toLowerCase(),
);

/**
 * The value in an object with a single field. Some languages wrap values in their type name: `{"Term": 3}`,
 * `{"RequestVote": {…}}`.
 */
function onlyValueOf(value: ParsedJsonObject): unknown {
  const [only, ...more] = Object.values(value);
  return more.length === 0 ? only : undefined;
}

/** An object's fields, without a type name around them. */
export function unwrapTypeName(value: ParsedJsonObject): ParsedJsonObject {
  const inner = onlyValueOf(value);
  return isParsedJsonObject(inner) ? unwrapTypeName(inner) : value;
}

/** Returns the value of the field whose normalized name is `name`. */
export function fieldByNormalizedName(value: unknown, name: string): unknown {
  if (!isParsedJsonObject(value)) return undefined;
  for (const key in value) if (normalizeFieldName(key) === name) return value[key];
  return undefined;
}

/**
 * Parses an integer, also from a string, as JSON encoders often write 64-bit values. Returns undefined for anything
 * else.
 */
export function parseJsonInteger(value: unknown): number | undefined {
  if (isParsedJsonObject(value)) return parseJsonInteger(onlyValueOf(value));
  const number = typeof value === 'string' && /^-?\d{1,16}$/.test(value) ? Number(value) : value;
  return Number.isSafeInteger(number) ? (number as number) : undefined;
}

export function parseNonNegativeInteger(value: unknown): number | undefined {
  const number = parseJsonInteger(value);
  return number !== undefined && number >= 0 ? number : undefined;
}

/**
 * A server's name. Plain numbers and `node-0` become S0, S1, …; any other word before the number is kept, since `eu-1`
 * and `us-1` are different servers. Undefined if the value is not a name.
 */
export const parseServerName = (value: unknown): NodeId | undefined =>
  isParsedJsonObject(value) ? parseServerName(onlyValueOf(value)) : normalizeServerName(value);

const normalizeServerName = memoizeBounded((value: unknown): NodeId | undefined => {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? `S${value}` : undefined;
  if (typeof value !== 'string' || value === '') return undefined;
  const number = NUMBERED_NAME.exec(value)?.[1];
  return number === undefined ? value : `S${Number(number)}`;
});

const NUMBERED_NAME = /^(?:(?:s|n|srv|node|server|peer|raft)[-_ ]?)?(\d{1,3})$/i;

/** The candidate that a server voted for. -1, null and an empty name mean none. */
export function parseVotedFor(value: unknown): NodeId | null {
  return parseJsonInteger(value) === -1 ? null : (parseServerName(value) ?? null);
}

/** Parses a role by its first letter, ignoring a `State` prefix: `Leader`, `StateFollower`, `CANDIDATE`. */
export function parseRole(value: unknown): Role | undefined {
  // Some languages store a role's data with it: `{"Leader": {…}}`.
  if (isParsedJsonObject(value))
    return parseRole(Object.keys(value)[0]) ?? parseRole(onlyValueOf(value));
  const word = typeof value === 'string' ? value.toLowerCase().replace(/^state[_:]*/, '') : '';
  // A pre-candidate counts as a follower, because it has not changed its term or vote. A learner is no leader.
  if (isPreCandidateRole(word) || word === 'learner') return 'follower';
  const [first] = word;
  return first === undefined ? undefined : ROLE_BY_INITIAL[first];
}

export const isPreCandidateRole = (role: unknown): boolean =>
  typeof role === 'string' && /^(?:state[_:]*)?pre[-_]?(?:vote[-_]?)?candidate/i.test(role);

const ROLE_BY_INITIAL: Readonly<Record<string, Role>> = {
  f: 'follower',
  c: 'candidate',
  l: 'leader',
};

/** A command of any type as text. */
export function stringifyValue(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'string') return value;
  return typeof value === 'number' ? String(value) : JSON.stringify(value);
}

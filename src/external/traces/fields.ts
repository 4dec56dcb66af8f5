import type { NodeId, Role } from '../../core/raft/node.js';

/** A JSON object. */
export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A line of JSON as an object, also from a list; null if it is something else. */
export function fieldsIn(line: string): Fields | null {
  if (!line.startsWith('{')) return null;
  const object = line.endsWith(',') ? line.slice(0, -1) : line;
  const value = parsed(object) ?? parsed(object.replaceAll(NEARLY, mended));
  return isFields(value) ? value : null;
}

/** True for JSON that cannot be parsed, for example because it was cut off. */
export const isDamaged = (line: string): boolean => line.startsWith('{') && fieldsIn(line) === null;

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Common deviations from JSON: trailing commas, NaN and Infinity. */
const NEARLY = /"(?:[^"\\]|\\.)*"|,(?=\s*[}\]])|\bNaN\b|-?\bInfinity\b/g;

function mended(part: string): string {
  if (part.startsWith('"')) return part;
  return part === ',' ? '' : 'null';
}

/** Cache limit, because names come from untrusted files. */
const MOST_KNOWN = 1000;

/**
 * Caches results by their argument, because the same few values are in every line. Equal texts then also share memory.
 */
export function once<Given, Result>(work: (given: Given) => Result): (given: Given) => Result {
  const known = new Map<Given, Result>();
  return (given) => {
    const before = known.get(given);
    if (before !== undefined) return before;
    const result = work(given);
    if (known.size < MOST_KNOWN) known.set(given, result);
    return result;
  };
}

/** A field name without differences between languages: `PrevLogIndex` and `prev_log_index` become `prevlogindex`. */
export const plainName = once((name: string) => name.replaceAll(/[_-]/g, '').toLowerCase());

/**
 * The value in an object with a single field. Some languages wrap values in their type name: `{"Term": 3}`,
 * `{"RequestVote": {…}}`.
 */
function innerOf(value: Fields): unknown {
  const [only, ...more] = Object.values(value);
  return more.length === 0 ? only : undefined;
}

/** An object's fields, without a type name around them. */
export function bare(value: Fields): Fields {
  const inner = innerOf(value);
  return isFields(inner) ? bare(inner) : value;
}

/** The value of an object's field, by its plain name. */
export function fieldOf(value: unknown, name: string): unknown {
  if (!isFields(value)) return undefined;
  for (const key in value) if (plainName(key) === name) return value[key];
  return undefined;
}

/** A whole number, which 64-bit JSON may contain as text; otherwise undefined. */
export function wholeIn(value: unknown): number | undefined {
  if (isFields(value)) return wholeIn(innerOf(value));
  const number = typeof value === 'string' && /^-?\d{1,16}$/.test(value) ? Number(value) : value;
  return Number.isSafeInteger(number) ? (number as number) : undefined;
}

/** A whole number from 0 on; otherwise undefined. */
export function countOf(value: unknown): number | undefined {
  const number = wholeIn(value);
  return number !== undefined && number >= 0 ? number : undefined;
}

/**
 * A server's name. Plain numbers and `node-0` become S0, S1, …; any other word before the number is kept, since `eu-1`
 * and `us-1` are different servers. Undefined if the value is not a name.
 */
export const nameOf = (value: unknown): NodeId | undefined =>
  isFields(value) ? nameOf(innerOf(value)) : named(value);

const named = once((value: unknown): NodeId | undefined => {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? `S${value}` : undefined;
  if (typeof value !== 'string' || value === '') return undefined;
  const number = NUMBERED.exec(value)?.[1];
  return number === undefined ? value : `S${Number(number)}`;
});

const NUMBERED = /^(?:(?:s|n|srv|node|server|peer|raft)[-_ ]?)?(\d{1,3})$/i;

/** The candidate that a server voted for. -1, null and an empty name mean none. */
export function voteOf(value: unknown): NodeId | null {
  return wholeIn(value) === -1 ? null : (nameOf(value) ?? null);
}

/** A role by its first letter, after common prefixes: `Leader`, `StateFollower`, `CANDIDATE`. */
export function roleOf(value: unknown): Role | undefined {
  // Some languages store a role's data with it: `{"Leader": {…}}`.
  if (isFields(value)) return roleOf(Object.keys(value)[0]) ?? roleOf(innerOf(value));
  const word = typeof value === 'string' ? value.toLowerCase().replace(/^state[_:]*/, '') : '';
  // A pre-candidate has not changed anything yet.
  if (isPreCandidate(word)) return 'follower';
  const [first] = word;
  return first === undefined ? undefined : ROLES[first];
}

export const isPreCandidate = (role: unknown): boolean =>
  typeof role === 'string' && /^(?:state[_:]*)?pre[-_]?(?:vote[-_]?)?candidate/i.test(role);

const ROLES: Readonly<Record<string, Role>> = { f: 'follower', c: 'candidate', l: 'leader' };

/** A command of any type as text. */
export function textOf(command: unknown): string {
  if (command === undefined || command === null) return '';
  if (typeof command === 'string') return command;
  return typeof command === 'number' ? String(command) : JSON.stringify(command);
}

import type { Configuration } from '../../core/raft/configuration.js';
import type { Entry, Snapshot } from '../../core/raft/log.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  unwrapTypeName,
  parseNonNegativeInteger,
  fieldByNormalizedName,
  isParsedJsonObject,
  parseServerName,
  memoizeBounded,
  normalizeFieldName,
  stringifyValue,
  type ParsedJsonObject,
} from './parse-json-fields.js';
import type { VoterSets } from './trace.js';

/**
 * Parses log entries written as objects, pairs of term and command, or plain terms. Returns undefined if any is
 * invalid.
 */
export function parseLogEntries(value: unknown): readonly Entry[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const entries = value.map(parseEntry);
  return entries.every((entry) => entry !== null) ? entries : undefined;
}

function parseEntry(raw: unknown): Entry | null {
  if (!isParsedJsonObject(raw)) {
    const [first, command] = Array.isArray(raw) ? (raw as unknown[]) : [raw];
    const term = parseNonNegativeInteger(first);
    return term === undefined ? null : { term, command: stringifyValue(command) };
  }
  const value = unwrapTypeName(raw);
  let term: number | undefined;
  let command = '';
  for (const key in value) {
    const name = normalizeFieldName(key);
    if (name === 'term') term = parseNonNegativeInteger(value[key]);
    else if (name === 'command') command = stringifyValue(value[key]);
  }
  if (term === undefined) return null;
  const configuration = parseRecordedConfiguration(value['configuration']);
  if (configuration !== undefined) return { term, command, configuration };
  const { client, sequence } = isParsedJsonObject(value['session']) ? value['session'] : {};
  return typeof client === 'string' && typeof sequence === 'number'
    ? { term, command, session: { client, sequence } }
    : { term, command };
}

/** Parses a list of server names, or a set written as an object. Returns undefined if it contains anything else. */
export function parseServerNames(value: unknown): readonly NodeId[] | undefined {
  const list: unknown = isParsedJsonObject(value)
    ? Object.keys(value).filter((key) => value[key] !== false)
    : (value ?? []);
  if (!Array.isArray(list)) return undefined;
  const names = list.map((item) => parseServerName(fieldByNormalizedName(item, 'id') ?? item));
  return names.every((name) => name !== undefined) ? [...new Set(names)] : undefined;
}

/** Parses one voter set, or the old and new sets of a joint configuration. Results are memoized. */
export const parseVoters = (value: unknown): VoterSets | undefined =>
  value == null ? undefined : parseVotersJson(JSON.stringify(value));

const parseVotersJson = memoizeBounded((text: string): VoterSets | undefined => {
  const value = JSON.parse(text) as unknown;
  const parts: readonly unknown[] = typeof value === 'object' ? Object.values(value ?? []) : [];
  const sets = (parts.some(Array.isArray) ? parts : [value]).map(parseServerNames);
  if (!sets.every((set) => set !== undefined)) return undefined;
  const voters = sets.filter((set) => set.length > 0);
  return voters.length === 0 ? [[]] : voters;
});

/** Parses an object with `voters` and optional `learners`. */
export function parseRecordedConfiguration(value: unknown): Configuration | undefined {
  const voters = parseVoters(fieldByNormalizedName(value, 'voters'));
  return (
    voters && { voters, learners: parseServerNames(fieldByNormalizedName(value, 'learners')) ?? [] }
  );
}

/** Parses a snapshot's fields other than its index. Its data is readable only if a Raftarium node wrote it. */
export function parseSnapshotContent(snapshot: ParsedJsonObject): Partial<Snapshot> {
  const lastIncludedTerm = parseNonNegativeInteger(
    fieldByNormalizedName(snapshot, 'lastincludedterm'),
  );
  const lastConfig = parseRecordedConfiguration(fieldByNormalizedName(snapshot, 'lastconfig'));
  const { machine, sessions } = isParsedJsonObject(snapshot['data']) ? snapshot['data'] : {};
  const isState =
    isParsedJsonObject(machine) &&
    isParsedJsonObject(sessions) &&
    Object.values(machine).every((item) => typeof item === 'string') &&
    Object.values(sessions).every(
      (item) => isParsedJsonObject(item) && Object.values(item).every(isPrimitive),
    );
  return {
    ...(lastIncludedTerm !== undefined && { lastIncludedTerm }),
    ...(lastConfig !== undefined && { lastConfig }),
    ...(isState && { data: { machine, sessions } }),
  };
}

const isPrimitive = (value: unknown) => value === null || typeof value !== 'object';

import type { Configuration } from '../../core/raft/configuration.js';
import type { Entry, Snapshot } from '../../core/raft/log.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  bare,
  countOf,
  fieldOf,
  isFields,
  nameOf,
  once,
  plainName,
  textOf,
  type Fields,
} from './fields.js';
import type { Voters } from './trace.js';

/** Log entries: objects, pairs of term and command, or only terms. Undefined if one is invalid. */
export function entriesIn(value: unknown): readonly Entry[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const entries = value.map(entryOf);
  return entries.every((entry) => entry !== null) ? entries : undefined;
}

function entryOf(given: unknown): Entry | null {
  if (!isFields(given)) {
    const [first, command] = Array.isArray(given) ? (given as unknown[]) : [given];
    const term = countOf(first);
    return term === undefined ? null : { term, command: textOf(command) };
  }
  const value = bare(given);
  let term: number | undefined;
  let command = '';
  for (const key in value) {
    const name = plainName(key);
    if (name === 'term') term = countOf(value[key]);
    else if (name === 'command') command = textOf(value[key]);
  }
  if (term === undefined) return null;
  const configuration = configurationIn(value['configuration']);
  if (configuration !== undefined) return { term, command, configuration };
  const { client, sequence } = isFields(value['session']) ? value['session'] : {};
  return typeof client === 'string' && typeof sequence === 'number'
    ? { term, command, session: { client, sequence } }
    : { term, command };
}

/** A list of servers, or a set that is written as an object. Undefined if it contains anything else. */
export function namesIn(value: unknown): readonly NodeId[] | undefined {
  const list: unknown = isFields(value)
    ? Object.keys(value).filter((key) => value[key] !== false)
    : (value ?? []);
  if (!Array.isArray(list)) return undefined;
  const names = list.map((one) => nameOf(fieldOf(one, 'id') ?? one));
  return names.every((name) => name !== undefined) ? [...new Set(names)] : undefined;
}

/** One set of voters, or the old and the new one. Equal values give the same object. */
export const votersIn = (value: unknown): Voters | undefined =>
  value == null ? undefined : parsed(JSON.stringify(value));

const parsed = once((text: string): Voters | undefined => {
  const value = JSON.parse(text) as unknown;
  const parts: readonly unknown[] = typeof value === 'object' ? Object.values(value ?? []) : [];
  const sets = (parts.some(Array.isArray) ? parts : [value]).map(namesIn);
  if (!sets.every((set) => set !== undefined)) return undefined;
  const voters = sets.filter((set) => set.length > 0);
  return voters.length === 0 ? [[]] : voters;
});

/** An object with `voters`, and perhaps `learners`. */
export function configurationIn(value: unknown): Configuration | undefined {
  const voters = votersIn(fieldOf(value, 'voters'));
  return voters && { voters, learners: namesIn(fieldOf(value, 'learners')) ?? [] };
}

/** The parts of a snapshot besides its index. Only Raftarium's own nodes write data that can be read. */
export function contentOf(snapshot: Fields): Partial<Snapshot> {
  const lastIncludedTerm = countOf(fieldOf(snapshot, 'lastincludedterm'));
  const lastConfig = configurationIn(fieldOf(snapshot, 'lastconfig'));
  const { machine, sessions } = isFields(snapshot['data']) ? snapshot['data'] : {};
  const isState =
    isFields(machine) &&
    isFields(sessions) &&
    Object.values(machine).every((one) => typeof one === 'string') &&
    Object.values(sessions).every((one) => isFields(one) && Object.values(one).every(isPlain));
  return {
    ...(lastIncludedTerm !== undefined && { lastIncludedTerm }),
    ...(lastConfig !== undefined && { lastConfig }),
    ...(isState && { data: { machine, sessions } }),
  };
}

const isPlain = (value: unknown) => value === null || typeof value !== 'object';

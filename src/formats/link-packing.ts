import { field, isObject } from '../core/history/schema.js';
import { CAPABILITIES, type CapabilityName } from '../core/raft/capabilities.js';
import { LEADER, type Command } from '../core/simulation/command.js';
import type { Settings } from '../core/simulation/settings.js';

/*
 * A short form of a document: lists with fixed positions, without default values at their ends, and with times and
 * event numbers as differences. Packing and unpacking only convert to and from the readable form, so only that form
 * needs validation. Anything that cannot be unpacked is passed on unchanged.
 */

/** Converts between the readable and the packed form of a value. Neither direction throws for any JSON. */
interface Packing {
  readonly pack: (readable: unknown) => unknown;
  readonly unpack: (packed: unknown) => unknown;
}

const asIs: Packing = { pack: (value) => value, unpack: (value) => value };

/** Writes `S3` as 3. The leader is the default, so it is left out. */
const node: Packing = {
  pack: (id) =>
    id === LEADER ? null : typeof id === 'string' && /^S[1-9]$/.test(id) ? Number(id[1]) : id,
  unpack: (packed) => (typeof packed === 'number' ? `S${packed}` : packed),
};

/** Writes an object as a list of its values, with null for missing ones. */
function fields(packings: Readonly<Record<string, Packing>>): Packing {
  const known = Object.entries(packings);
  return {
    pack: (readable) => {
      if (!isObject(readable)) return readable;
      const values = known.map(([key, { pack }]) => pack(field(readable, key)) ?? null);
      return values.slice(0, values.findLastIndex((value) => value !== null) + 1);
    },
    unpack: (packed) => {
      if (!Array.isArray(packed)) return packed;
      const values = known.map(([key, { unpack }], i) => [key, unpack(packed[i] ?? null)] as const);
      return Object.fromEntries(values.filter(([, value]) => value !== null));
    },
  };
}

const SETTINGS: Readonly<Record<keyof Settings, Packing>> = {
  heartbeatInterval: asIs,
  electionTimeout: asIs,
  latency: asIs,
  loss: asIs,
  snapshotAfter: asIs,
};

/** Writes true as 1, and leaves out anything else. */
const yes: Packing = {
  pack: (value) => (value === true ? 1 : null),
  unpack: (packed) => packed === 1,
};

const nodes: Packing = each(node);

/** Writes a capability as its position in the list, which only grows. */
const capability: Packing = {
  pack: (name) => {
    const at = CAPABILITIES.indexOf(name as CapabilityName);
    return at < 0 ? name : at;
  },
  unpack: (packed) => (typeof packed === 'number' ? (CAPABILITIES[packed] ?? packed) : packed),
};

function each(item: Packing): Packing {
  const all = (change: Packing['pack']) => (value: unknown) =>
    Array.isArray(value) ? value.map(change) : value;
  return { pack: all(item.pack), unpack: all(item.unpack) };
}

/** A letter for each kind of command, and its fields; the rarely used ones come last. */
const COMMANDS: Readonly<
  Record<Command['do'], readonly [letter: string, fields: Readonly<Record<string, Packing>>]>
> = {
  request: ['r', { command: asIs, to: node, read: asIs, client: asIs, sequence: asIs }],
  stream: ['R', { every: asIs, to: node }],
  kill: ['k', { node, loses: asIs }],
  restart: ['u', { node }],
  wipe: ['w', { node }],
  freeze: ['f', { node }],
  thaw: ['F', { node }],
  'time-out': ['t', { node }],
  beat: ['T', { node }],
  transfer: ['o', { to: node }],
  compact: ['S', { node, index: asIs }],
  reconfigure: ['v', { voters: nodes, learners: nodes, catchUp: asIs, to: asIs }],
  clock: ['C', { node, rate: asIs }],
  meet: ['m', {}],
  spread: ['M', {}],
  configure: ['s', { settings: fields(SETTINGS) }],
  cut: ['c', { from: node, to: node, both: yes }],
  heal: ['h', { from: node, to: node, both: yes }],
  partition: ['p', { groups: each(nodes) }],
  'heal-all': ['H', {}],
  link: ['q', { from: node, to: node, latency: asIs, loss: asIs }],
  drop: ['d', { exchange: asIs }],
  delay: ['l', { exchange: asIs, by: asIs }],
  duplicate: ['b', { exchange: asIs }],
  deliver: ['n', { exchange: asIs }],
  cluster: ['N', { nodes: asIs, preset: asIs, capabilities: each(capability), members: nodes }],
  weather: ['W', { strength: asIs }],
  mistake: ['x', { mistake: asIs, node }],
  edit: ['e', { edits: asIs }],
};

/** Writes a command and its times as a list that starts with its letter. */
function deed(stamps: readonly string[]): Packing {
  const kinds = Object.entries(COMMANDS).map(([word, [letter, own]]) => {
    const times = Object.fromEntries(stamps.map((stamp) => [stamp, asIs]));
    return { word, letter, rest: fields({ ...times, ...own }) };
  });
  return {
    pack: (readable) => {
      const kind = isObject(readable) && kinds.find(({ word }) => word === field(readable, 'do'));
      return kind ? [kind.letter].concat(kind.rest.pack(readable) as string[]) : readable;
    },
    unpack: (packed) => {
      const [letter, ...rest] = Array.isArray(packed) ? (packed as unknown[]) : [];
      const kind = kinds.find((kind) => kind.letter === letter);
      return kind ? { do: kind.word, ...(kind.rest.unpack(rest) as object) } : packed;
    },
  };
}

/** Stores the fields in `deltaFields` as differences from the previous item. */
function list(item: Packing, ...steps: readonly string[]): Packing {
  return {
    pack: (readable) => {
      if (!Array.isArray(readable)) return readable;
      const before = new Map<string, number>();
      return readable.map((one) =>
        item.pack(
          withNumbers(one, steps, (key, value) => {
            const step = value - (before.get(key) ?? 0);
            before.set(key, value);
            return step;
          }),
        ),
      );
    },
    unpack: (packed) => {
      if (!Array.isArray(packed)) return packed;
      const before = new Map<string, number>();
      return packed.map((one) =>
        withNumbers(item.unpack(one), steps, (key, step) => {
          const value = step + (before.get(key) ?? 0);
          before.set(key, value);
          return value;
        }),
      );
    },
  };
}

function withNumbers(
  thing: unknown,
  keys: readonly string[],
  change: (key: string, value: number) => number,
): unknown {
  if (!isObject(thing)) return thing;
  const numbers = keys.flatMap((key) => {
    const value = field(thing, key);
    return typeof value === 'number' ? [[key, change(key, value)] as const] : [];
  });
  return { ...thing, ...Object.fromEntries(numbers) };
}

const entry = fields({ term: asIs, command: asIs });
const disk = fields({ currentTerm: asIs, votedFor: node, log: each(entry), committed: asIs });

/** A whole document. The version comes first in every format. */
export const packing = fields({
  raftarium: asIs,
  seed: asIs,
  cluster: fields({
    nodes: asIs,
    preset: asIs,
    settings: fields(SETTINGS),
    disks: each(disk),
    capabilities: each(capability),
    members: nodes,
  }),
  agenda: list(deed(['at']), 'at'),
  branches: list(
    fields({
      events: asIs,
      actions: list(deed(['after', 'at']), 'after', 'at'),
      fork: asIs,
      parent: asIs,
      name: asIs,
    }),
  ),
  view: fields({ events: asIs, time: asIs, branch: asIs, speed: asIs, selected: node }),
  scenario: asIs,
  title: asIs,
  watch: asIs,
  expect: asIs,
  from: asIs,
  steps: asIs,
  // No longer used. Its position is kept for existing links.
  plain: asIs,
  test: asIs,
  next: asIs,
  part: asIs,
  marks: asIs,
  says: asIs,
  lesson: asIs,
  version: asIs,
  challenge: asIs,
  edits: asIs,
});

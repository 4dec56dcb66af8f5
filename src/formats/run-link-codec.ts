import { ownField, isJsonObject } from '../core/history/json-validators.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../core/raft/capabilities.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../core/simulation/command.js';
import type { SimulationSettings } from '../core/simulation/settings.js';

/*
 * Packs a run document into a compact form for links. Objects become arrays with fixed positions and no trailing
 * defaults, and times and event numbers are delta-encoded. Unpacking restores the readable form, so only that form
 * needs validation. Anything that cannot be unpacked is passed through unchanged.
 */

/** Converts between the readable and the packed form of a value. Neither direction throws for any JSON. */
interface Codec {
  readonly pack: (readable: unknown) => unknown;
  readonly unpack: (packed: unknown) => unknown;
}

const asIs: Codec = { pack: (value) => value, unpack: (value) => value };

/** Writes `S3` as 3. The leader is the default, so it is left out. */
const nodeCodec: Codec = {
  pack: (id) => {
    if (id === CURRENT_LEADER_ALIAS) return null;
    return typeof id === 'string' && /^S[1-9]$/.test(id) ? Number(id[1]) : id;
  },
  unpack: (packed) => (typeof packed === 'number' ? `S${packed}` : packed),
};

/** Writes an object as a list of its values, with null for missing ones. */
function objectCodec(codecs: Readonly<Record<string, Codec>>): Codec {
  const entries = Object.entries(codecs);
  return {
    pack: (readable) => {
      if (!isJsonObject(readable)) return readable;
      const values = entries.map(([key, { pack }]) => pack(ownField(readable, key)) ?? null);
      return values.slice(0, values.findLastIndex((value) => value !== null) + 1);
    },
    unpack: (packed) => {
      if (!Array.isArray(packed)) return packed;
      const values = entries.map(
        ([key, { unpack }], i) => [key, unpack(packed[i] ?? null)] as const,
      );
      return Object.fromEntries(values.filter(([, value]) => value !== null));
    },
  };
}

const SETTINGS_CODECS: Readonly<Record<keyof SimulationSettings, Codec>> = {
  heartbeatInterval: asIs,
  electionTimeout: asIs,
  latency: asIs,
  loss: asIs,
  snapshotAfter: asIs,
  entriesPerRequest: asIs,
};

/** Writes true as 1, and leaves out anything else. */
const flagCodec: Codec = {
  pack: (value) => (value === true ? 1 : null),
  unpack: (packed) => packed === 1,
};

const nodeListCodec: Codec = arrayCodec(nodeCodec);

/** Writes a capability as its index in `CAPABILITY_NAMES`, which is append-only. */
const capabilityCodec: Codec = {
  pack: (name) => {
    const at = CAPABILITY_NAMES.indexOf(name as CapabilityName);
    return at < 0 ? name : at;
  },
  unpack: (packed) => (typeof packed === 'number' ? (CAPABILITY_NAMES[packed] ?? packed) : packed),
};

function arrayCodec(item: Codec): Codec {
  const mapItems = (change: Codec['pack']) => (value: unknown) =>
    Array.isArray(value) ? value.map(change) : value;
  return { pack: mapItems(item.pack), unpack: mapItems(item.unpack) };
}

type LetterAndFields = readonly [letter: string, fields: Readonly<Record<string, Codec>>];

/** A letter for each kind of command, and its fields; the rarely used ones come last. */
export const COMMAND_CODECS: Readonly<Record<SimulationCommand['do'], LetterAndFields>> = {
  request: [
    'r',
    { command: asIs, to: nodeCodec, read: asIs, client: asIs, sequence: asIs, foreign: asIs },
  ],
  stream: ['R', { every: asIs, to: nodeCodec }],
  kill: ['k', { node: nodeCodec, loses: asIs }],
  restart: ['u', { node: nodeCodec }],
  wipe: ['w', { node: nodeCodec }],
  freeze: ['f', { node: nodeCodec }],
  thaw: ['F', { node: nodeCodec }],
  'time-out': ['t', { node: nodeCodec, keepsClock: asIs }],
  beat: ['T', { node: nodeCodec, keepsClock: asIs }],
  transfer: ['o', { to: nodeCodec }],
  compact: ['S', { node: nodeCodec, index: asIs }],
  reconfigure: ['v', { voters: nodeListCodec, learners: nodeListCodec, catchUp: asIs, to: asIs }],
  'set-timer': ['E', { node: nodeCodec, ms: asIs }],
  clock: ['C', { node: nodeCodec, rate: asIs }],
  meet: ['m', {}],
  spread: ['M', {}],
  configure: ['s', { settings: objectCodec(SETTINGS_CODECS) }],
  cut: ['c', { from: nodeCodec, to: nodeCodec, both: flagCodec }],
  heal: ['h', { from: nodeCodec, to: nodeCodec, both: flagCodec }],
  partition: ['p', { groups: arrayCodec(nodeListCodec) }],
  'heal-all': ['H', {}],
  isolate: ['i', { node: nodeCodec }],
  reconnect: ['I', { node: nodeCodec, peers: nodeListCodec }],
  link: ['q', { from: nodeCodec, to: nodeCodec, latency: asIs, loss: asIs }],
  'set-latency': ['Q', { from: nodeCodec, to: nodeCodec, ms: asIs }],
  send: ['a', { from: nodeCodec, to: nodeCodec, upTo: asIs }],
  drop: ['d', { exchange: asIs }],
  delay: ['l', { exchange: asIs, by: asIs }],
  duplicate: ['b', { exchange: asIs }],
  deliver: ['n', { exchange: asIs, usesSendOrder: asIs }],
  cluster: [
    'N',
    {
      nodes: asIs,
      preset: asIs,
      capabilities: arrayCodec(capabilityCodec),
      members: nodeListCodec,
    },
  ],
  weather: ['W', { strength: asIs }],
  mistake: ['x', { mistake: asIs, node: nodeCodec }],
  edit: ['e', { edits: asIs }],
};

/** Writes a command and its times as a list that starts with its letter. */
function commandCodec(timeFields: readonly string[]): Codec {
  const kinds = Object.entries(COMMAND_CODECS).map(([word, [letter, commandFields]]) => {
    const times = Object.fromEntries(timeFields.map((timeField) => [timeField, asIs]));
    return { word, letter, rest: objectCodec({ ...times, ...commandFields }) };
  });
  return {
    pack: (readable) => {
      // Any command can have these flags, but few do, so they stay readable.
      if (!isJsonObject(readable) || 'usesSendOrder' in readable || 'scripted' in readable)
        return readable;
      const kind = kinds.find(({ word }) => word === ownField(readable, 'do'));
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
function deltaListCodec(item: Codec, ...deltaFields: readonly string[]): Codec {
  return {
    pack: (readable) => {
      if (!Array.isArray(readable)) return readable;
      return convertDeltas(readable, deltaFields, 'pack').map(item.pack);
    },
    unpack: (packed) => {
      if (!Array.isArray(packed)) return packed;
      return convertDeltas(packed.map(item.unpack), deltaFields, 'unpack');
    },
  };
}

/**
 * Replaces each number in the fields `keys` with its difference from the previous item's number. Unpacking reverses
 * this.
 */
function convertDeltas(
  items: readonly unknown[],
  keys: readonly string[],
  direction: keyof Codec,
): readonly unknown[] {
  const previous = new Map<string, number>();
  const converted: unknown[] = [];
  for (const item of items) {
    const numbers: Record<string, number> = {};
    for (const key of keys) {
      const value = isJsonObject(item) ? ownField(item, key) : undefined;
      if (typeof value !== 'number') continue;
      const base = previous.get(key) ?? 0;
      numbers[key] = direction === 'pack' ? value - base : value + base;
      previous.set(key, direction === 'pack' ? value : value + base);
    }
    converted.push(isJsonObject(item) ? { ...item, ...numbers } : item);
  }
  return converted;
}

const entryCodec = objectCodec({ term: asIs, command: asIs, foreign: asIs });
const diskCodec = objectCodec({
  currentTerm: asIs,
  votedFor: nodeCodec,
  log: arrayCodec(entryCodec),
  committed: asIs,
});

/** The codec for a whole document. The version comes first in every format. */
export const runLinkCodec = objectCodec({
  raftarium: asIs,
  seed: asIs,
  cluster: objectCodec({
    nodes: asIs,
    preset: asIs,
    settings: objectCodec(SETTINGS_CODECS),
    disks: arrayCodec(diskCodec),
    capabilities: arrayCodec(capabilityCodec),
    members: nodeListCodec,
    leader: nodeCodec,
    generated: asIs,
    uneditedReplay: asIs,
    ignoresSendOrder: asIs,
  }),
  agenda: deltaListCodec(commandCodec(['at']), 'at'),
  branches: arrayCodec(
    objectCodec({
      events: asIs,
      actions: deltaListCodec(commandCodec(['after', 'at']), 'after', 'at'),
      fork: asIs,
      parent: asIs,
      name: asIs,
    }),
  ),
  view: objectCodec({
    events: asIs,
    time: asIs,
    branch: asIs,
    speed: asIs,
    selected: nodeCodec,
    stop: asIs,
  }),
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
  stops: asIs,
  end: asIs,
  headline: asIs,
  picture: asIs,
  startPicture: asIs,
  ending: asIs,
  corrects: asIs,
  compare: asIs,
});

import { lines, type Edits } from '../edits/lines.js';
import { isLine, readLine } from '../edits/read-line.js';
import {
  MAX_COMMAND_LENGTH,
  MAX_TYPED_LENGTH,
  parseCommand,
  readByAll,
  type Command as ClientCommand,
} from '../kv/command.js';
import { mistakes, type MistakeName } from '../edits/bugs.js';
import { areCompatible, CAPABILITIES, type CapabilityName } from '../raft/capabilities.js';
import type { Numbered } from '../raft/log.js';
import type { Entry, NodeId } from '../raft/node.js';
import { LATEST_TERM } from '../raft/terms.js';
import { READ_WAYS } from '../server/reads.js';
import type { Disk } from '../server/server.js';
import { MAX_CLIENT_LENGTH } from '../server/state.js';
import { LEADER, type Command, type Link, type Timed } from '../simulation/command.js';
import {
  defaultSettings,
  limits,
  presets,
  wrongSetting,
  type PresetName,
  type Settings,
} from '../simulation/settings.js';
import { areMembers, type FirstDisk } from '../simulation/world.js';
import {
  anyNumber,
  flag,
  isObject,
  list,
  number,
  object,
  oneOf,
  oneOfThese,
  orNull,
  pair,
  refuse,
  some,
  text,
  together,
  under,
  usually,
  whole,
  within,
  wrong,
  type Reader,
} from './schema.js';
import type { Action } from './run-source.js';
import { legible, meantBy, nearestOf } from './did-you-mean.js';
import type { BranchData } from './run.js';

/** The position in a run that its user was looking at. */
export interface View {
  /** The position of the branch in the run's list. */
  readonly branch: number;
  /** The number of events before it. */
  readonly events: number;
  /** The playhead in ms; has a fraction between events. */
  readonly time: number;
  /** Simulated ms per real ms. */
  readonly speed: number;
  readonly selected: NodeId | null;
}

/** Limits for a document. Times in ms; ranges include both ends. */
export const bounds = {
  /** For all branches together, with shared events counted once. */
  events: 10_000_000,
  /** For all branches together, and for the agenda. */
  actions: 10_000,
  branches: 200,
  /** For a term on a node's disk. */
  term: LATEST_TERM,
  /** For entries on a node's disk. */
  entries: 1000,
  /** Characters of a name. */
  characters: 200,
  /** For the number of a message. */
  exchange: 1e9,
  /** Keeps sums of times within safe integers. */
  time: 1e11,
  speed: [1 / 1000, 20],
} as const;

/** Defaults for omitted fields. */
export const usual = {
  cluster: {
    nodes: 3,
    preset: 'figure-2' as PresetName,
    capabilities: [] as readonly CapabilityName[],
    settings: {} as Partial<Settings>,
    disks: [] as readonly FirstDisk[],
  },
  branch: { name: null, parent: null, fork: 0, events: 0, actions: [] } as BranchData,
  view: { branch: 0, events: 0, time: 0, speed: 1 / 50, selected: null } as View,
};

const name = text(bounds.characters);

/** A client's command that the key-value store knows. */
export const clientCommand: Reader<ClientCommand> = (value, path, ctx) => {
  const written = text(MAX_TYPED_LENGTH, 'command')(value, path, ctx);
  const parsed = parseCommand(written);
  if (parsed.ok) return parsed.command;
  return refuse(
    parsed.error === 'too-long'
      ? {
          kind: 'too-many',
          path,
          of: 'characters',
          count: parsed.length,
          most: MAX_COMMAND_LENGTH,
        }
      : { kind: 'wrong', path, expected: 'command' },
  );
};

/** The same, but as the author wrote it, so that every release can read the run after it is saved again. */
const line: Reader<string> = (value, path, ctx) => {
  clientCommand(value, path, ctx);
  return readByAll(value as string);
};

const time = whole(0, bounds.time);
const eventNumber = whole(0, bounds.events);

export const settings: Reader<Partial<Settings>> = (value, path, ctx) => {
  const read = some<Required<Settings>>({
    heartbeatInterval: anyNumber,
    electionTimeout: pair,
    latency: pair,
    loss: anyNumber,
    snapshotAfter: anyNumber,
  })(value, path, ctx);
  const setting = wrongSetting({ ...defaultSettings, ...read });
  if (setting === null) return read;
  const [least, most] = limits[setting];
  return refuse({ kind: 'setting', path: under(path, setting), setting, least, most });
};

const preset = oneOf(Object.keys(presets) as PresetName[], 'preset');

export const capabilities: Reader<readonly CapabilityName[]> = (value, path, ctx) => {
  const names = list(CAPABILITIES.length, oneOf(CAPABILITIES, 'capability'))(value, path, ctx);
  return areCompatible(names) ? names : wrong(path, 'compatible');
};

/** Adds the optional `members` to a cluster. */
export const withMembers =
  <T extends { nodes: number }>(cluster: Reader<T>): Reader<T & { members?: readonly NodeId[] }> =>
  (value, path, ctx) => {
    const members = list(limits.nodes[1], text(bounds.characters, 'node'));
    const read = together(cluster, some({ members }))(value, path, ctx);
    return areMembers(read.members, read.nodes) ? read : wrong(under(path, 'members'), 'members');
  };

/** A client's name and number: both or neither. */
const numbered: Reader<Partial<Numbered>> = (value, path, ctx) => {
  const fields = {
    client: text(MAX_CLIENT_LENGTH, 'client'),
    sequence: whole(0, Number.MAX_SAFE_INTEGER),
  };
  const read = some<Numbered>(fields)(value, path, ctx);
  if (read.client?.trim() === '') return wrong(under(path, 'client'), 'client');
  return Object.keys(read).length === 0 ? read : object<Numbered>(fields)(value, path, ctx);
};

/** The initial content of a node's disk, with the number of committed entries. */
const disk: Reader<FirstDisk> = (value, path, ctx) => {
  const onDisk = object<Disk>({
    currentTerm: usually(0, whole(0, bounds.term)),
    votedFor: usually(null, orNull(text(2, 'node'))),
    log: usually([], list(bounds.entries, entry)),
  });
  const before = some({ committed: whole(0, bounds.entries) });
  const read = together(onDisk, before)(value, path, ctx);
  within(read.committed ?? 0, under(path, 'committed'), 0, read.log.length);
  return read;
};

const entry = object<Entry>({ term: whole(1, bounds.term), command: line });

/** The disks of a cluster. They must agree on committed entries. */
const disks: Reader<readonly FirstDisk[]> = (value, path, ctx) => {
  const read = list(limits.nodes[1], disk)(value, path, ctx);
  const committed: Entry[] = [];
  read.forEach(({ log, committed: count = 0 }, i) => {
    log.slice(0, count).forEach((one, index) => {
      const known = (committed[index] ??= one);
      if (known.term === one.term && known.command === one.command) return;
      refuse({ kind: 'wrong', path: under(under(path, i), 'committed'), expected: 'agreement' });
    });
  });
  return read;
};

/** Edited lines of Figure 2, in the paper's notation. Lines that equal the paper's are left out. */
const edits: Reader<Edits> = (value, path, ctx) => {
  if (!isObject(value)) return wrong(path, 'object');
  const read = Object.entries(value).map(([name, typed]: [string, unknown]) => {
    const place = under(path, legible(name));
    if (!isLine(name)) {
      return refuse({ kind: 'unknown', path: place, nearest: nearestOf(name, Object.keys(lines)) });
    }
    const line = readLine(name, text(bounds.characters)(typed, place, ctx));
    return line.ok
      ? ([name, line.text] as const)
      : refuse({ kind: 'line', path: place, slip: line.slip, nearest: meantBy(line.slip) });
  });
  return Object.fromEntries(read.filter(([name, line]) => line !== lines[name].text));
};

/** The starting point of a run. */
export const origin = object({
  seed: whole(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  edits: usually({}, edits),
  cluster: usually(
    usual.cluster,
    withMembers(
      object({
        nodes: usually(usual.cluster.nodes, whole(...limits.nodes)),
        preset: usually(usual.cluster.preset, preset),
        capabilities: usually([], capabilities),
        settings: usually({}, settings),
        disks: usually([], disks),
      }),
    ),
  ),
});

/** A validator for the fields of each command. */
type CommandReaders = {
  readonly [Do in Command['do']]: Reader<Omit<Extract<Command, { do: Do }>, 'do'>>;
};

export const idsOf = (nodes: number): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => `S${i + 1}`);

/** A command in a cluster of at most this size. */
export function commandIn(nodes: number): Reader<Command> {
  const ids = idsOf(nodes);
  const node = oneOf(ids, 'node');
  const whom = oneOf([...ids, LEADER], 'node-or-leader');
  const ends = object({ from: node, to: node });
  const link: Reader<Link> = (value, path, ctx) => {
    const either = object({ both: usually(false, flag) });
    const { both, ...rest } = together(ends, either)(value, path, ctx);
    return { ...rest, ...(both && { both }) };
  };
  const none = object({});
  const exchange = whole(0, bounds.exchange);
  const commands: CommandReaders = {
    request: together(
      object({ to: usually(LEADER, whom), command: line }),
      together(some({ read: oneOf(READ_WAYS, 'way-to-read') }), numbered),
    ),
    stream: object({
      to: usually(LEADER, whom),
      every: usually(null, orNull(whole(...limits.every))),
    }),
    kill: together(object({ node }), some({ loses: whole(0, bounds.events) })),
    restart: object({ node }),
    wipe: object({ node }),
    freeze: object({ node }),
    thaw: object({ node }),
    'time-out': object({ node }),
    beat: object({ node }),
    transfer: object({ to: node }),
    compact: together(object({ node }), some({ index: whole(1, bounds.events) })),
    reconfigure: together(
      object({ voters: list(nodes, node) }),
      some({ learners: list(nodes, node), catchUp: flag, to: whom }),
    ),
    clock: object({ node, rate: number(...limits.rate) }),
    meet: none,
    spread: none,
    cut: link,
    heal: link,
    partition: object({ groups: list(nodes, list(nodes, node)) }),
    'heal-all': none,
    link: linkQuality(ends),
    drop: object({ exchange }),
    delay: object({ exchange, by: time }),
    duplicate: object({ exchange }),
    deliver: object({ exchange }),
    cluster: withMembers(
      together(object({ nodes: whole(...limits.nodes), preset }), some({ capabilities })),
    ),
    configure: object({ settings }),
    weather: object({ strength: number(...limits.strength) }),
    edit: object({ edits: usually({}, edits) }),
    mistake: object({
      mistake: usually(null, orNull(oneOf(Object.keys(mistakes) as MistakeName[], 'mistake'))),
      node: usually(null, orNull(node)),
    }),
  };
  const deed = object({ do: oneOf(Object.keys(commands) as Command['do'][], 'deed') });
  const readers = Object.entries<Reader<object>>(commands).map(
    ([what, rest]) => [what, together(deed, rest) as Reader<Command>] as const,
  );
  return oneOfThese(Object.fromEntries(readers), (...object) => deed(...object).do);
}

/** The commands and the view of a run whose clusters have at most this size. */
export function course(nodes: number) {
  const command = commandIn(nodes);
  const node = oneOf(idsOf(nodes), 'node');
  const timed: Reader<Timed> = (value, path, ctx) => {
    const { at, ...rest } = together(object({ at: time }), command)(value, path, ctx);
    return { at, command: rest };
  };
  const action: Reader<Action> = (value, path, ctx) => {
    const { after, ...rest } = together(object({ after: eventNumber }), timed)(value, path, ctx);
    return { after, timed: rest };
  };
  const branch = object<BranchData>({
    name: usually(null, orNull(name)),
    parent: usually(null, orNull(whole(0, bounds.branches))),
    fork: usually(0, eventNumber),
    events: usually(0, eventCount),
    actions: usually([], list(bounds.actions, action)),
  });
  const view = object<View>({
    branch: usually(usual.view.branch, whole(0, bounds.branches)),
    events: usually(usual.view.events, eventNumber),
    time: usually(usual.view.time, number(0, bounds.time)),
    speed: usually(usual.view.speed, number(...bounds.speed)),
    selected: usually(usual.view.selected, orNull(node)),
  });
  return object({
    agenda: usually([], list(bounds.actions, timed)),
    branches: usually([usual.branch], list(bounds.branches, branch)),
    view: usually(usual.view, view),
  });
}

/** A link's own latency and loss, with the same limits as the network's. */
function linkQuality(
  ends: Reader<{ from: NodeId; to: NodeId }>,
): Reader<Omit<Extract<Command, { do: 'link' }>, 'do'>> {
  const own = object({
    latency: usually(null, orNull(pair)),
    loss: usually(null, orNull(anyNumber)),
  });
  return (value, path, ctx) => {
    const { latency, loss, ...link } = together(ends, own)(value, path, ctx);
    settings({ ...(latency !== null && { latency }), ...(loss !== null && { loss }) }, path, {
      ignored: ctx.ignored,
    });
    return { ...link, latency, loss };
  };
}

const eventCount: Reader<number> = (value, path, ctx) =>
  enough(whole(0, Number.MAX_SAFE_INTEGER)(value, path, ctx));

/** Rejects more events than a run can have. */
export function enough(events: number): number {
  const most = bounds.events;
  return events <= most ? events : refuse({ kind: 'too-long', events, most });
}

import { EDITABLE_LINES, type LineEdits } from '../edits/editable-lines.js';
import { isEditableLineName, validateEditedLine } from '../edits/validate-line.js';
import {
  MAX_KV_COMMAND_LENGTH,
  MAX_TYPED_COMMAND_LENGTH,
  parseKvCommand,
  toBackwardCompatibleCommand,
  type KvCommand as ClientCommand,
} from '../kv/command.js';
import { BUG_EDITS, type BugName } from '../edits/bugs.js';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  type CapabilityName,
} from '../raft/capabilities.js';
import type { ClientSequence } from '../raft/log.js';
import type { Entry, NodeId } from '../raft/node.js';
import { MAX_TERM } from '../raft/terms.js';
import { READ_MODES } from '../server/read-modes.js';
import type { DiskContents } from '../server/server.js';
import { MAX_CLIENT_NAME_LENGTH } from '../server/replicated-state.js';
import {
  CURRENT_LEADER,
  type SimulationCommand,
  type NetworkLink,
  type TimedCommand,
} from '../simulation/command.js';
import {
  DEFAULT_SETTINGS,
  SETTING_LIMITS,
  RULE_PRESETS,
  findInvalidSetting,
  type PresetName,
  type SimulationSettings,
} from '../simulation/settings.js';
import { areValidMembers, type InitialDisk } from '../simulation/world.js';
import {
  anyNumber,
  anyBoolean,
  isJsonObject,
  listOf,
  numberBetween,
  objectWith,
  oneOfWords,
  discriminatedUnion,
  nullable,
  numberPair,
  throwProblems,
  optionalFields,
  stringUpTo,
  mergeValidators,
  childPath,
  withDefault,
  integerBetween,
  checkInRange,
  throwExpected,
  type Validator,
} from './validators.js';
import type { UserAction } from './run-source.js';
import { formatUntrustedName, suggestNameForError, findSimilarName } from './did-you-mean.js';
import type { BranchData } from './run.js';

/** The position in a run that its user was looking at. */
export interface SavedView {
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
export const RUN_FILE_LIMITS = {
  /** For all branches together, with shared events counted once. */
  events: 10_000_000,
  /** For all branches together, and for the agenda. */
  actions: 10_000,
  branches: 200,
  /** For a term on a node's disk. */
  term: MAX_TERM,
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
export const RUN_FILE_DEFAULTS = {
  cluster: {
    nodes: 3,
    preset: 'figure-2' as PresetName,
    capabilities: [] as readonly CapabilityName[],
    settings: {} as Partial<SimulationSettings>,
    disks: [] as readonly InitialDisk[],
  },
  branch: { name: null, parent: null, fork: 0, events: 0, actions: [] } as BranchData,
  view: { branch: 0, events: 0, time: 0, speed: 1 / 50, selected: null } as SavedView,
};

const nameSchema = stringUpTo(RUN_FILE_LIMITS.characters);

/** A client's command that the key-value store knows. */
export const kvCommandSchema: Validator<ClientCommand> = (value, path, ctx) => {
  const written = stringUpTo(MAX_TYPED_COMMAND_LENGTH, 'command')(value, path, ctx);
  const parsed = parseKvCommand(written);
  if (parsed.ok) return parsed.command;
  return throwProblems(
    parsed.error === 'too-long'
      ? {
          kind: 'too-many',
          path,
          of: 'characters',
          count: parsed.length,
          most: MAX_KV_COMMAND_LENGTH,
        }
      : { kind: 'wrong', path, expected: 'command' },
  );
};

/** The same, but as the author wrote it, so that every release can read the run after it is saved again. */
const commandTextSchema: Validator<string> = (value, path, ctx) => {
  kvCommandSchema(value, path, ctx);
  return toBackwardCompatibleCommand(value as string);
};

const timeSchema = integerBetween(0, RUN_FILE_LIMITS.time);
const eventNumberSchema = integerBetween(0, RUN_FILE_LIMITS.events);

export const settingsSchema: Validator<Partial<SimulationSettings>> = (value, path, ctx) => {
  const parsed = optionalFields<Required<SimulationSettings>>({
    heartbeatInterval: anyNumber,
    electionTimeout: numberPair,
    latency: numberPair,
    loss: anyNumber,
    snapshotAfter: anyNumber,
  })(value, path, ctx);
  const setting = findInvalidSetting({ ...DEFAULT_SETTINGS, ...parsed });
  if (setting === null) return parsed;
  const [least, most] = SETTING_LIMITS[setting];
  return throwProblems({ kind: 'setting', path: childPath(path, setting), setting, least, most });
};

const presetSchema = oneOfWords(Object.keys(RULE_PRESETS) as PresetName[], 'preset');

export const capabilitiesSchema: Validator<readonly CapabilityName[]> = (value, path, ctx) => {
  const names = listOf(CAPABILITY_NAMES.length, oneOfWords(CAPABILITY_NAMES, 'capability'))(
    value,
    path,
    ctx,
  );
  return areCapabilitiesCompatible(names) ? names : throwExpected(path, 'compatible');
};

/** Adds the optional `members` to a cluster. */
export const withMembersSchema =
  <T extends { nodes: number }>(
    cluster: Validator<T>,
  ): Validator<T & { members?: readonly NodeId[] }> =>
  (value, path, ctx) => {
    const members = listOf(SETTING_LIMITS.nodes[1], stringUpTo(RUN_FILE_LIMITS.characters, 'node'));
    const parsed = mergeValidators(cluster, optionalFields({ members }))(value, path, ctx);
    return areValidMembers(parsed.members, parsed.nodes)
      ? parsed
      : throwExpected(childPath(path, 'members'), 'members');
  };

/** A client's name and number: both or neither. */
const clientSequenceSchema: Validator<Partial<ClientSequence>> = (value, path, ctx) => {
  const fields = {
    client: stringUpTo(MAX_CLIENT_NAME_LENGTH, 'client'),
    sequence: integerBetween(0, Number.MAX_SAFE_INTEGER),
  };
  const parsed = optionalFields<ClientSequence>(fields)(value, path, ctx);
  if (parsed.client?.trim() === '') return throwExpected(childPath(path, 'client'), 'client');
  return Object.keys(parsed).length === 0
    ? parsed
    : objectWith<ClientSequence>(fields)(value, path, ctx);
};

/** The initial content of a node's disk, with the number of committed entries. */
const diskSchema: Validator<InitialDisk> = (value, path, ctx) => {
  const onDisk = objectWith<DiskContents>({
    currentTerm: withDefault(0, integerBetween(0, RUN_FILE_LIMITS.term)),
    votedFor: withDefault(null, nullable(stringUpTo(2, 'node'))),
    log: withDefault([], listOf(RUN_FILE_LIMITS.entries, entrySchema)),
  });
  const committedField = optionalFields({ committed: integerBetween(0, RUN_FILE_LIMITS.entries) });
  const parsed = mergeValidators(onDisk, committedField)(value, path, ctx);
  checkInRange(parsed.committed ?? 0, childPath(path, 'committed'), 0, parsed.log.length);
  return parsed;
};

const entrySchema = objectWith<Entry>({
  term: integerBetween(1, RUN_FILE_LIMITS.term),
  command: commandTextSchema,
});

/** The disks of a cluster. They must agree on committed entries. */
const disksSchema: Validator<readonly InitialDisk[]> = (value, path, ctx) => {
  const parsed = listOf(SETTING_LIMITS.nodes[1], diskSchema)(value, path, ctx);
  const committed: Entry[] = [];
  parsed.forEach(({ log, committed: count = 0 }, i) => {
    log.slice(0, count).forEach((entry, index) => {
      const first = (committed[index] ??= entry);
      if (first.term === entry.term && first.command === entry.command) return;
      throwProblems({
        kind: 'wrong',
        path: childPath(childPath(path, i), 'committed'),
        expected: 'agreement',
      });
    });
  });
  return parsed;
};

/** Edited lines of Figure 2, in the paper's notation. Lines that equal the paper's are left out. */
const editsSchema: Validator<LineEdits> = (value, path, ctx) => {
  if (!isJsonObject(value)) return throwExpected(path, 'object');
  const parsed = Object.entries(value).map(([name, typed]: [string, unknown]) => {
    const linePath = childPath(path, formatUntrustedName(name));
    if (!isEditableLineName(name)) {
      return throwProblems({
        kind: 'unknown',
        path: linePath,
        nearest: findSimilarName(name, Object.keys(EDITABLE_LINES)),
      });
    }
    const line = validateEditedLine(
      name,
      stringUpTo(RUN_FILE_LIMITS.characters)(typed, linePath, ctx),
    );
    return line.ok
      ? ([name, line.text] as const)
      : throwProblems({
          kind: 'line',
          path: linePath,
          slip: line.error,
          nearest: suggestNameForError(line.error),
        });
  });
  return Object.fromEntries(parsed.filter(([name, line]) => line !== EDITABLE_LINES[name].text));
};

/** The starting point of a run. */
export const originSchema = objectWith({
  seed: integerBetween(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  edits: withDefault({}, editsSchema),
  cluster: withDefault(
    RUN_FILE_DEFAULTS.cluster,
    withMembersSchema(
      objectWith({
        nodes: withDefault(
          RUN_FILE_DEFAULTS.cluster.nodes,
          integerBetween(...SETTING_LIMITS.nodes),
        ),
        preset: withDefault(RUN_FILE_DEFAULTS.cluster.preset, presetSchema),
        capabilities: withDefault([], capabilitiesSchema),
        settings: withDefault({}, settingsSchema),
        disks: withDefault([], disksSchema),
      }),
    ),
  ),
});

/** A validator for the fields of each command. */
type CommandSchemas = {
  readonly [Do in SimulationCommand['do']]: Validator<
    Omit<Extract<SimulationCommand, { do: Do }>, 'do'>
  >;
};

export const nodeIdsForSize = (nodes: number): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => `S${i + 1}`);

/** A command in a cluster of at most this size. */
export function commandSchemaFor(nodes: number): Validator<SimulationCommand> {
  const ids = nodeIdsForSize(nodes);
  const node = oneOfWords(ids, 'node');
  const nodeOrLeader = oneOfWords([...ids, CURRENT_LEADER], 'node-or-leader');
  const ends = objectWith({ from: node, to: node });
  const link: Validator<NetworkLink> = (value, path, ctx) => {
    const direction = objectWith({ both: withDefault(false, anyBoolean) });
    const { both, ...rest } = mergeValidators(ends, direction)(value, path, ctx);
    return { ...rest, ...(both && { both }) };
  };
  const none = objectWith({});
  const exchange = integerBetween(0, RUN_FILE_LIMITS.exchange);
  const commands: CommandSchemas = {
    request: mergeValidators(
      objectWith({ to: withDefault(CURRENT_LEADER, nodeOrLeader), command: commandTextSchema }),
      mergeValidators(
        optionalFields({ read: oneOfWords(READ_MODES, 'way-to-read') }),
        clientSequenceSchema,
      ),
    ),
    stream: objectWith({
      to: withDefault(CURRENT_LEADER, nodeOrLeader),
      every: withDefault(null, nullable(integerBetween(...SETTING_LIMITS.every))),
    }),
    kill: mergeValidators(
      objectWith({ node }),
      optionalFields({ loses: integerBetween(0, RUN_FILE_LIMITS.events) }),
    ),
    restart: objectWith({ node }),
    wipe: objectWith({ node }),
    freeze: objectWith({ node }),
    thaw: objectWith({ node }),
    'time-out': objectWith({ node }),
    beat: objectWith({ node }),
    transfer: objectWith({ to: node }),
    compact: mergeValidators(
      objectWith({ node }),
      optionalFields({ index: integerBetween(1, RUN_FILE_LIMITS.events) }),
    ),
    reconfigure: mergeValidators(
      objectWith({ voters: listOf(nodes, node) }),
      optionalFields({ learners: listOf(nodes, node), catchUp: anyBoolean, to: nodeOrLeader }),
    ),
    clock: objectWith({ node, rate: numberBetween(...SETTING_LIMITS.rate) }),
    meet: none,
    spread: none,
    cut: link,
    heal: link,
    partition: objectWith({ groups: listOf(nodes, listOf(nodes, node)) }),
    'heal-all': none,
    link: linkQualitySchema(ends),
    drop: objectWith({ exchange }),
    delay: objectWith({ exchange, by: timeSchema }),
    duplicate: objectWith({ exchange }),
    deliver: objectWith({ exchange }),
    cluster: withMembersSchema(
      mergeValidators(
        objectWith({ nodes: integerBetween(...SETTING_LIMITS.nodes), preset: presetSchema }),
        optionalFields({ capabilities: capabilitiesSchema }),
      ),
    ),
    configure: objectWith({ settings: settingsSchema }),
    weather: objectWith({ strength: numberBetween(...SETTING_LIMITS.strength) }),
    edit: objectWith({ edits: withDefault({}, editsSchema) }),
    mistake: objectWith({
      mistake: withDefault(
        null,
        nullable(oneOfWords(Object.keys(BUG_EDITS) as BugName[], 'mistake')),
      ),
      node: withDefault(null, nullable(node)),
    }),
  };
  const commandKind = objectWith({
    do: oneOfWords(Object.keys(commands) as SimulationCommand['do'][], 'deed'),
  });
  const schemas = Object.entries<Validator<object>>(commands).map(
    ([kind, rest]) =>
      [kind, mergeValidators(commandKind, rest) as Validator<SimulationCommand>] as const,
  );
  return discriminatedUnion(Object.fromEntries(schemas), (...object) => commandKind(...object).do);
}

/** The commands and the view of a run whose clusters have at most this size. */
export function runHistorySchemaFor(nodes: number) {
  const command = commandSchemaFor(nodes);
  const node = oneOfWords(nodeIdsForSize(nodes), 'node');
  const timed: Validator<TimedCommand> = (value, path, ctx) => {
    const { at, ...rest } = mergeValidators(objectWith({ at: timeSchema }), command)(
      value,
      path,
      ctx,
    );
    return { at, command: rest };
  };
  const action: Validator<UserAction> = (value, path, ctx) => {
    const { after, ...rest } = mergeValidators(objectWith({ after: eventNumberSchema }), timed)(
      value,
      path,
      ctx,
    );
    return { after, timed: rest };
  };
  const branch = objectWith<BranchData>({
    name: withDefault(null, nullable(nameSchema)),
    parent: withDefault(null, nullable(integerBetween(0, RUN_FILE_LIMITS.branches))),
    fork: withDefault(0, eventNumberSchema),
    events: withDefault(0, eventCountSchema),
    actions: withDefault([], listOf(RUN_FILE_LIMITS.actions, action)),
  });
  const view = objectWith<SavedView>({
    branch: withDefault(RUN_FILE_DEFAULTS.view.branch, integerBetween(0, RUN_FILE_LIMITS.branches)),
    events: withDefault(RUN_FILE_DEFAULTS.view.events, eventNumberSchema),
    time: withDefault(RUN_FILE_DEFAULTS.view.time, numberBetween(0, RUN_FILE_LIMITS.time)),
    speed: withDefault(RUN_FILE_DEFAULTS.view.speed, numberBetween(...RUN_FILE_LIMITS.speed)),
    selected: withDefault(RUN_FILE_DEFAULTS.view.selected, nullable(node)),
  });
  return objectWith({
    agenda: withDefault([], listOf(RUN_FILE_LIMITS.actions, timed)),
    branches: withDefault([RUN_FILE_DEFAULTS.branch], listOf(RUN_FILE_LIMITS.branches, branch)),
    view: withDefault(RUN_FILE_DEFAULTS.view, view),
  });
}

/** A link's own latency and loss, with the same limits as the network's. */
function linkQualitySchema(
  ends: Validator<{ from: NodeId; to: NodeId }>,
): Validator<Omit<Extract<SimulationCommand, { do: 'link' }>, 'do'>> {
  const quality = objectWith({
    latency: withDefault(null, nullable(numberPair)),
    loss: withDefault(null, nullable(anyNumber)),
  });
  return (value, path, ctx) => {
    const { latency, loss, ...link } = mergeValidators(ends, quality)(value, path, ctx);
    settingsSchema({ ...(latency !== null && { latency }), ...(loss !== null && { loss }) }, path, {
      ignored: ctx.ignored,
    });
    return { ...link, latency, loss };
  };
}

const eventCountSchema: Validator<number> = (value, path, ctx) =>
  checkEventLimit(integerBetween(0, Number.MAX_SAFE_INTEGER)(value, path, ctx));

/** Rejects more events than a run can have. */
export function checkEventLimit(events: number): number {
  const most = RUN_FILE_LIMITS.events;
  return events <= most ? events : throwProblems({ kind: 'too-long', events, most });
}

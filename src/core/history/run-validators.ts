import { EDITABLE_LINES, type LineEdits } from '../edits/editable-lines.js';
import { isEditableLineName, validateEditedLine } from '../edits/validate-line.js';
import {
  MAX_KV_COMMAND_LENGTH,
  MAX_TYPED_COMMAND_LENGTH,
  isForeignCommand,
  parseKvCommand,
  expandKvShorthand,
  type KvCommand,
} from '../kv/command.js';
import { BUG_EDITS, type BugName } from '../edits/bugs.js';
import { placeholderCommandFor } from './placeholder-command.js';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  type CapabilityName,
} from '../raft/capabilities.js';
import { isSameEntry, type ClientIdAndSequence } from '../raft/log.js';
import type { Entry, NodeId } from '../raft/node.js';
import { READ_MODES } from '../server/read-modes.js';
import type { DiskContents } from '../server/raft-server.js';
import { MAX_CLIENT_NAME_LENGTH } from '../server/state-machine-state.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type NetworkLink,
  type TimedCommand,
} from '../simulation/command.js';
import {
  DEFAULT_SETTINGS,
  SETTING_LIMITS,
  RULE_PRESETS,
  findInvalidSetting,
  type RulePresetName,
  type SimulationSettings,
} from '../simulation/settings.js';
import {
  areValidMembers,
  type InitialDisk,
  type Origin,
  type ComparisonChoice,
} from '../simulation/world.js';
import {
  numberValidator,
  booleanValidator,
  isJsonObject,
  listValidator,
  numberRangeValidator,
  objectValidator,
  enumValidator,
  unionValidator,
  nullableValidator,
  numberPairValidator,
  ownField,
  optionalFieldsValidator,
  boundedStringValidator,
  mergeValidators,
  childJsonPath,
  validatorWithDefault,
  integerRangeValidator,
  checkInRange,
} from './json-validators.js';
import { throwValidationProblems, throwUnexpectedValue, type Validator } from './validation.js';
import type { UserCommandAtEvent } from './run-source.js';
import { formatUntrustedName, suggestNameForError, findSimilarName } from './did-you-mean.js';
import type { BranchData } from './run.js';
import { RUN_FILE_LIMITS } from './run-file-limits.js';
import { withOptionalLeaderField } from './leader-field-validator.js';
import type { SavedPlaybackPosition } from './saved-playback-position.js';

/** Defaults for omitted fields. */
export const RUN_FILE_DEFAULTS = {
  cluster: {
    nodes: 3,
    preset: 'figure-2' as RulePresetName,
    capabilities: [] as readonly CapabilityName[],
    settings: {} as Partial<SimulationSettings>,
    disks: [] as readonly InitialDisk[],
  },
  branch: { name: null, parent: null, fork: 0, events: 0, actions: [] } as BranchData,
  view: { branch: 0, events: 0, time: 0, speed: 1 / 50, selected: null } as SavedPlaybackPosition,
};

const nullByDefault = <T>(validate: Validator<T>): Validator<T | null> =>
  validatorWithDefault(null, nullableValidator(validate));

const shortTextValidator = boundedStringValidator(RUN_FILE_LIMITS.characters);

/** Validates and parses a command for the key-value store. */
export const kvCommandValidator: Validator<KvCommand> = (value, path, ctx) => {
  const written = boundedStringValidator(MAX_TYPED_COMMAND_LENGTH, 'command')(value, path, ctx);
  const parsed = parseKvCommand(written);
  if (parsed.ok) return parsed.command;
  if (parsed.error !== 'too-long') return throwUnexpectedValue(path, 'command');
  const [count, most] = [parsed.length, MAX_KV_COMMAND_LENGTH];
  return throwValidationProblems({ kind: 'too-many', path, of: 'characters', count, most });
};

/** Validates a key-value command and returns its text with a verb, as a log shows it. */
const commandTextValidator: Validator<string> = (value, path, ctx) => {
  kvCommandValidator(value, path, ctx);
  return expandKvShorthand(value as string);
};

const foreignCommandValidator = objectValidator({
  command: boundedStringValidator(MAX_TYPED_COMMAND_LENGTH, 'command'),
  foreign: booleanValidator,
});

/** Validates the `command` of a request or an entry. Without `foreign`, it must be a key-value command. */
const commandFieldsValidator: Validator<{ command: string; foreign?: true }> = (
  value,
  path,
  ctx,
) => {
  if (isJsonObject(value) && ownField(value, 'foreign') === true) {
    const { command } = foreignCommandValidator(value, path, ctx);
    if (isForeignCommand(command)) return { command, foreign: true };
  }
  return objectValidator({ command: commandTextValidator })(value, path, ctx);
};

const timeValidator = integerRangeValidator(0, RUN_FILE_LIMITS.time);
const eventNumberValidator = integerRangeValidator(0, RUN_FILE_LIMITS.events);

export const settingsValidator: Validator<Partial<SimulationSettings>> = (value, path, ctx) => {
  const parsed = optionalFieldsValidator<Required<SimulationSettings>>({
    heartbeatInterval: numberValidator,
    electionTimeout: numberPairValidator,
    latency: numberPairValidator,
    loss: numberValidator,
    snapshotAfter: numberValidator,
    entriesPerRequest: numberValidator,
  })(value, path, ctx);
  const setting = findInvalidSetting({ ...DEFAULT_SETTINGS, ...parsed });
  if (setting === null) return parsed;
  const [least, most] = SETTING_LIMITS[setting];
  const settingPath = childJsonPath(path, setting);
  return throwValidationProblems({ kind: 'setting', path: settingPath, setting, least, most });
};

const presetValidator = enumValidator(Object.keys(RULE_PRESETS) as RulePresetName[], 'preset');

export const capabilitiesValidator: Validator<readonly CapabilityName[]> = (value, path, ctx) => {
  const names = listValidator(
    CAPABILITY_NAMES.length,
    enumValidator(CAPABILITY_NAMES, 'capability'),
  )(value, path, ctx);
  return areCapabilitiesCompatible(names) ? names : throwUnexpectedValue(path, 'compatible');
};

const seedValidator = integerRangeValidator(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

export const comparisonChoiceValidator: Validator<ComparisonChoice> = optionalFieldsValidator({
  preset: presetValidator,
  capabilities: capabilitiesValidator,
  settings: settingsValidator,
  seed: seedValidator,
});

/** Adds the optional `members` to a cluster. */
export const withOptionalMembersField =
  <T extends { nodes: number }>(
    cluster: Validator<T>,
  ): Validator<T & { members?: readonly NodeId[] }> =>
  (value, path, ctx) => {
    const members = listValidator(
      SETTING_LIMITS.nodes[1],
      boundedStringValidator(RUN_FILE_LIMITS.characters, 'node'),
    );
    const parsed = mergeValidators(cluster, optionalFieldsValidator({ members }))(value, path, ctx);
    return areValidMembers(parsed.members, parsed.nodes)
      ? parsed
      : throwUnexpectedValue(childJsonPath(path, 'members'), 'members');
  };

/** Validates a client's name and sequence number. Either both or neither must be present. */
const clientSequenceValidator: Validator<Partial<ClientIdAndSequence>> = (value, path, ctx) => {
  const fields = {
    client: boundedStringValidator(MAX_CLIENT_NAME_LENGTH, 'client'),
    sequence: integerRangeValidator(0, Number.MAX_SAFE_INTEGER),
  };
  const parsed = optionalFieldsValidator<ClientIdAndSequence>(fields)(value, path, ctx);
  if (parsed.client?.trim() === '')
    return throwUnexpectedValue(childJsonPath(path, 'client'), 'client');
  return Object.keys(parsed).length === 0
    ? parsed
    : objectValidator<ClientIdAndSequence>(fields)(value, path, ctx);
};

/** The initial content of a node's disk, with the number of committed entries. */
const diskValidator: Validator<InitialDisk> = (value, path, ctx) => {
  const onDisk = objectValidator<DiskContents>({
    currentTerm: validatorWithDefault(
      highestBareTermIn(value),
      integerRangeValidator(0, RUN_FILE_LIMITS.term),
    ),
    votedFor: nullByDefault(boundedStringValidator(2, 'node')),
    log: validatorWithDefault([], logValidator),
  });
  const committedField = optionalFieldsValidator({
    committed: integerRangeValidator(0, RUN_FILE_LIMITS.entries),
  });
  const parsed = mergeValidators(onDisk, committedField)(value, path, ctx);
  checkInRange(parsed.committed ?? 0, childJsonPath(path, 'committed'), 0, parsed.log.length);
  return parsed;
};

/** Returns the highest term among the log entries that are written as plain numbers, or 0 if there are none. */
function highestBareTermIn(disk: unknown): number {
  const log = isJsonObject(disk) ? ownField(disk, 'log') : null;
  return (Array.isArray(log) ? log : []).reduce<number>(
    (highest, item: unknown) => (typeof item === 'number' ? Math.max(highest, item) : highest),
    0,
  );
}

const entryTermValidator = integerRangeValidator(1, RUN_FILE_LIMITS.term);
const entryFieldsValidator = mergeValidators(
  objectValidator({ term: entryTermValidator }),
  commandFieldsValidator,
);
const entryValidator: Validator<Entry> = (value, path, ctx) => {
  const { term, command } = entryFieldsValidator(value, path, ctx);
  return { term, command };
};

const entryOrTermValidator: Validator<Entry | number> = (value, path, ctx) =>
  typeof value === 'number'
    ? entryTermValidator(value, path, ctx)
    : entryValidator(value, path, ctx);

const logValidator: Validator<readonly Entry[]> = (value, path, ctx) => {
  const items = listValidator(RUN_FILE_LIMITS.entries, entryOrTermValidator)(value, path, ctx);
  return items.map((item, i) =>
    typeof item === 'number' ? { term: item, command: placeholderCommandFor(i + 1, item) } : item,
  );
};

/** Validates the disks of a cluster, which must agree on committed entries. */
const disksValidator: Validator<readonly InitialDisk[]> = (value, path, ctx) => {
  const parsed = listValidator(SETTING_LIMITS.nodes[1], diskValidator)(value, path, ctx);
  const committed: Entry[] = [];
  for (const [i, { log, committed: count = 0 }] of parsed.entries()) {
    for (const [position, entry] of log.slice(0, count).entries()) {
      committed[position] ??= entry;
      if (!isSameEntry(committed[position], entry))
        throwUnexpectedValue(childJsonPath(childJsonPath(path, i), 'committed'), 'agreement');
    }
  }
  return parsed;
};

/** Validates edited lines and converts them to the paper's notation. Lines that equal the paper's are omitted. */
const editsValidator: Validator<LineEdits> = (value, path, ctx) => {
  if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
  const parsed = Object.entries(value).map(([name, typed]: [string, unknown]) => {
    const linePath = childJsonPath(path, formatUntrustedName(name));
    if (!isEditableLineName(name)) {
      const nearest = findSimilarName(name, Object.keys(EDITABLE_LINES));
      return throwValidationProblems({ kind: 'unknown', path: linePath, nearest });
    }
    const line = validateEditedLine(name, shortTextValidator(typed, linePath, ctx));
    if (line.ok) return [name, line.text] as const;
    const nearest = suggestNameForError(line.error);
    return throwValidationProblems({ kind: 'line', path: linePath, error: line.error, nearest });
  });
  return Object.fromEntries(parsed.filter(([name, line]) => line !== EDITABLE_LINES[name].text));
};

/** Validates a run's starting point. */
export const originValidator = objectValidator({
  seed: seedValidator,
  edits: validatorWithDefault({}, editsValidator),
  cluster: validatorWithDefault<Omit<Origin, 'seed'>>(
    RUN_FILE_DEFAULTS.cluster,
    withOptionalLeaderField(
      withOptionalMembersField(
        objectValidator({
          generated: validatorWithDefault(undefined, booleanValidator),
          uneditedReplay: validatorWithDefault(undefined, booleanValidator),
          ignoresSendOrder: validatorWithDefault(undefined, booleanValidator),
          nodes: validatorWithDefault(
            RUN_FILE_DEFAULTS.cluster.nodes,
            integerRangeValidator(...SETTING_LIMITS.nodes),
          ),
          preset: validatorWithDefault(RUN_FILE_DEFAULTS.cluster.preset, presetValidator),
          capabilities: validatorWithDefault([], capabilitiesValidator),
          settings: validatorWithDefault({}, settingsValidator),
          disks: validatorWithDefault([], disksValidator),
        }),
      ),
    ),
  ),
});

/** A validator for the fields of each command. */
type CommandValidators = {
  readonly [Do in SimulationCommand['do']]: Validator<
    Omit<Extract<SimulationCommand, { do: Do }>, 'do'>
  >;
};

/** Reads a rare flag only where it is present, so that it is never suggested for an unknown field. */
const rareFlagValidator =
  <Name extends string>(name: Name): Validator<Partial<Record<Name, boolean>>> =>
  (value, path, ctx) =>
    isJsonObject(value) && name in value
      ? (optionalFieldsValidator({ [name]: booleanValidator })(value, path, ctx) as object)
      : {};

const sendOrderFieldValidator = rareFlagValidator('usesSendOrder');

export const nodeIdsForSize = (nodes: number): readonly NodeId[] =>
  Array.from({ length: nodes }, (_, i) => `S${i + 1}`);

/** Creates a validator for commands in a cluster of at most `nodes` servers. */
export function commandValidatorFor(nodes: number): Validator<SimulationCommand> {
  const ids = nodeIdsForSize(nodes);
  const node = enumValidator(ids, 'node');
  const nodeOrLeader = enumValidator([...ids, CURRENT_LEADER_ALIAS], 'node-or-leader');
  const ends = objectValidator({ from: node, to: node });
  const link: Validator<NetworkLink> = (value, path, ctx) => {
    const direction = objectValidator({ both: validatorWithDefault(false, booleanValidator) });
    const { both, ...rest } = mergeValidators(ends, direction)(value, path, ctx);
    return { ...rest, ...(both && { both }) };
  };
  const none = objectValidator({});
  const forcedTimer = mergeValidators(
    objectValidator({ node }),
    optionalFieldsValidator({ keepsClock: booleanValidator }),
  );
  const exchange = integerRangeValidator(0, RUN_FILE_LIMITS.exchange);
  const commands: CommandValidators = {
    request: mergeValidators(
      mergeValidators(
        objectValidator({ to: validatorWithDefault(CURRENT_LEADER_ALIAS, nodeOrLeader) }),
        commandFieldsValidator,
      ),
      mergeValidators(
        optionalFieldsValidator({ read: enumValidator(READ_MODES, 'way-to-read') }),
        clientSequenceValidator,
      ),
    ),
    stream: objectValidator({
      to: validatorWithDefault(CURRENT_LEADER_ALIAS, nodeOrLeader),
      every: nullByDefault(integerRangeValidator(...SETTING_LIMITS.every)),
    }),
    kill: mergeValidators(
      objectValidator({ node }),
      optionalFieldsValidator({ loses: integerRangeValidator(0, RUN_FILE_LIMITS.events) }),
    ),
    restart: objectValidator({ node }),
    wipe: objectValidator({ node }),
    freeze: objectValidator({ node }),
    thaw: objectValidator({ node }),
    'time-out': forcedTimer,
    beat: forcedTimer,
    transfer: objectValidator({ to: node }),
    compact: mergeValidators(
      objectValidator({ node }),
      optionalFieldsValidator({ index: integerRangeValidator(1, RUN_FILE_LIMITS.events) }),
    ),
    reconfigure: mergeValidators(
      objectValidator({ voters: listValidator(nodes, node) }),
      optionalFieldsValidator({
        learners: listValidator(nodes, node),
        catchUp: booleanValidator,
        to: nodeOrLeader,
      }),
    ),
    'set-timer': objectValidator({ node, ms: integerRangeValidator(...SETTING_LIMITS.timeLeft) }),
    clock: objectValidator({ node, rate: numberRangeValidator(...SETTING_LIMITS.rate) }),
    meet: none,
    spread: none,
    cut: link,
    heal: link,
    partition: objectValidator({ groups: listValidator(nodes, listValidator(nodes, node)) }),
    'heal-all': none,
    isolate: objectValidator({ node }),
    reconnect: objectValidator({ node, peers: listValidator(nodes, node) }),
    link: linkQualityValidator(ends),
    'set-latency': mergeValidators(
      ends,
      objectValidator({ ms: integerRangeValidator(...SETTING_LIMITS.latency) }),
    ),
    send: mergeValidators(
      ends,
      objectValidator({ upTo: integerRangeValidator(1, RUN_FILE_LIMITS.events) }),
    ),
    drop: objectValidator({ exchange }),
    delay: objectValidator({ exchange, by: timeValidator }),
    duplicate: objectValidator({ exchange }),
    deliver: mergeValidators(objectValidator({ exchange }), sendOrderFieldValidator),
    cluster: withOptionalMembersField(
      mergeValidators(
        objectValidator({
          nodes: integerRangeValidator(...SETTING_LIMITS.nodes),
          preset: presetValidator,
        }),
        optionalFieldsValidator({ capabilities: capabilitiesValidator }),
      ),
    ),
    configure: objectValidator({ settings: settingsValidator }),
    weather: objectValidator({ strength: numberRangeValidator(...SETTING_LIMITS.strength) }),
    edit: objectValidator({ edits: validatorWithDefault({}, editsValidator) }),
    mistake: objectValidator({
      mistake: nullByDefault(enumValidator(Object.keys(BUG_EDITS) as BugName[], 'mistake')),
      node: nullByDefault(node),
    }),
  };
  const commandKind = objectValidator({
    do: enumValidator(Object.keys(commands) as SimulationCommand['do'][], 'action'),
  });
  const validators = Object.entries<Validator<object>>(commands).map(
    ([kind, rest]) =>
      [kind, mergeValidators(commandKind, rest) as Validator<SimulationCommand>] as const,
  );
  return unionValidator(Object.fromEntries(validators), (...object) => commandKind(...object).do);
}

/** Creates a validator for the commands and view of a run with at most `nodes` servers. */
export function commandsAndViewValidatorFor(nodes: number) {
  const command = commandValidatorFor(nodes);
  const node = enumValidator(nodeIdsForSize(nodes), 'node');
  const flags = mergeValidators(sendOrderFieldValidator, rareFlagValidator('scripted'));
  const commandWithTime = mergeValidators(
    mergeValidators(objectValidator({ at: timeValidator }), flags),
    command,
  );
  const timed: Validator<TimedCommand> = (value, path, ctx) => {
    const { at, usesSendOrder, scripted, ...rest } = commandWithTime(value, path, ctx);
    return {
      at,
      command: rest,
      ...(usesSendOrder && { usesSendOrder }),
      ...(scripted && { scripted }),
    };
  };
  const timedWithEvent = mergeValidators(objectValidator({ after: eventNumberValidator }), timed);
  const action: Validator<UserCommandAtEvent> = (value, path, ctx) => {
    const { after, ...rest } = timedWithEvent(value, path, ctx);
    return { after, timed: rest };
  };
  const branch = objectValidator<BranchData>({
    name: nullByDefault(shortTextValidator),
    parent: nullByDefault(integerRangeValidator(0, RUN_FILE_LIMITS.branches)),
    fork: validatorWithDefault(0, eventNumberValidator),
    events: validatorWithDefault(0, eventCountValidator),
    actions: validatorWithDefault([], listValidator(RUN_FILE_LIMITS.actions, action)),
  });
  const defaultView = RUN_FILE_DEFAULTS.view;
  const position = objectValidator<Omit<SavedPlaybackPosition, 'stop'>>({
    branch: validatorWithDefault(
      defaultView.branch,
      integerRangeValidator(0, RUN_FILE_LIMITS.branches),
    ),
    events: validatorWithDefault(defaultView.events, eventNumberValidator),
    time: validatorWithDefault(defaultView.time, numberRangeValidator(0, RUN_FILE_LIMITS.time)),
    speed: validatorWithDefault(defaultView.speed, numberRangeValidator(...RUN_FILE_LIMITS.speed)),
    selected: nullByDefault(node),
  });
  const view = mergeValidators(
    position,
    optionalFieldsValidator({ stop: integerRangeValidator(0, RUN_FILE_LIMITS.events) }),
  );
  return objectValidator({
    agenda: validatorWithDefault([], listValidator(RUN_FILE_LIMITS.actions, timed)),
    branches: validatorWithDefault(
      [RUN_FILE_DEFAULTS.branch],
      listValidator(RUN_FILE_LIMITS.branches, branch),
    ),
    view: validatorWithDefault(defaultView, view),
  });
}

/** Creates a validator for one link's latency and loss, with the same limits as the network settings. */
function linkQualityValidator(
  ends: Validator<{ from: NodeId; to: NodeId }>,
): Validator<Omit<Extract<SimulationCommand, { do: 'link' }>, 'do'>> {
  const quality = objectValidator({
    latency: nullByDefault(numberPairValidator),
    loss: nullByDefault(numberValidator),
  });
  return (value, path, ctx) => {
    const { latency, loss, ...link } = mergeValidators(ends, quality)(value, path, ctx);
    const settings = { ...(latency !== null && { latency }), ...(loss !== null && { loss }) };
    settingsValidator(settings, path, { ignored: ctx.ignored });
    return { ...link, latency, loss };
  };
}

const eventCountValidator: Validator<number> = (value, path, ctx) =>
  checkEventLimit(integerRangeValidator(0, Number.MAX_SAFE_INTEGER)(value, path, ctx));

/** Rejects more events than a run can have. */
export function checkEventLimit(events: number): number {
  const most = RUN_FILE_LIMITS.events;
  return events <= most ? events : throwValidationProblems({ kind: 'too-long', events, most });
}

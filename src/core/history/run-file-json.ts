import { deepEqual } from 'fast-equals';
import { withRequiredCapabilities } from '../raft/capabilities.js';
import type { TimedCommand } from '../simulation/command.js';
import { DEFAULTS_WITH_BATCH_SIZE, SETTING_LIMITS } from '../simulation/settings.js';
import type { InitialDisk, Origin } from '../simulation/world.js';
import {
  commandsAndViewValidatorFor,
  checkEventLimit,
  originValidator,
  RUN_FILE_DEFAULTS,
} from './run-validators.js';
import type { SavedPlaybackPosition } from './saved-playback-position.js';
import { RUN_FILE_LIMITS } from './run-file-limits.js';
import {
  ownField,
  isJsonObject,
  objectValidator,
  mergeValidators,
  childJsonPath,
  integerRangeValidator,
  checkInRange,
} from './json-validators.js';
import { throwValidationProblems, throwUnexpectedValue, type Validator } from './validation.js';
import type { BranchData, RunData } from './run.js';
import { isForeignCommand } from '../kv/command.js';
import type { Entry } from '../raft/node.js';

export type { SavedPlaybackPosition };

/** The version of every run, scenario, lesson and class file that is written. `src/formats/migrations/runs` reads older ones. */
export const RUN_FILE_VERSION = 18;

/** A saved run with its view. */
export interface RunWithSavedView {
  readonly run: RunData;
  readonly view: SavedPlaybackPosition;
}

/** The fields that differ from the defaults. */
function withoutDefaults<T extends object>(
  defaults: { readonly [Key in keyof T]?: unknown },
  fields: T,
): Partial<T> {
  const differs = ([key, value]: [string, unknown]) => !deepEqual(value, defaults[key as keyof T]);
  return Object.fromEntries(Object.entries(fields).filter(differs)) as Partial<T>;
}

/**
 * Serializes a run as human-readable JSON (docs/reference/run-file.md). Defaults are omitted, and the view's time has a
 * precision of 0.001 ms.
 */
export function toRunFileJson(run: RunData, view: SavedPlaybackPosition): object {
  const { seed, agenda = [], edits = {}, ...cluster } = canonicalOrigin(run.origin);
  const branches = run.branches.map(({ actions, ...branch }) =>
    withoutDefaults(RUN_FILE_DEFAULTS.branch, {
      ...branch,
      actions: actions.map(({ after, timed }) => ({ after, ...flattenTimedCommand(timed) })),
    }),
  );
  // Rounded down, so that no event is skipped. The small addition keeps rounded values stable.
  const time = Math.floor(view.time * 1000 + 1e-6) / 1000;
  const rest = withoutDefaults(
    { edits: {}, cluster: {}, agenda: [], branches: [{}], view: {} },
    {
      edits,
      cluster: { ...cluster, ...(cluster.disks && { disks: cluster.disks.map(diskToJson) }) },
      agenda: agenda.map(flattenTimedCommand),
      branches,
      view: withoutDefaults(RUN_FILE_DEFAULTS.view, { ...view, time }),
    },
  );
  return { raftarium: RUN_FILE_VERSION, seed, ...rest };
}

const entryToJson = (entry: Entry) =>
  isForeignCommand(entry.command) ? { ...entry, foreign: true } : entry;

const diskToJson = (disk: InitialDisk) => ({ ...disk, log: disk.log.map(entryToJson) });

const flattenTimedCommand = ({ at, command, usesSendOrder, scripted }: TimedCommand) => ({
  at,
  ...command,
  ...(usesSendOrder && { usesSendOrder }),
  ...(scripted && { scripted }),
});

/** Returns the starting point without default values, and with its fields in a fixed order. */
export function canonicalOrigin({
  seed,
  nodes = 3,
  preset = 'figure-2',
  capabilities = [],
  members,
  edits = {},
  settings,
  disks = [],
  leader,
  generated,
  uneditedReplay,
  ignoresSendOrder,
  agenda = [],
}: Origin): Origin {
  const changed = withoutDefaults(DEFAULTS_WITH_BATCH_SIZE, {
    ...DEFAULTS_WITH_BATCH_SIZE,
    ...settings,
  });
  const rest: Omit<Origin, 'seed'> = {
    nodes,
    preset,
    capabilities: withRequiredCapabilities(capabilities),
    ...(members !== undefined && { members }),
    edits,
    settings: changed,
    disks,
    ...(leader !== undefined && { leader }),
    ...(generated !== undefined && { generated }),
    ...(uneditedReplay === true && { uneditedReplay }),
    ...(ignoresSendOrder === true && { ignoresSendOrder }),
    agenda,
  };
  return {
    seed,
    ...withoutDefaults({ ...RUN_FILE_DEFAULTS.cluster, edits: {}, agenda: [] }, rest),
  };
}

/**
 * Serializes a value that contains starting points, in order to compare it with another. `ignoresSendOrder` is left
 * out, because a scenario from an older link is still that scenario.
 */
export const toComparableJson = (value: unknown): string =>
  JSON.stringify(value, (key, field: unknown) => (key === 'ignoresSendOrder' ? undefined : field));

export const currentVersionValidator = objectValidator({
  raftarium: integerRangeValidator(RUN_FILE_VERSION, RUN_FILE_VERSION),
});

/** Validates a run that `toRunFileJson` or a person wrote. Checks every field, and that the branches fit together. */
export const runDocumentValidator: Validator<RunWithSavedView> = (value, path, ctx) => {
  const validate = mergeValidators(
    currentVersionValidator,
    mergeValidators(originValidator, commandsAndViewValidatorFor(maxClusterSizeIn(value))),
  );
  const { seed, edits, cluster, agenda, branches, view } = validate(value, path, ctx);
  checkBranches(branches);
  checkView(view, branches);
  return { run: { origin: canonicalOrigin({ seed, edits, ...cluster, agenda }), branches }, view };
};

/**
 * Returns the largest cluster size in a run, at its start or after a command. Falls back to the maximum allowed size.
 */
export function maxClusterSizeIn(run: unknown): number {
  const value = isJsonObject(run) ? run : {};
  const cluster = ownField(value, 'cluster') ?? {};
  const first = isJsonObject(cluster)
    ? (ownField(cluster, 'nodes') ?? RUN_FILE_DEFAULTS.cluster.nodes)
    : null;
  const branches = asArray(ownField(value, 'branches'));
  const commands = [value, ...branches].flatMap((item) =>
    ['agenda', 'actions'].flatMap((key) =>
      isJsonObject(item) ? asArray(ownField(item, key)) : [],
    ),
  );
  const sizes = commands.map((item) =>
    isJsonObject(item) && ownField(item, 'do') === 'cluster' ? Number(ownField(item, 'nodes')) : 0,
  );
  const [min, max] = SETTING_LIMITS.nodes;
  const initial = typeof first === 'number' && first >= min ? first : max;
  return Math.min(Math.max(initial, ...sizes.filter(Number.isFinite)), max);
}

const asArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Rejects branches that cannot belong to one run. */
function checkBranches(branches: readonly BranchData[]): void {
  if (branches.length === 0)
    throwValidationProblems({ kind: 'wrong', path: 'branches', expected: 'branch' });
  branches.forEach((branch, i) => {
    const path = childJsonPath('branches', i);
    if (i > 0) checkInRange(branch.parent ?? -1, childJsonPath(path, 'parent'), 0, i - 1);
    else if (branch.parent !== null) throwUnexpectedValue(childJsonPath(path, 'parent'), 'nothing');
    const shared = branch.parent === null ? 0 : (branches[branch.parent]?.events ?? 0);
    checkInRange(branch.fork, childJsonPath(path, 'fork'), 0, shared);
    checkEventOrder(branch, path);
  });
  checkEventLimit(sum(branches.map(({ events, fork }) => events - fork)));
  const count = sum(branches.map(({ actions }) => actions.length));
  const most = RUN_FILE_LIMITS.actions;
  if (count > most)
    throwValidationProblems({ kind: 'too-many', path: 'branches', of: 'actions', count, most });
}

/**
 * Rejects a branch whose event numbers are out of order. The actions must lie between the fork and the branch's end, in
 * order, and each action takes one event.
 */
function checkEventOrder({ fork, actions, events }: BranchData, path: string): void {
  let min = fork;
  for (const [i, { after }] of actions.entries()) {
    min = 1 + checkInRange(after, `${path}.actions[${i}].after`, min, RUN_FILE_LIMITS.events);
  }
  checkInRange(events, childJsonPath(path, 'events'), min, RUN_FILE_LIMITS.events);
}

/** Rejects a view of something that is not in the run. */
function checkView(
  { branch, events }: SavedPlaybackPosition,
  branches: readonly BranchData[],
): void {
  checkInRange(branch, 'view.branch', 0, branches.length - 1);
  checkInRange(events, 'view.events', 0, branches[branch]?.events ?? 0);
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);

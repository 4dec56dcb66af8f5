import { parseCommand } from '../kv/command.js';
import { isReleased } from '../edits/bugs.js';
import { complete } from '../raft/capabilities.js';
import type { Command, Timed } from '../simulation/command.js';
import { defaultSettings, limits } from '../simulation/settings.js';
import type { Origin } from '../simulation/world.js';
import { bounds, course, enough, origin, usual, type View } from './run-schema.js';
import {
  attempt,
  field,
  isObject,
  object,
  refuse,
  together,
  under,
  whole,
  within,
  wrong,
  type Read,
  type Reader,
} from './schema.js';
import type { BranchData, RunData } from './run.js';

export type { View };

/** A saved run with its view. */
export interface RunDocument {
  readonly run: RunData;
  readonly view: View;
}

/** The first release's file format. A file without anything newer is written in it, so that release can open it. */
export const FIRST_VERSION = 1;

/** The latest file format. */
export const VERSION = 2;

/** The fields that differ from the defaults. */
function unlike<T extends object>(
  usual: { readonly [Key in keyof T]?: unknown },
  thing: T,
): Partial<T> {
  const differs = ([key, value]: [string, unknown]) =>
    JSON.stringify(value) !== JSON.stringify(usual[key as keyof T]);
  return Object.fromEntries(Object.entries(thing).filter(differs)) as Partial<T>;
}

/**
 * A run as JSON that people can read and write (docs/run-file.md). Defaults are left out, and the time of the view has
 * a precision of 0.001 ms.
 */
export function toDocument(run: RunData, view: View): object {
  const { seed, agenda = [], edits = {}, ...cluster } = canonical(run.origin);
  const branches = run.branches.map(({ actions, ...branch }) =>
    unlike(usual.branch, {
      ...branch,
      actions: actions.map(({ after, timed }) => ({ after, ...flat(timed) })),
    }),
  );
  // Rounded down, so that no event is skipped. The small addition keeps rounded values stable.
  const time = Math.floor(view.time * 1000 + 1e-6) / 1000;
  const rest = unlike(
    { edits: {}, cluster: {}, agenda: [], branches: [{}], view: {} },
    {
      edits,
      cluster,
      agenda: agenda.map(flat),
      branches,
      view: unlike(usual.view, { ...view, time }),
    },
  );
  return { raftarium: isNew(run) ? VERSION : FIRST_VERSION, seed, ...rest };
}

/** True if a run uses anything that the first release does not know, and would ignore or play differently. */
function isNew({ origin, branches }: RunData): boolean {
  const { edits = {}, settings = {}, disks = [], agenda = [] } = origin;
  const actions = branches.flatMap((branch) => branch.actions.map(({ timed }) => timed));
  return (
    isLaterCluster(origin) ||
    Object.keys(edits).length > 0 ||
    'snapshotAfter' in settings ||
    disks.some(({ log }) => log.some(isAddition)) ||
    [...agenda, ...actions].some(({ command }) => isLater(command))
  );
}

const isLaterCluster = ({ capabilities = [], members }: Pick<Origin, 'capabilities' | 'members'>) =>
  capabilities.length > 0 || members !== undefined;

function isAddition({ command }: { readonly command: string }): boolean {
  const parsed = parseCommand(command);
  return parsed.ok && parsed.command.do === 'ADD';
}

function isLater(command: Command): boolean {
  if (command.do === 'cluster') return isLaterCluster(command);
  if (command.do === 'mistake') return command.mistake !== null && !isReleased(command.mistake);
  if (command.do === 'configure') return 'snapshotAfter' in command.settings;
  if (command.do === 'request')
    return (command.read ?? command.client) !== undefined || isAddition(command);
  return ['edit', 'transfer', 'compact', 'reconfigure'].includes(command.do);
}

const flat = ({ at, command }: Timed) => ({ at, ...command });

/** The starting point without default values. */
function canonical({
  seed,
  nodes = 3,
  preset = 'figure-2',
  capabilities = [],
  members,
  edits = {},
  settings,
  disks = [],
  agenda = [],
}: Origin): Origin {
  const changed = unlike(defaultSettings, { ...defaultSettings, ...settings });
  const rest: Omit<Origin, 'seed'> = {
    nodes,
    preset,
    capabilities: complete(capabilities),
    ...(members !== undefined && { members }),
    edits,
    settings: changed,
    disks,
    agenda,
  };
  return { seed, ...unlike({ ...usual.cluster, edits: {}, agenda: [] }, rest) };
}

/**
 * Reads a run that `toRunFileJson` or a person wrote. Checks every field, and that the branches fit together. Never
 * throws.
 */
export function readDocument(value: unknown): Read<RunDocument> {
  return attempt((ctx) => readRun(value, '', ctx));
}

const form = object({ raftarium: whole(1, VERSION) });

/** The same as a `Validator`, for files that contain a run. */
export const readRun: Reader<RunDocument> = (value, path, ctx) => {
  checkVersion(value);
  const readers = together(form, together(origin, course(mostNodes(value))));
  const { seed, edits, cluster, agenda, branches, view } = readers(value, path, ctx);
  fitTogether(branches);
  inBranch(view, branches);
  return { run: { origin: canonical({ seed, edits, ...cluster, agenda }), branches }, view };
};

/** Rejects anything that is not a run, or has a newer version. */
export function checkVersion(value: unknown): asserts value is object {
  const version = isObject(value) ? field(value, 'raftarium') : null;
  if (!Number.isSafeInteger(version) || (version as number) < 1) refuse({ kind: 'not-a-run' });
  if ((version as number) > VERSION) refuse({ kind: 'newer', version: version as number });
}

/** The largest cluster in a run, at its start or after a command. The maximum if that cannot be determined. */
export function mostNodes(value: object): number {
  const cluster = field(value, 'cluster') ?? {};
  const first = isObject(cluster) ? (field(cluster, 'nodes') ?? usual.cluster.nodes) : null;
  const branches = items(field(value, 'branches'));
  const commands = [value, ...branches].flatMap((one) =>
    ['agenda', 'actions'].flatMap((key) => (isObject(one) ? items(field(one, key)) : [])),
  );
  const sizes = commands.map((one) =>
    isObject(one) && field(one, 'do') === 'cluster' ? Number(field(one, 'nodes')) : 0,
  );
  const [least, most] = limits.nodes;
  const known = typeof first === 'number' && first >= least ? first : most;
  return Math.min(Math.max(known, ...sizes.filter(Number.isFinite)), most);
}

const items = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Rejects branches that cannot belong to one run. */
function fitTogether(branches: readonly BranchData[]): void {
  if (branches.length === 0) refuse({ kind: 'wrong', path: 'branches', expected: 'branch' });
  branches.forEach((branch, i) => {
    const path = under('branches', i);
    if (i > 0) within(branch.parent ?? -1, under(path, 'parent'), 0, i - 1);
    else if (branch.parent !== null) wrong(under(path, 'parent'), 'nothing');
    const shared = branch.parent === null ? 0 : (branches[branch.parent]?.events ?? 0);
    within(branch.fork, under(path, 'fork'), 0, shared);
    inOrder(branch, path);
  });
  enough(sum(branches.map(({ events, fork }) => events - fork)));
  const count = sum(branches.map(({ actions }) => actions.length));
  const most = bounds.actions;
  if (count > most) refuse({ kind: 'too-many', path: 'branches', of: 'actions', count, most });
}

/** Rejects a branch whose events are out of order: shared events first, then its actions with one event each. */
function inOrder({ fork, actions, events }: BranchData, path: string): void {
  let least = fork;
  actions.forEach(({ after }, i) => {
    const place = under(under(under(path, 'actions'), i), 'after');
    least = 1 + within(after, place, least, bounds.events);
  });
  within(events, under(path, 'events'), least, bounds.events);
}

/** Rejects a view of something that is not in the run. */
function inBranch({ branch, events }: View, branches: readonly BranchData[]): void {
  within(branch, 'view.branch', 0, branches.length - 1);
  within(events, 'view.events', 0, branches[branch]?.events ?? 0);
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);

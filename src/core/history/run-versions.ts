/* The versions of the run file: what needs each one, and how an older file is read (docs/reference/run-file.md). */
import { BUG_EDITS, isBugInFileVersion1 } from '../edits/bugs.js';
import { EDITABLE_LINES, type EditableLineName } from '../edits/editable-lines.js';
import { isForeignCommand, parseKvCommand } from '../kv/command.js';
import { withRequiredCapabilities } from '../raft/capabilities.js';
import {
  isForcedTimer,
  type ForcedTimerCommand,
  type SimulationCommand,
} from '../simulation/command.js';
import { DEFAULT_ENTRIES_PER_REQUEST } from '../simulation/settings.js';
import type { Origin } from '../simulation/world.js';
import { dependsOnFirstMatchMeaning, withAmbiguityMarked } from './first-match-meanings.js';
import { LEADER_FIELD_VERSION } from './leader-field-validator.js';
import { editsOfRun, mapRunCommands, timedCommandsOf } from './run-commands.js';
import type { RunData } from './run.js';
import type { SavedPlaybackPosition } from './saved-playback-position.js';
import { fileVersionOfVariables } from '../edits/edit-requirements.js';

/** A run that uses no newer feature is saved with the first version, so that the first release can open it. */
export const FIRST_RUN_FILE_VERSION = 1;
export const RUN_FILE_VERSION = 16;

interface RunVersion {
  readonly version: number;
  /** True if releases of an older version would refuse the run, or play it differently. */
  readonly isNeededBy: (run: RunData) => boolean;
  /** Makes a run from an older file state the rules that it took for granted. */
  readonly readOlder?: (run: RunData, view: SavedPlaybackPosition) => RunData;
  /** Leaves those statements out again, because an older file has no fields for them. */
  readonly writeOlder?: (run: RunData) => RunData;
}

/** Versions 4, 10 and 14 changed only scenarios, and version 7 only scenarios and the variables of editable lines. */
const RUN_VERSIONS: readonly RunVersion[] = [
  { version: 2, isNeededBy: needsVersion2 },
  { version: 3, isNeededBy: needsVersion3 },
  { version: LEADER_FIELD_VERSION, isNeededBy: ({ origin }) => origin.leader !== undefined },
  {
    // A forced timer moves its server's clock, and `first-match` applies to every election.
    version: 6,
    isNeededBy: (run) =>
      editsOfRun(run).some(dependsOnFirstMatchMeaning) ||
      timedCommandsOf(run).some(({ command }) => isForcedTimer(command) && !command.keepsClock),
    readOlder: (run, view) =>
      withAmbiguityMarked(
        mapForcedTimers(run, (command) => ({ ...command, keepsClock: true })),
        view,
      ),
    writeOlder: (run) =>
      mapForcedTimers(run, (command) => ({ do: command.do, node: command.node })),
  },
  {
    // A server that replays its log follows the edited lines that execute an entry.
    version: 8,
    isNeededBy: (run) => run.origin.uneditedReplay !== true && dependsOnReplayRule(run),
    readOlder: (run) =>
      dependsOnReplayRule(run) ? { ...run, origin: { ...run.origin, uneditedReplay: true } } : run,
    writeOlder: (run) => {
      const { uneditedReplay: _, ...origin } = run.origin;
      return { ...run, origin };
    },
  },
  { version: 9, isNeededBy: hasForeignCommands },
  {
    version: 11,
    isNeededBy: (run) =>
      timedCommandsOf(run).some(({ command }) =>
        ['isolate', 'reconnect', 'set-timer', 'set-latency'].includes(command.do),
      ),
  },
  {
    version: 13,
    isNeededBy: (run) =>
      timedCommandsOf(run).some(
        ({ command }) => command.do === 'deliver' && 'usesSendOrder' in command,
      ),
  },
  { version: 13, isNeededBy: setsEntriesPerRequest },
];

/** Returns the oldest file version whose releases replay this run exactly as this release does. */
export const fileVersionOfRun = (run: RunData): number =>
  Math.max(
    RUN_VERSIONS.findLast(({ isNeededBy }) => isNeededBy(run))?.version ?? FIRST_RUN_FILE_VERSION,
    ...editsOfRun(run).map(fileVersionOfVariables),
  );

const versionsAfter = (fileVersion: number): readonly RunVersion[] =>
  RUN_VERSIONS.filter(({ version }) => version > fileVersion);

/** Returns the run that a file of this version describes. */
export const readRunOfVersion = (
  run: RunData,
  version: number,
  view: SavedPlaybackPosition,
): RunData =>
  versionsAfter(version).reduce((read, { readOlder }) => readOlder?.(read, view) ?? read, run);

/** Returns a run as a file of this version stores it. */
export const writeRunInVersion = (run: RunData, version: number): RunData =>
  versionsAfter(version).reduce((saved, { writeOlder }) => writeOlder?.(saved) ?? saved, run);

const mapForcedTimers = (
  run: RunData,
  convert: (command: ForcedTimerCommand) => ForcedTimerCommand,
): RunData =>
  mapRunCommands(run, (command) => (isForcedTimer(command) ? convert(command) : command));

/**
 * True if a run needs file version 3. Releases of version 2 lack the `send` command, and let a membership change
 * continue during a leadership transfer.
 */
function needsVersion3(run: RunData): boolean {
  const commands = timedCommandsOf(run);
  if (commands.some(({ command }) => command.do === 'send')) return true;
  const changes = commands.filter(({ command }) => command.do === 'reconfigure');
  return commands.some(
    ({ at, command }) => command.do === 'transfer' && changes.some((change) => change.at <= at),
  );
}

/** True if a run uses anything that the first release does not know, and would ignore or play differently. */
function needsVersion2(run: RunData): boolean {
  const { origin } = run;
  const { edits = {}, settings = {}, disks = [] } = origin;
  return (
    clusterNeedsVersion2(origin) ||
    Object.keys(edits).length > 0 ||
    'snapshotAfter' in settings ||
    disks.some(({ log }) => log.some(isAddCommand)) ||
    timedCommandsOf(run).some(({ command }) => commandNeedsVersion2(command))
  );
}

const clusterNeedsVersion2 = ({
  capabilities = [],
  members,
}: Pick<Origin, 'capabilities' | 'members'>) => capabilities.length > 0 || members !== undefined;

function hasForeignCommands(run: RunData): boolean {
  const entries = run.origin.disks?.flatMap(({ log }) => log) ?? [];
  const requests = timedCommandsOf(run).flatMap(({ command }) =>
    command.do === 'request' && command.foreign ? [command] : [],
  );
  return [...entries, ...requests].some(({ command }) => isForeignCommand(command));
}

function setsEntriesPerRequest(run: RunData): boolean {
  const { entriesPerRequest = DEFAULT_ENTRIES_PER_REQUEST } = run.origin.settings ?? {};
  return (
    entriesPerRequest !== DEFAULT_ENTRIES_PER_REQUEST ||
    timedCommandsOf(run).some(
      ({ command }) => command.do === 'configure' && 'entriesPerRequest' in command.settings,
    )
  );
}

function isAddCommand({ command }: { readonly command: string }): boolean {
  const parsed = parseKvCommand(command);
  return parsed.ok && parsed.command.do === 'ADD';
}

function commandNeedsVersion2(command: SimulationCommand): boolean {
  if (command.do === 'cluster') return clusterNeedsVersion2(command);
  if (command.do === 'mistake')
    return command.mistake !== null && !isBugInFileVersion1(command.mistake);
  if (command.do === 'configure') return 'snapshotAfter' in command.settings;
  if (command.do === 'request')
    return (command.read ?? command.client) !== undefined || isAddCommand(command);
  return ['edit', 'transfer', 'compact', 'reconfigure'].includes(command.do);
}

const EXECUTING_LINES: readonly EditableLineName[] = [
  'duplicate',
  'records-session',
  'skips-no-op',
];

/** True if a run changes one of those lines, by an edit or a bug, and has the line's capability. */
function dependsOnReplayRule(run: RunData): boolean {
  const commands = timedCommandsOf(run).map(({ command }) => command);
  const bugEdits = commands.flatMap((command) =>
    command.do === 'mistake' && command.mistake !== null ? [BUG_EDITS[command.mistake]] : [],
  );
  const allEdits = [...editsOfRun(run), ...bugEdits];
  const clusters = [run.origin, ...commands.filter((command) => command.do === 'cluster')];
  const enabled = withRequiredCapabilities(
    clusters.flatMap(({ capabilities = [] }) => capabilities),
  );
  return EXECUTING_LINES.some(
    (line) =>
      allEdits.some((edits) => line in edits) &&
      EDITABLE_LINES[line].needs.every((name) => enabled.includes(name)),
  );
}

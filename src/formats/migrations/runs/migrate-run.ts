import { BUG_EDITS } from '../../../core/edits/bugs.js';
import { EDITABLE_LINES, type EditableLineName } from '../../../core/edits/editable-lines.js';
import { canonicalOrigin, type RunWithSavedView } from '../../../core/history/run-file-json.js';
import type { RunData } from '../../../core/history/run.js';
import type { SavedPlaybackPosition } from '../../../core/history/saved-playback-position.js';
import { withRequiredCapabilities } from '../../../core/raft/capabilities.js';
import { isForcedTimer } from '../../../core/simulation/command.js';
import type { Origin } from '../../../core/simulation/world.js';
import { withSettledFirstMatch } from './first-match.js';
import { withGeneratedMark } from './generated-mark.js';
import { editsOfRun, mapRunCommands, timedCommandsOf } from './run-commands.js';

interface RunMigration {
  /** The first file version that does not need it. */
  readonly below: number;
  readonly convert: (run: RunData, view: SavedPlaybackPosition) => RunData;
}

/** The last migration replays the run, so the others must have restored its rules by then. */
const RUN_MIGRATIONS: readonly RunMigration[] = [
  { below: 17, convert: (run) => withOriginFields(run, { ignoresSendOrder: true }) },
  { below: 17, convert: (run) => ({ ...run, origin: withGeneratedMark(run.origin) }) },
  {
    below: 8,
    convert: (run) =>
      dependsOnReplayRule(run) ? withOriginFields(run, { uneditedReplay: true }) : run,
  },
  { below: 6, convert: withKeptClocks },
  { below: 6, convert: withSettledFirstMatch },
];

/** Makes a run from a file of this version state the rules that it took for granted, so that it plays as it did. */
export function migrateRun({ run, view }: RunWithSavedView, version: number): RunData {
  const { origin, branches } = RUN_MIGRATIONS.filter(({ below }) => version < below).reduce(
    (older, { convert }) => convert(older, view),
    run,
  );
  return { origin: canonicalOrigin(origin), branches };
}

const withOriginFields = (run: RunData, fields: Partial<Origin>): RunData => ({
  ...run,
  origin: { ...run.origin, ...fields },
});

function withKeptClocks(run: RunData): RunData {
  return mapRunCommands(run, (command) =>
    isForcedTimer(command) ? { ...command, keepsClock: true } : command,
  );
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

/* Before file version 8, a server that replayed its log ignored the edited lines that execute an entry. */
import { BUG_EDITS } from '../edits/bugs.js';
import { EDITABLE_LINES, type EditableLineName } from '../edits/editable-lines.js';
import { withRequiredCapabilities } from '../raft/capabilities.js';
import { editsOfRun, timedCommandsOf } from './run-commands.js';
import type { RunData } from './run.js';

/** The first file version in which a replay of the log follows the edited lines. */
export const EDITED_REPLAY_VERSION = 8;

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

export const needsEditedReplay = (run: RunData): boolean =>
  run.origin.uneditedReplay !== true && dependsOnReplayRule(run);

/** Returns the run that a file describes. Before version 8, a replay ignores the edits without the file saying so. */
export function withExplicitReplayRule(run: RunData, fileVersion: number): RunData {
  if (fileVersion >= EDITED_REPLAY_VERSION || !dependsOnReplayRule(run)) return run;
  return { ...run, origin: { ...run.origin, uneditedReplay: true } };
}

/** The inverse of `withExplicitReplayRule`: leaves out the field that a file of this version does not have. */
export function withImplicitReplayRule(run: RunData, fileVersion: number): RunData {
  if (fileVersion >= EDITED_REPLAY_VERSION) return run;
  const { uneditedReplay: _, ...origin } = run.origin;
  return { ...run, origin };
}

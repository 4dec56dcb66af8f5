/*
 * The line `first-match` once applied only to a server that was elected again. It now applies to every election. Files
 * of versions 2 to 5 were saved with both meanings, so only a replay can tell which one a file has.
 */
import type { LineEdits } from '../../../core/edits/editable-lines.js';
import { validateEditedLine } from '../../../core/edits/validate-line.js';
import { Run, type RunData } from '../../../core/history/run.js';
import type { SavedPlaybackPosition } from '../../../core/history/saved-playback-position.js';
import { SavedRunReplayer } from '../../../core/history/saved-run-replayer.js';
import { runGeneratorToEnd } from '../../../core/util/progress-generators.js';
import { editsOfRun, mapRunEdits } from './run-commands.js';

/** Only the beginning of a very long run is compared. */
const MAX_COMPARED_EVENTS = 20_000;

/** Rewrites the line to state its earlier meaning, if only that meaning reproduces the saved numbers of events. */
export function withSettledFirstMatch(run: RunData, view: SavedPlaybackPosition): RunData {
  if (!editsOfRun(run).some(hasTwoMeanings) || playsAsSaved(run, view)) return run;
  const earlier = mapRunEdits(run, withEarlierMeaning);
  return playsAsSaved(earlier, view) ? earlier : run;
}

const hasTwoMeanings = ({ 'first-match': text = '0' }: LineEdits): boolean =>
  text !== '0' && text !== 'oldMatchIndex';

function withEarlierMeaning(edits: LineEdits): LineEdits {
  if (!hasTwoMeanings(edits)) return edits;
  const line = validateEditedLine('first-match', `(${edits['first-match']}) * ledBefore`);
  return line.ok ? { ...edits, 'first-match': line.text } : edits;
}

function playsAsSaved({ origin, branches }: RunData, view: SavedPlaybackPosition): boolean {
  const replay = new SavedRunReplayer(new Run(origin), MAX_COMPARED_EVENTS);
  try {
    runGeneratorToEnd(replay.play(branches));
    runGeneratorToEnd(replay.findViewMoment(view));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return replay.difference === null;
}

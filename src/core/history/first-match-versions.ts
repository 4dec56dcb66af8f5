/*
 * The line `first-match` once applied only to a server that was elected again. It now applies to every election. Files
 * of versions 2 to 5 were saved with both meanings, so only a replay can tell which one a file has.
 */
import type { LineEdits } from '../edits/editable-lines.js';
import { validateEditedLine } from '../edits/validate-line.js';
import { runGeneratorToEnd } from '../util/progress-generators.js';
import { editsOfRun, mapRunEdits } from './run-commands.js';
import type { SavedPlaybackPosition } from './run-validators.js';
import { Run, type RunData } from './run.js';
import { SavedRunReplayer } from './saved-run-replayer.js';

/** The first file version in which `first-match` always has today's meaning. */
const EVERY_ELECTION_VERSION = 6;

/** Reading a file blocks the page, so only the beginning of a very long run is compared. */
const MAX_COMPARED_EVENTS = 20_000;

/** True if the two meanings of `first-match` can give different runs with these edits. */
export const dependsOnFirstMatchMeaning = ({ 'first-match': text = '0' }: LineEdits): boolean =>
  text !== '0' && text !== 'oldMatchIndex';

/**
 * Returns the run that a file describes. If only the earlier meaning of `first-match` reproduces it, the line is
 * rewritten to state that meaning. The page then shows the rule that really applies, and saves it with the run.
 */
export function withExplicitFirstMatch(
  run: RunData,
  view: SavedPlaybackPosition,
  fileVersion: number,
): RunData {
  const isAmbiguous =
    fileVersion < EVERY_ELECTION_VERSION && editsOfRun(run).some(dependsOnFirstMatchMeaning);
  if (!isAmbiguous || playsAsSaved(run, view)) return run;
  const earlier = mapRunEdits(run, withEarlierMeaning);
  return playsAsSaved(earlier, view) ? earlier : run;
}

function withEarlierMeaning(edits: LineEdits): LineEdits {
  if (!dependsOnFirstMatchMeaning(edits)) return edits;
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

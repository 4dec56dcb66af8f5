/*
 * The line `first-match` once applied only to a server that was elected again. It now applies to every election. Files
 * of versions 2 to 5 were saved with both meanings, so only a replay can tell which one a file has.
 */
import type { LineEdits } from '../edits/editable-lines.js';
import { validateEditedLine } from '../edits/validate-line.js';
import { editsOfRun, mapRunEdits } from './run-commands.js';
import type { RunData } from './run.js';
import type { SavedPlaybackPosition } from './saved-playback-position.js';

/** True if the two meanings of `first-match` can give different runs with these edits. */
export const dependsOnFirstMatchMeaning = ({ 'first-match': text = '0' }: LineEdits): boolean =>
  text !== '0' && text !== 'oldMatchIndex';

/** Marks a run from an older file if it has such an edit. */
export const withAmbiguityMarked = (run: RunData, view: SavedPlaybackPosition): RunData =>
  editsOfRun(run).some(dependsOnFirstMatchMeaning) ? { ...run, ambiguousAt: view } : run;

/** Rewrites the line to state its earlier meaning. The page then shows the rule that applies, and saves it. */
export const withEarlierFirstMatch = (run: RunData): RunData =>
  mapRunEdits(run, withEarlierMeaning);

function withEarlierMeaning(edits: LineEdits): LineEdits {
  if (!dependsOnFirstMatchMeaning(edits)) return edits;
  const line = validateEditedLine('first-match', `(${edits['first-match']}) * ledBefore`);
  return line.ok ? { ...edits, 'first-match': line.text } : edits;
}

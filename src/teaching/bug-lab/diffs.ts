import { lines, type Edits, type LineName } from '../../core/edits/lines.js';
import { mistakes, type MistakeName } from '../../core/edits/bugs.js';

/** A line of pseudocode: the bug (−), the correct version (+), or a line that both share. */
export interface DiffLine {
  readonly sign: '-' | '+' | ' ';
  readonly depth: number;
  readonly text: string;
}

/** Edited lines beside the correct ones. */
export function diffOf(edits: Edits): readonly DiffLine[] {
  return Object.entries(edits).flatMap(([name, text]): readonly DiffLine[] => [
    { sign: ' ', depth: 0, text: lines[name as LineName].label },
    { sign: '-', depth: 1, text },
    { sign: '+', depth: 1, text: lines[name as LineName].text },
  ]);
}

export const diffs = Object.fromEntries(
  Object.entries(mistakes).map(([name, edits]) => [name, diffOf(edits)]),
) as Readonly<Record<MistakeName, readonly DiffLine[]>>;

/** The missing line in nodes that keep everything in memory. */
export const memoryOnlyDiff: readonly DiffLine[] = [
  { sign: ' ', depth: 1, text: 'votedFor ← candidateId' },
  { sign: '+', depth: 1, text: 'save(currentTerm, votedFor, log)' },
  { sign: ' ', depth: 1, text: 'return (currentTerm, true)' },
];

import {
  EDITABLE_LINES,
  type LineEdits,
  type EditableLineName,
} from '../../core/edits/editable-lines.js';
import { BUG_EDITS, type BugName } from '../../core/edits/bugs.js';

/** A line of pseudocode: the bug (−), the correct version (+), or a line that both share. */
export interface BugDiffLine {
  readonly sign: '-' | '+' | ' ';
  readonly depth: number;
  readonly text: string;
}

/** Builds a diff of each edited line against its correct version. */
export function diffAgainstCorrectLines(edits: LineEdits): readonly BugDiffLine[] {
  return Object.entries(edits).flatMap(([name, text]): readonly BugDiffLine[] => [
    { sign: ' ', depth: 0, text: EDITABLE_LINES[name as EditableLineName].label },
    { sign: '-', depth: 1, text },
    { sign: '+', depth: 1, text: EDITABLE_LINES[name as EditableLineName].text },
  ]);
}

export const BUG_DIFFS = Object.fromEntries(
  Object.entries(BUG_EDITS).map(([name, edits]) => [name, diffAgainstCorrectLines(edits)]),
) as Readonly<Record<BugName, readonly BugDiffLine[]>>;

/** The missing line in nodes that keep everything in memory. */
export const MEMORY_ONLY_DIFF: readonly BugDiffLine[] = [
  { sign: ' ', depth: 1, text: 'votedFor ← candidateId' },
  { sign: '+', depth: 1, text: 'save(currentTerm, votedFor, log)' },
  { sign: ' ', depth: 1, text: 'return (currentTerm, true)' },
];

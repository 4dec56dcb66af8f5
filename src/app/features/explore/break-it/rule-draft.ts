import { deepEqual } from 'fast-equals';
import { BUG_EDITS, type BugName } from '../../../../core/edits/bugs.js';
import {
  EDITABLE_LINES,
  type EditableLineName,
  type LineEdits,
} from '../../../../core/edits/editable-lines.js';
import { validateEditedLine } from '../../../../core/edits/validate-line.js';
import { activeBugsAt } from '../../../../core/history/corrected-rerun.js';
import type { Moment } from '../../../../core/history/moment.js';

/** The text of the rule fields that the user has changed, as typed. It is not part of the run. */
export type RuleDraft = LineEdits;

/** Returns the editor's initial draft: the run's edited lines, or else the edits of its active bug. */
export function ruleDraftOf(moment: Moment): RuleDraft {
  const [active] = activeBugsAt(moment);
  const { edits } = moment.world;
  return active === undefined || Object.keys(edits).length > 0 ? edits : BUG_EDITS[active.mistake];
}

/** The lines that differ from Raft, in their canonical form and order; null if one of them has an error. */
export function lineEditsOfDraft(draft: RuleDraft): LineEdits | null {
  const edits: Partial<Record<EditableLineName, string>> = {};
  for (const name of Object.keys(draft).toSorted() as EditableLineName[]) {
    const line = validateEditedLine(name, draft[name] ?? '');
    if (!line.ok) return null;
    if (line.text !== EDITABLE_LINES[name].text) edits[name] = line.text;
  }
  return edits;
}

/** The known bug that consists of exactly these edits, or null. */
export function findKnownBug(edits: LineEdits): BugName | null {
  const lineCount = Object.keys(edits).length;
  const isSame = (bug: LineEdits) =>
    Object.keys(bug).length === lineCount &&
    Object.keys(bug).every((name) => name in edits) &&
    deepEqual(lineEditsOfDraft(bug), edits);
  return (Object.keys(BUG_EDITS) as BugName[]).find((bug) => isSame(BUG_EDITS[bug])) ?? null;
}

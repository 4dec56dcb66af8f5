import {
  EDITABLE_LINES,
  type EditableLineName,
  type LineEdits,
} from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { ModelCheckQuery } from './model-check-query.js';

/** An edited line that has no effect, because the cluster has none of the capabilities in `anyOf`. */
interface IdleEdit {
  readonly line: EditableLineName;
  readonly anyOf: readonly CapabilityName[];
}

export interface IdleEditNote extends IdleEdit {
  /** The line's pseudocode. */
  readonly label: string;
  readonly offIn: 'search' | 'run';
}

/** The lines of capabilities that every cluster evaluates. */
const ALWAYS_USED: readonly EditableLineName[] = [
  'late-rejection',
  'pre-vote-answer',
  'considers-vote',
];

/** The lines for hints, which an edited `tells-length` uses without fast log repair. */
const HINT_LINES: readonly EditableLineName[] = ['too-short', 'after-hint'];

/** The lines that take effect with any one of several capabilities. */
const SHARED_LINES: Partial<Record<EditableLineName, readonly CapabilityName[]>> = {
  'hears-leader': ['check-quorum', 'pre-vote'],
  'leader-contact': ['check-quorum', 'read-index'],
  'outsider-counts': ['joint-consensus', 'single-server', 'learners'],
  'change-open': ['single-server', 'joint-consensus', 'learners'],
};

/** Lists the edited lines that cannot change a run of a cluster with these capabilities. */
export function findIdleEdits(
  edits: LineEdits,
  enabled: readonly CapabilityName[],
): readonly IdleEdit[] {
  const isOff = (name: CapabilityName): boolean => !enabled.includes(name);
  return (Object.keys(edits) as EditableLineName[]).flatMap((line) => {
    if (ALWAYS_USED.includes(line)) return [];
    if (HINT_LINES.includes(line) && 'tells-length' in edits) return [];
    const anyOf = SHARED_LINES[line] ?? EDITABLE_LINES[line].needs.filter(isOff).slice(0, 1);
    return anyOf.length > 0 && anyOf.every(isOff) ? [{ line, anyOf }] : [];
  });
}

/** Lists the edited lines whose capability is switched off in a search, and then those for which only the user's run lacks it. */
export function listIdleEditNotes(
  { edits, capabilities }: ModelCheckQuery,
  capabilitiesOfRun: readonly CapabilityName[] = capabilities,
): readonly IdleEditNote[] {
  const untested = findIdleEdits(edits, capabilities);
  const onlyInRun = findIdleEdits(edits, capabilitiesOfRun).filter(({ line }) =>
    untested.every((other) => other.line !== line),
  );
  return [...untested, ...onlyInRun].map(({ line, anyOf }, i) => ({
    line,
    anyOf,
    label: EDITABLE_LINES[line].label,
    offIn: i < untested.length ? 'search' : 'run',
  }));
}

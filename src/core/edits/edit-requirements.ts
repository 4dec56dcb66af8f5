/* What a run with edited lines needs: a file version and capabilities. */
import { areCapabilitiesCompatible, type CapabilityName } from '../raft/capabilities.js';
import {
  EDITABLE_LINES,
  lineVariablesOf,
  type EditableLineName,
  type LineEdits,
} from './editable-lines.js';
import { usesVariable } from './uses-variable.js';

/** Returns the first file version that has all the variables of these edits, or 0 if they use none. */
export function fileVersionOfVariables(edits: LineEdits): number {
  const used = (Object.entries(edits) as [EditableLineName, string][]).flatMap(([line, text]) =>
    lineVariablesOf(line).filter(({ name }) => usesVariable(text, name)),
  );
  return Math.max(0, ...used.map(({ since }) => since));
}

/**
 * Returns the capabilities that the edited lines need. If two are incompatible, only the first is kept. If a line works
 * with either of two capabilities, the enabled capability is preferred.
 */
export function capabilitiesNeededByEdits(
  edits: LineEdits,
  enabled: readonly CapabilityName[] = [],
): readonly CapabilityName[] {
  const names = [
    ...new Set(
      Object.keys(edits).flatMap((name) => {
        const { needs, alsoUsedBy } = EDITABLE_LINES[name as EditableLineName];
        return alsoUsedBy !== undefined && enabled.includes(alsoUsedBy) ? [alsoUsedBy] : needs;
      }),
    ),
  ];
  return names.filter((name, i) =>
    names.slice(0, i).every((other) => areCapabilitiesCompatible([name, other])),
  );
}

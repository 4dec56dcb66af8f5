import { areCapabilitiesCompatible, type CapabilityName } from '../raft/capabilities.js';
import { EDITABLE_LINES, type EditableLineName, type LineEdits } from './editable-lines.js';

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

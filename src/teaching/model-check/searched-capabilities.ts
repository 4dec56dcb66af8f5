import { BUG_EDITS, type BugName } from '../../core/edits/bugs.js';
import { capabilitiesNeededByEdits } from '../../core/edits/edit-requirements.js';
import type { LineEdits } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import { mergeCompatibleCapabilities } from '../bug-lab/add-required-capabilities.js';
import { BUG_REPROS } from '../bug-lab/repros.js';

/**
 * Returns the capabilities with which edits are searched: those of the edited lines, the `enabled` ones, and those with
 * which a known bug in the same lines does its harm. For example, a leader's last contact also decides about its lease.
 */
export function capabilitiesToSearch(
  edits: LineEdits,
  enabled: readonly CapabilityName[] = [],
): readonly CapabilityName[] {
  const ofKnownBugs = (Object.keys(BUG_EDITS) as BugName[])
    .filter((bug) => Object.keys(BUG_EDITS[bug]).every((line) => line in edits))
    .flatMap((bug) => BUG_REPROS[bug].capabilities ?? []);
  return ofKnownBugs.reduce(
    (chosen, name) => mergeCompatibleCapabilities(chosen, [name]),
    mergeCompatibleCapabilities(capabilitiesNeededByEdits(edits, enabled), enabled),
  );
}

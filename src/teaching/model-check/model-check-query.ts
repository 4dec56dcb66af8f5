import type { LineEdits } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';

export interface ModelCheckQuery {
  readonly edits: LineEdits;
  readonly capabilities: readonly CapabilityName[];
  /** Sizes of the clusters. The first is the one that coverage and performance refer to. */
  readonly nodes: readonly number[];
}

import type { NodeId } from '../raft/node.js';
import type { CommandWorldChanges, WorldDraft } from './world-draft.js';
import type { CommandRefusalReason } from './facts.js';

/** Reports why a command cannot be carried out, and changes nothing. */
export function refuseCommand(
  draft: WorldDraft,
  reason: CommandRefusalReason,
  node: NodeId | null = null,
): CommandWorldChanges {
  draft.emit({ kind: 'command-refused', reason, node });
  return {};
}

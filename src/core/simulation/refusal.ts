import type { NodeId } from '../raft/node.js';
import type { Changes, Draft } from './world-draft.js';
import type { Refusal } from './facts.js';

/** Reports why a command cannot be carried out, and changes nothing. */
export function refuse(draft: Draft, reason: Refusal, node: NodeId | null = null): Changes {
  draft.tell({ kind: 'command-refused', reason, node });
  return {};
}

import type { EditableLineName } from '../../core/edits/editable-lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { ModelMessage } from './model-state.js';

/** Kinds of messages that can cause a violation only if they arrive late or twice. */
type MessageKind = 'vote' | 'entries' | 'success' | 'acknowledgement' | 'timeout-now' | 'snapshot';

/**
 * Maps each editable line to the kind of message worth delaying when that line is edited. Unlisted lines need no
 * delays.
 */
const MESSAGE_KIND_BY_LINE: Readonly<Partial<Record<EditableLineName, MessageKind>>> = {
  'vote-reply': 'vote',
  'count-vote': 'vote',
  'log-matches': 'entries',
  checked: 'entries',
  conflict: 'entries',
  'delete-to': 'entries',
  append: 'entries',
  'follower-commit': 'entries',
  'append-reply': 'acknowledgement',
  'match-index': 'success',
  success: 'success',
  'pre-vote-answer': 'vote',
  'leader-contact': 'success',
  'confirms-read': 'success',
};

const MESSAGE_KIND_BY_CAPABILITY: Readonly<Partial<Record<CapabilityName, MessageKind>>> = {
  transfer: 'timeout-now',
  snapshots: 'snapshot',
};

const isOfKind: { readonly [K in MessageKind]: (message: ModelMessage) => boolean } = {
  vote: ({ reply }) => reply !== null && 'voteGranted' in reply && reply.voteGranted,
  entries: ({ request, reply }) => reply === null && request.path === '/append_entries',
  success: ({ reply }) => reply !== null && 'success' in reply && reply.success,
  acknowledgement: ({ reply }) => reply !== null && 'success' in reply && reply.matchIndex > 0,
  'timeout-now': ({ request, reply }) => reply === null && request.path === '/timeout_now',
  snapshot: ({ request, reply }) => reply === null && request.path === '/install_snapshot',
};

/** Selects the messages that a search may delay. */
export type DelayFilter = (message: ModelMessage) => boolean;

/**
 * Returns a filter for the messages worth delaying. Returns null if faults within a move cannot matter: there are no
 * capabilities, and no edited line handles messages.
 */
export function createDelayFilter(
  edited: readonly EditableLineName[],
  capabilities: readonly CapabilityName[],
): DelayFilter | null {
  const capabilityKinds = capabilities.flatMap((name) => MESSAGE_KIND_BY_CAPABILITY[name] ?? []);
  const kinds = new Set([
    ...edited.flatMap((name) => MESSAGE_KIND_BY_LINE[name] ?? []),
    ...capabilityKinds,
  ]);
  return kinds.size + capabilities.length === 0
    ? null
    : (message) => [...kinds].some((kind) => isOfKind[kind](message));
}

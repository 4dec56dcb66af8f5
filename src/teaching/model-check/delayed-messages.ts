import type { LineName } from '../../core/edits/lines.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { Mail } from './state.js';

/** Kinds of messages that can cause a violation only if they arrive late or twice. */
type Kind = 'vote' | 'entries' | 'success' | 'acknowledgement' | 'timeout-now' | 'snapshot';

/** The messages that each line decides about. For other lines, delays make no difference worth searching for. */
const judged: Readonly<Partial<Record<LineName, Kind>>> = {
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

const added: Readonly<Partial<Record<CapabilityName, Kind>>> = {
  transfer: 'timeout-now',
  snapshots: 'snapshot',
};

const isOf: { readonly [K in Kind]: (mail: Mail) => boolean } = {
  vote: ({ reply }) => reply !== null && 'voteGranted' in reply && reply.voteGranted,
  entries: ({ request, reply }) => reply === null && request.path === '/append_entries',
  success: ({ reply }) => reply !== null && 'success' in reply && reply.success,
  acknowledgement: ({ reply }) => reply !== null && 'success' in reply && reply.matchIndex > 0,
  'timeout-now': ({ request, reply }) => reply === null && request.path === '/timeout_now',
  snapshot: ({ request, reply }) => reply === null && request.path === '/install_snapshot',
};

/** Selects the messages that a search may delay. */
export type CanBeLate = (mail: Mail) => boolean;

/**
 * Null if there are no capabilities and no edited line decides about messages: faults within a move then make no
 * difference.
 */
export function lateMessagesFor(
  edited: readonly LineName[],
  capabilities: readonly CapabilityName[],
): CanBeLate | null {
  const beyond = capabilities.flatMap((name) => added[name] ?? []);
  const kinds = new Set([...edited.flatMap((name) => judged[name] ?? []), ...beyond]);
  return kinds.size + capabilities.length === 0
    ? null
    : (mail) => [...kinds].some((kind) => isOf[kind](mail));
}

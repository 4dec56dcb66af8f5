import type { LiveNodeInfo } from '../../../external/live/parse-node-responses.js';
import type { NodeId } from '../../../core/raft/node.js';
import { SETTING_LIMITS } from '../../../core/simulation/settings.js';
import { addressSpaceOf } from './local-network-permission.js';

/** The reason why the page could not attach to real nodes, as data for any language. */
export type AttachProblem =
  | { readonly kind: 'no-address' }
  | { readonly kind: 'bad-address'; readonly text: string }
  | { readonly kind: 'too-many'; readonly most: number }
  | { readonly kind: 'nobody-answers' }
  /** The browser does not allow the page to reach the nodes. */
  | { readonly kind: 'not-allowed' }
  /** No reply to a page that was opened from disk, which has no origin for `--cors`. */
  | { readonly kind: 'opened-as-file' }
  /** No reply over http to an https page. Safari blocks such calls, even to this computer (WebKit bug 171934). */
  | { readonly kind: 'mixed-content' }
  | { readonly kind: 'no-node'; readonly address: string }
  | {
      readonly kind: 'same-node';
      readonly id: string;
      readonly addresses: readonly [string, string];
    }
  | { readonly kind: 'stranger'; readonly address: string };

/** A real node and its address. */
export interface LiveNode {
  readonly id: NodeId;
  readonly origin: string;
  /** The node's reply to `GET /state`; null until it has replied. */
  readonly info: LiveNodeInfo | null;
}

/** The origins of nodes, such as `http://127.0.0.1:7001`. */
export type ParsedAddresses = { readonly origins: readonly string[] } | AttachProblem;

/** Reads the addresses after `#attach=`, or typed by the user, with commas or spaces between them. */
export function parseNodeAddresses(text: string): ParsedAddresses {
  const parts = text.split(/[\s,]+/).filter((part) => part !== '');
  const origins = new Set<string>();
  for (const part of parts) {
    const origin = parseOrigin(part);
    if (origin === null) return { kind: 'bad-address', text: part.slice(0, 60) };
    origins.add(origin);
  }
  const most = SETTING_LIMITS.nodes[1];
  if (origins.size === 0) return { kind: 'no-address' };
  if (origins.size > most) return { kind: 'too-many', most };
  return { origins: [...origins] };
}

/** True if any address is outside this computer. Connecting there would reveal the visitor to someone else. */
export function hasRemoteAddress(text: string): boolean {
  const addresses = parseNodeAddresses(text);
  return (
    'origins' in addresses &&
    !addresses.origins.every((origin) => addressSpaceOf(origin) === 'loopback')
  );
}

/**
 * Accepts `127.0.0.1:7001` as well as `http://127.0.0.1:7001/`. Anything with a path, or without a port, is not an
 * address.
 */
function parseOrigin(text: string): string | null {
  const address = /^https?:\/\//.test(text) ? text : `http://${text}`;
  if (address !== text && !/:\d+$/.test(text)) return null;
  try {
    const { href, origin } = new URL(address);
    return href === `${origin}/` ? origin : null;
  } catch {
    return null;
  }
}

/**
 * The result of asking an address for its state. It is null if there was no reply, and undefined if the address is not
 * a node.
 */
type NodeInfoReply = LiveNodeInfo | null | undefined;

/**
 * Lists a cluster's nodes: the nodes that replied, and the peers named in their replies. Returns a problem if the
 * replies do not describe one cluster.
 */
export function resolveClusterNodes(
  origins: readonly string[],
  replies: readonly NodeInfoReply[],
): { readonly nodes: readonly LiveNode[]; readonly first: LiveNodeInfo } | AttachProblem {
  const nonNodeIndex = replies.indexOf(undefined);
  if (nonNodeIndex !== -1) return { kind: 'no-node', address: origins[nonNodeIndex] ?? '' };
  const first = replies.find((reply) => reply != null);
  if (first === undefined) return { kind: 'nobody-answers' };
  const nodes = new Map<string, LiveNode>();
  for (const reply of replies) {
    for (const [id, origin] of Object.entries(reply?.peers ?? {})) {
      nodes.set(id, { id, origin, info: null });
    }
  }
  // If the members can change, accept a node that the other nodes do not list. It may be waiting to join, or may have
  // been removed.
  const hasDynamicMembers = replies.every(
    (reply) => reply == null || reply.configuration !== undefined,
  );
  const originById = new Map<string, string>();
  for (const [i, reply] of replies.entries()) {
    const origin = origins[i] ?? '';
    if (reply == null) continue;
    const { id } = reply;
    const other = originById.get(id);
    if (other !== undefined) return { kind: 'same-node', id, addresses: [other, origin] };
    if (!hasDynamicMembers && !knowsNode(first, id)) return { kind: 'stranger', address: origin };
    originById.set(id, origin);
    nodes.set(id, { id, origin, info: reply });
  }
  const most = SETTING_LIMITS.nodes[1];
  if (nodes.size > most) return { kind: 'too-many', most };
  const knownOrigins = new Set([...nodes.values()].map(({ origin }) => origin));
  const unknown = origins.find((origin) => !knownOrigins.has(origin));
  if (!hasDynamicMembers && unknown !== undefined) return { kind: 'stranger', address: unknown };
  const sorted = [...nodes.values()].toSorted((a, b) =>
    a.id.localeCompare(b.id, 'en', { numeric: true }),
  );
  return { nodes: sorted, first };
}

function knowsNode({ id, peers }: LiveNodeInfo, other: string): boolean {
  return id === other || Object.hasOwn(peers, other);
}

/** Two nodes with different capabilities; null if all that have replied agree. */
export function findCapabilityMismatch(
  nodes: readonly LiveNode[],
): readonly [NodeId, NodeId] | null {
  const [first, ...rest] = nodes.flatMap(({ id, info }) =>
    info === null ? [] : [{ id, list: info.capabilities?.join() ?? '' }],
  );
  const other = rest.find(({ list }) => list !== first?.list);
  return first === undefined || other === undefined ? null : [first.id, other.id];
}

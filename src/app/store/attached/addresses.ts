import type { Introduction } from '../../../external/live/parse-events.js';
import type { NodeId } from '../../../core/raft/node.js';
import { limits } from '../../../core/simulation/settings.js';
import { spaceOf } from './permission.js';

/** The reason why the page could not attach to real nodes, as data for any language. */
export type AttachProblem =
  | { readonly kind: 'no-address' }
  | { readonly kind: 'bad-address'; readonly text: string }
  | { readonly kind: 'too-many'; readonly most: number }
  | { readonly kind: 'nobody-answers' }
  /** The browser does not allow the page to reach them. */
  | { readonly kind: 'not-allowed' }
  | { readonly kind: 'no-node'; readonly address: string }
  | {
      readonly kind: 'same-node';
      readonly id: string;
      readonly addresses: readonly [string, string];
    }
  | { readonly kind: 'stranger'; readonly address: string };

/** A real node and its address. */
export interface RealNode {
  readonly id: NodeId;
  readonly origin: string;
  /** The node's reply to `GET /state`; null until it has replied. */
  readonly met: Introduction | null;
}

/** The origins of nodes, such as `http://127.0.0.1:7001`. */
export type Addresses = { readonly origins: readonly string[] } | AttachProblem;

/** Reads the addresses after `#attach=`, or typed by the user, with commas or spaces between them. */
export function readAddresses(text: string): Addresses {
  const parts = text.split(/[\s,]+/).filter((part) => part !== '');
  const origins = new Set<string>();
  for (const part of parts) {
    const origin = originOf(part);
    if (origin === null) return { kind: 'bad-address', text: part.slice(0, 60) };
    origins.add(origin);
  }
  const most = limits.nodes[1];
  if (origins.size === 0) return { kind: 'no-address' };
  if (origins.size > most) return { kind: 'too-many', most };
  return { origins: [...origins] };
}

/** True if any address is outside this computer. Connecting there would reveal the visitor to someone else. */
export function leadsAway(text: string): boolean {
  const addresses = readAddresses(text);
  return (
    'origins' in addresses && !addresses.origins.every((origin) => spaceOf(origin) === 'loopback')
  );
}

/**
 * Accepts `127.0.0.1:7001` as well as `http://127.0.0.1:7001/`. Anything with a path, or without a port, is not an
 * address.
 */
function originOf(text: string): string | null {
  const address = /^https?:\/\//.test(text) ? text : `http://${text}`;
  if (address !== text && !/:\d+$/.test(text)) return null;
  if (!URL.canParse(address)) return null;
  const { href, origin } = new URL(address);
  return href === `${origin}/` ? origin : null;
}

/** Null if the address did not reply, undefined if it is not a node. */
type Answer = Introduction | null | undefined;

/** The nodes of a cluster by name: those that replied, and the others that they know. */
export function nodesAt(
  origins: readonly string[],
  answers: readonly Answer[],
): { readonly nodes: readonly RealNode[]; readonly first: Introduction } | AttachProblem {
  const strange = answers.indexOf(undefined);
  if (strange !== -1) return { kind: 'no-node', address: origins[strange] ?? '' };
  const first = answers.find((answer) => answer != null);
  if (first === undefined) return { kind: 'nobody-answers' };
  const nodes = new Map<string, RealNode>();
  for (const answer of answers) {
    for (const [id, origin] of Object.entries(answer?.peers ?? {})) {
      nodes.set(id, { id, origin, met: null });
    }
  }
  // With membership changes, the other nodes may not list this one yet, or not anymore.
  const isOpen = answers.every((answer) => answer == null || answer.configuration !== undefined);
  const met = new Map<string, string>();
  for (const [i, answer] of answers.entries()) {
    const origin = origins[i] ?? '';
    if (answer == null) continue;
    const { id } = answer;
    const other = met.get(id);
    if (other !== undefined) return { kind: 'same-node', id, addresses: [other, origin] };
    if (!isOpen && !knows(first, id)) return { kind: 'stranger', address: origin };
    met.set(id, origin);
    nodes.set(id, { id, origin, met: answer });
  }
  const most = limits.nodes[1];
  if (nodes.size > most) return { kind: 'too-many', most };
  const known = new Set([...nodes.values()].map(({ origin }) => origin));
  const unknown = origins.find((origin) => !known.has(origin));
  if (!isOpen && unknown !== undefined) return { kind: 'stranger', address: unknown };
  const sorted = [...nodes.values()].toSorted((a, b) =>
    a.id.localeCompare(b.id, 'en', { numeric: true }),
  );
  return { nodes: sorted, first };
}

function knows({ id, peers }: Introduction, other: string): boolean {
  return id === other || Object.hasOwn(peers, other);
}

/** Two nodes with different capabilities; null if all that have replied agree. */
export function mixedAmong(nodes: readonly RealNode[]): readonly [NodeId, NodeId] | null {
  const [first, ...rest] = nodes.flatMap(({ id, met }) =>
    met === null ? [] : [{ id, list: met.capabilities?.join() ?? '' }],
  );
  const other = rest.find(({ list }) => list !== first?.list);
  return first === undefined || other === undefined ? null : [first.id, other.id];
}

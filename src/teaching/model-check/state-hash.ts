import { hasFixedMembers, roleOf, type RaftNode } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { hasLeaderStickiness, STICKY_TIMEOUT_MS } from './model-cluster.js';
import type { ModelState } from './model-state.js';

/**
 * Hashes a state, ignoring node names so that symmetric states are searched once. With 53 bits, collisions are
 * negligible.
 */
export function hashModelState(state: ModelState): number {
  const nodes = state.servers.map(({ node }) => node);
  const hasCapabilities = state.cluster.world.capabilities.length > 0;
  const localKeys = nodes.map((node) => nodeStateKey(node));
  const order = nodes
    .map((_, i) => i)
    .sort((a, b) => compareKeys(localKeys[a] ?? '', localKeys[b] ?? ''));
  const ranks = new Map(order.map((at, rankOf) => [(nodes[at] as RaftNode).id, rankOf]));
  const rankOf = (id: string | null) => (id === null ? '-' : String(ranks.get(id)));
  let text = '';
  for (const at of order) {
    const node = nodes[at] as RaftNode;
    text += `${localKeys[at]}|${rankOf(node.votedFor)}${rankOf(node.leaderId)}`;
    if (node.candidacy !== null) text += node.candidacy.granted.map(rankOf).sort().join('');
    const { leadership } = node;
    if (leadership !== null) {
      for (const other of order) {
        const { id } = nodes[other] as RaftNode;
        text += `${leadership.nextIndex[id] ?? ''},${leadership.matchIndex[id] ?? ''};`;
      }
    }
    if (hasCapabilities) text += capabilityKeyOf(state, state.servers[at] as RaftServer, rankOf);
    const { rememberedMatch } = node;
    if (rememberedMatch !== null) {
      for (const other of order) text += `r${rememberedMatch[(nodes[other] as RaftNode).id] ?? ''}`;
    }
  }
  const { leaders, committed, clients } = state.safety;
  const last = leaders.last();
  if (last !== undefined) text += `L${last.term}${rankOf(last.node)}`;
  text += `C${committed.length},${clients.newest.index}`;
  const { late } = state;
  if (late !== null) {
    text += `${late.request.path}${rankOf(nodes[late.from]?.id ?? null)}${rankOf(nodes[late.to]?.id ?? null)}`;
    text += `${JSON.stringify(late.reply)}${late.request.body.term}`;
    if ('entries' in late.request.body)
      text += `${late.request.body.prevLogIndex},${late.request.body.entries.length},${late.request.body.leaderCommit}`;
    if ('data' in late.request.body) text += `,${late.request.body.lastIncludedIndex}`;
    if (hasCapabilities) text += ageOf(state, late.sentAt);
  }
  return hash(text);
}

const compareKeys = (a: string, b: string) => Number(a > b) - Number(a < b);

/** A node's term, role, commitIndex and log. */
export function nodeStateKey(node: RaftNode): string {
  let text = `${node.currentTerm}${roleOf(node)[0]}${node.commitIndex}`;
  for (const { term, command, configuration } of node.log) {
    text += `.${term}${configuration === undefined ? command.slice(-1) : command}`;
  }
  // Include the node's ID if members can change, because configurations refer to IDs and nodes are then not
  // interchangeable.
  return hasFixedMembers(node) ? text : node.id + text;
}

/** The number of election timeouts since a time. It only matters with leader stickiness. */
const ageOf = ({ cluster, now }: ModelState, time: number | null) =>
  time === null || !hasLeaderStickiness(cluster.rules)
    ? ''
    : String(Math.floor((now - time) / STICKY_TIMEOUT_MS));

/** The state that capabilities add to a server. */
function capabilityKeyOf(
  state: ModelState,
  { node, machine, sessions }: RaftServer,
  rankOf: (id: string | null) => string,
): string {
  const { log, leaderHeardAt, candidacy, leadership } = node;
  const beyond = leadership?.beyond;
  return JSON.stringify([
    machine,
    sessions,
    log.snapshot,
    candidacy?.term,
    ageOf(state, leaderHeardAt) === '0',
    beyond && [
      Object.entries(beyond.heardAt)
        .map(([id, at]) => rankOf(id) + ageOf(state, at))
        .toSorted(),
      rankOf(beyond.transfer?.to ?? null),
      beyond.transfer?.isTold,
      beyond.hasYielded,
      beyond.reads.map(({ readIndex }) => readIndex),
      beyond.catchUp?.members,
    ],
  ]);
}

/** Mixes two 32-bit hashes (FNV-1a, with two primes) into a safe integer. */
function hash(text: string): number {
  let a = 0x811c9dc5;
  let b = 0x9e3779b9;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    a = Math.imul(a ^ code, 0x01000193);
    b = Math.imul(b ^ code, 0x85ebca6b);
    b ^= b >>> 15;
  }
  return (a >>> 0) * 2 ** 21 + ((b >>> 0) & 0x1fffff);
}

import {
  configurationOf,
  createEmptyNode,
  hasFixedMembers,
  type NodeId,
} from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { termOrNullAt } from '../log-lookup.js';
import type { PeerKnowledge } from './knowledge-from-messages.js';
import { createNodeKnowledgeCache, type NodeKnowledge } from './node-knowledge.js';
import type { RunSource } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import { EMPTY_STATE_MACHINE_STATE } from '../../../core/server/state-machine-state.js';

/** A node's knowledge, and a world that shows only that. */
export interface NodePerspective {
  readonly knowledge: NodeKnowledge;
  readonly world: World;
}

/** Another node's membership in the viewing node's configuration; null if the members are fixed. */
export function membershipInPerspective(
  { world, knowledge }: NodePerspective,
  id: NodeId,
): 'voter' | 'old' | 'new' | 'learner' | 'none' | null {
  const viewer = findServer(world, knowledge.node)?.node;
  if (viewer === undefined || hasFixedMembers(viewer)) return null;
  const { voters, learners } = configurationOf(viewer);
  const [isOld = false, isNew = isOld] = voters.map((set) => set.includes(id));
  if (isOld !== isNew) return isOld ? 'old' : 'new';
  if (isOld) return 'voter';
  return learners.includes(id) ? 'learner' : 'none';
}

/** Returns the last index up to which a peer's known log equals the viewing node's present log, or 0. */
export function lastSharedIndex(
  { world, knowledge }: NodePerspective,
  { log }: PeerKnowledge,
): number {
  const own = findServer(world, knowledge.node)?.node.log;
  if (own === undefined) return 0;
  const first = Math.max(own.start, log.start);
  for (let index = Math.min(own.length, log.length); index >= first; index--) {
    if (termOrNullAt(own, index) === termOrNullAt(log, index)) return index;
  }
  return 0;
}

export type NodePerspectiveGetter = (
  run: RunSource,
  branch: number,
  node: NodeId,
  moment: Moment,
) => NodePerspective;

/** Caches the last view, because several panels need the same moment. */
export function createNodePerspectiveCache(): NodePerspectiveGetter {
  const getKnowledge = createNodeKnowledgeCache();
  let last: {
    readonly moment: Moment;
    readonly node: NodeId;
    readonly view: NodePerspective;
  } | null = null;
  return (run, branch, node, moment) => {
    if (last?.moment === moment && last.node === node) return last.view;
    const knowledge = getKnowledge(run, branch, node, moment);
    last = {
      moment,
      node,
      view: { knowledge, world: worldFromKnowledge(moment.world, knowledge) },
    };
    return last.view;
  };
}

/**
 * A world with only what a node knows: itself, the last messages of the others, and its own requests. It contains no
 * cut links, and no timers except its own.
 */
function worldFromKnowledge(world: World, { node, others }: NodeKnowledge): World {
  return {
    ...world,
    servers: world.servers.map((server) => {
      const peer = others.find(({ id }) => id === server.id);
      return peer === undefined ? server : serverFromKnowledge(server, peer);
    }),
    exchanges: world.exchanges.filter(({ from, phase }) => from === node && phase === 'request'),
    cuts: [],
  };
}

/**
 * Builds a server from what is known about a peer. It is unreachable if it was never heard from or its role is unknown.
 */
function serverFromKnowledge(
  { id, node: { peers, firstConfiguration } }: RaftServer,
  peer: PeerKnowledge,
): RaftServer {
  const { heard, role, term, votedFor, log, commitIndex } = peer;
  const timer = { deadline: Infinity, duration: 0 };
  return {
    id,
    status: heard === null || role === null ? 'unreachable' : 'up',
    node: {
      ...createEmptyNode(id, peers, firstConfiguration),
      currentTerm: term ?? 0,
      votedFor,
      log,
      commitIndex: commitIndex ?? 0,
      candidacy:
        role === 'candidate'
          ? { term: term ?? 0, granted: [], refused: [], retryTimer: timer }
          : null,
      leadership:
        role === 'leader'
          ? { nextIndex: {}, matchIndex: {}, sent: {}, heartbeatTimer: timer, beyond: null }
          : null,
    },
    ...EMPTY_STATE_MACHINE_STATE,
    waiting: [],
    panic: null,
  };
}

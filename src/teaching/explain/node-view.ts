import { configurationOf, emptyNode, hasFixedMembers, type NodeId } from '../../core/raft/node.js';
import type { Server } from '../../core/server/server.js';
import { serverOf, type World } from '../../core/simulation/world.js';
import type { Known } from './knowledge-from-messages.js';
import { rememberedKnowledge, type Knowledge } from './knowledge.js';
import type { Chronicle } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';

/** A node's knowledge, and a world that shows only that. */
export interface Sight {
  readonly knowledge: Knowledge;
  readonly world: World;
}

/** Another node's membership in the viewing node's configuration; null if the members are fixed. */
export function placeOf(
  { world, knowledge }: Sight,
  id: NodeId,
): 'voter' | 'old' | 'new' | 'learner' | 'none' | null {
  const viewer = serverOf(world, knowledge.node)?.node;
  if (viewer === undefined || hasFixedMembers(viewer)) return null;
  const { voters, learners } = configurationOf(viewer);
  const [isOld = false, isNew = isOld] = voters.map((set) => set.includes(id));
  if (isOld !== isNew) return isOld ? 'old' : 'new';
  if (isOld) return 'voter';
  return learners.includes(id) ? 'learner' : 'none';
}

export type See = (run: Chronicle, branch: number, node: NodeId, moment: Moment) => Sight;

/** Caches the last view, because several panels need the same moment. */
export function rememberedSight(): See {
  const knowledgeOf = rememberedKnowledge();
  let last: { readonly moment: Moment; readonly node: NodeId; readonly sight: Sight } | null = null;
  return (run, branch, node, moment) => {
    if (last?.moment === moment && last.node === node) return last.sight;
    const knowledge = knowledgeOf(run, branch, node, moment);
    last = { moment, node, sight: { knowledge, world: worldAsKnown(moment.world, knowledge) } };
    return last.sight;
  };
}

/**
 * A world with only what a node knows: itself, the last messages of the others, and its own requests. It contains no
 * cut links, and no timers except its own.
 */
function worldAsKnown(world: World, { node, others }: Knowledge): World {
  return {
    ...world,
    servers: world.servers.map((server) => {
      const known = others.find(({ id }) => id === server.id);
      return known === undefined ? server : asKnown(server, known);
    }),
    exchanges: world.exchanges.filter(({ from, phase }) => from === node && phase === 'request'),
    cuts: [],
  };
}

/** A node without messages so far, or without a known role, counts as unreachable. */
function asKnown({ id, node: { peers, firstConfiguration } }: Server, known: Known): Server {
  const { heard, role, term, votedFor, log, commitIndex } = known;
  const timer = { deadline: Infinity, duration: 0 };
  return {
    id,
    status: heard === null || role === null ? 'unreachable' : 'up',
    node: {
      ...emptyNode(id, peers, firstConfiguration),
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
    machine: {},
    sessions: {},
    waiting: [],
    panic: null,
  };
}

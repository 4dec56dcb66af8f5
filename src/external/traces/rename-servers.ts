import type { LogIndexByNode, NodeId } from '../../core/raft/node.js';
import type { TraceRpcRequest, TraceStep, VoterSets } from './trace.js';

/** New names of servers, by their old ones. */
export type ServerRenames = ReadonlyMap<NodeId, NodeId>;

/** Replaces server names everywhere in a step. */
export function renameServersInStep(step: TraceStep, names: ServerRenames): TraceStep {
  const rename = <Name extends NodeId | null | undefined>(name: Name) =>
    (typeof name === 'string' ? (names.get(name) ?? name) : name) as Name;
  const renameKeys = (indexes: LogIndexByNode | undefined) =>
    indexes &&
    Object.fromEntries(Object.entries(indexes).map(([name, index]) => [rename(name), index]));
  const { node, peer, request, state } = step;
  return {
    ...step,
    node: rename(node),
    peer: rename(peer),
    request: request && renameSender(request, rename),
    state: {
      ...state,
      votedFor: rename(state.votedFor),
      voters: state.voters && renameVoters(names, state.voters),
      learners: state.learners?.map(rename),
      nextIndex: renameKeys(state.nextIndex),
      matchIndex: renameKeys(state.matchIndex),
    },
  };
}

const votersCache = new WeakMap<ServerRenames, Map<VoterSets, VoterSets>>();

/** Renames voters. Results are cached, so that steps that shared an array still share one. */
function renameVoters(names: ServerRenames, voters: VoterSets): VoterSets {
  const cache = votersCache.get(names) ?? new Map<VoterSets, VoterSets>();
  votersCache.set(names, cache);
  const renamedVoters =
    cache.get(voters) ?? voters.map((group) => group.map((id) => names.get(id) ?? id));
  cache.set(voters, renamedVoters);
  return renamedVoters;
}

function renameSender(request: TraceRpcRequest, rename: (name: NodeId) => NodeId): TraceRpcRequest {
  if (request.path === '/request_vote' || request.path === '/pre_vote') {
    const { path, body } = request;
    return { path, body: { ...body, candidateId: rename(body.candidateId) } };
  }
  const { path, body } = request;
  return { path, body: { ...body, leaderId: rename(body.leaderId) } } as TraceRpcRequest;
}

/** Resolves chains of renames, so that each name maps directly to its final name. */
export function resolveRenameChains(names: ServerRenames): ServerRenames {
  const finalNameOf = (name: NodeId): NodeId => {
    const visited = new Set([name]);
    for (let next = names.get(name); next !== undefined; next = names.get(next)) {
      // Names that lead to each other belong to one server, so they must all end at the same one.
      if (visited.has(next)) return [...visited].slice([...visited].indexOf(next)).toSorted()[0]!;
      visited.add(next);
      name = next;
    }
    return name;
  };
  return new Map([...names.keys()].map((name) => [name, finalNameOf(name)]));
}

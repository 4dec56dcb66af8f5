import type { Indexes, NodeId } from '../../core/raft/node.js';
import type { RecordedRequest, Step, Voters } from './trace.js';

/** New names of servers, by their old ones. */
export type Names = ReadonlyMap<NodeId, NodeId>;

/** Replaces server names everywhere in a step. */
export function renamed(step: Step, names: Names): Step {
  const called = <Name extends NodeId | null | undefined>(name: Name) =>
    (typeof name === 'string' ? (names.get(name) ?? name) : name) as Name;
  const keyed = (indexes: Indexes | undefined) =>
    indexes &&
    Object.fromEntries(Object.entries(indexes).map(([name, index]) => [called(name), index]));
  const { node, peer, request, state } = step;
  return {
    ...step,
    node: called(node),
    peer: called(peer),
    request: request && sentBy(request, called),
    state: {
      ...state,
      votedFor: called(state.votedFor),
      voters: state.voters && votersBy(names, state.voters),
      learners: state.learners?.map(called),
      nextIndex: keyed(state.nextIndex),
      matchIndex: keyed(state.matchIndex),
    },
  };
}

const lists = new WeakMap<Names, Map<Voters, Voters>>();

/** Renames voters. Steps that shared a list still do. */
function votersBy(names: Names, voters: Voters): Voters {
  const known = lists.get(names) ?? new Map<Voters, Voters>();
  lists.set(names, known);
  const called =
    known.get(voters) ?? voters.map((group) => group.map((one) => names.get(one) ?? one));
  known.set(voters, called);
  return called;
}

function sentBy(request: RecordedRequest, called: (name: NodeId) => NodeId): RecordedRequest {
  if (request.path === '/request_vote' || request.path === '/pre_vote') {
    const { path, body } = request;
    return { path, body: { ...body, candidateId: called(body.candidateId) } };
  }
  const { path, body } = request;
  return { path, body: { ...body, leaderId: called(body.leaderId) } } as RecordedRequest;
}

/** Shortens chains of names, so that each leads directly to the last one. */
export function settled(names: Names): Names {
  const lastOf = (name: NodeId): NodeId => {
    const passed = new Set([name]);
    for (let next = names.get(name); next !== undefined; next = names.get(next)) {
      if (passed.has(next)) break;
      passed.add(next);
      name = next;
    }
    return name;
  };
  return new Map([...names.keys()].map((name) => [name, lastOf(name)]));
}

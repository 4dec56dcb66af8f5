import type { Log, NodeId, RaftNode } from '../../core/raft/node.js';
import {
  nothingSeen,
  observe,
  PROPERTIES,
  type Sight,
  type Violation,
} from '../../core/safety/safety.js';
import type { Step } from '../traces/trace.js';
import type { Harm } from './violation.js';
import { isYes } from './known.js';
import { entryAt, isSame, sharedLength } from './logs.js';

/** Finds the first violation of each safety property while a run is read. */
export class Promises {
  readonly harms: Harm[] = [];
  #safety = nothingSeen;
  #sight: Sight;
  readonly #ids: readonly NodeId[];
  /** The steps in which each server raised its commitIndex, with the new value. */
  readonly #commits = new Map<NodeId, { readonly to: number; readonly step: Step }[]>();
  /** The first known leader of each term. */
  readonly #leaders = new Map<number, Step>();
  readonly #votes = new Map<
    NodeId,
    { readonly term: number; readonly candidate: NodeId; readonly step: Step }
  >();

  constructor(nodes: readonly RaftNode[]) {
    this.#ids = nodes.map(({ id }) => id);
    this.#sight = { time: 0, events: 0, servers: nodes.map((node) => ({ node })) };
  }

  /** Adds a server's state after a step. */
  see(step: Step, node: RaftNode): void {
    this.#seeVote(step);
    this.#seeLeader(step);
    const at = this.#ids.indexOf(node.id);
    const known = this.#sight.servers[at]?.node;
    const { log, unknownUpTo } = step.state;
    // Entries known only from a snapshot cannot be compared with other logs.
    if (known === undefined || log === undefined || unknownUpTo > 0 || isAlike(known, node)) return;
    const was = this.#unseen(withoutLost(known, node.log));
    const reached = Math.min(node.commitIndex, node.log.length);
    const is = { ...node, commitIndex: reached, lastApplied: reached };
    this.#note(step, was, is);
    const before = this.#with(at, was, step);
    const after = this.#with(at, is, step);
    const { length } = this.#safety.violations;
    this.#safety = observe(this.#safety, before, after);
    this.#sight = after;
    for (const violation of this.#safety.violations.slice(length)) this.#tell(step, violation);
  }

  /** In a file that starts in the middle of a run, earlier commits are unknown. */
  #unseen(node: RaftNode): RaftNode {
    const commitIndex = Math.min(node.commitIndex, this.#safety.committed.length);
    return commitIndex === node.commitIndex ? node : { ...node, commitIndex };
  }

  #with(at: number, node: RaftNode, step: Step): Sight {
    const { servers, events } = this.#sight;
    return { time: step.at, events: events + 1, servers: servers.with(at, { node }) };
  }

  #note(step: Step, was: RaftNode, is: RaftNode): void {
    const { id } = is;
    if (is.commitIndex > was.commitIndex) {
      const commits = this.#commits.get(id) ?? [];
      commits.push({ to: is.commitIndex, step });
      this.#commits.set(id, commits);
    }
  }

  #tell(step: Step, { property, nodes, term, index: last }: Violation): void {
    const [first = '', other = first] = nodes;
    // Two leaders in one term are found without their logs.
    const promise = PROPERTIES.find((one) => one === property);
    if (last === null || promise === undefined) return;
    const { committed } = this.#safety;
    const log = this.#sight.servers.find(({ node }) => node.id === other)?.node.log;
    let index = last;
    let node = first;
    if (promise === 'leader-completeness' && log !== undefined) {
      // The check reports the last missing entry. The first one is where the logs differ.
      while (
        index > log.start + 1 &&
        !isSame(entryAt(log, index - 1), committed.at(index - 1).entry)
      )
        index--;
      node = committed.at(index).node;
    }
    const holder = this.#sight.servers.find((server) => server.node.id === node)?.node.log;
    const settled = promise === 'state-machine-safety' ? this.#safety.applied : committed;
    const entry = index <= settled.length ? settled.at(index).entry : entryAt(holder, index);
    const earlier = this.#commits.get(node)?.find(({ to }) => to >= index)?.step ?? null;
    const instead = entryAt(log, index);
    this.#add({ promise, step, earlier, nodes: [node, other], term, index, entry, instead });
  }

  /** Election Safety: only the roles that servers record for themselves count. */
  #seeLeader(step: Step): void {
    const { node, state } = step;
    const { role, currentTerm: term } = state;
    if (role !== 'leader' || term === undefined) return;
    const earlier = this.#leaders.get(term);
    if (earlier === undefined) this.#leaders.set(term, step);
    else if (earlier.node !== node) {
      const nodes = [earlier.node, node];
      this.#add({ ...NO_ENTRY, promise: 'election-safety', step, earlier, nodes, term });
    }
  }

  #seeVote(step: Step): void {
    const { event, node: id, request, reply, state } = step;
    const isVote = event === 'request' && request?.path === '/request_vote' && reply !== null;
    if (!(isVote && isYes(reply)) && (event !== 'timeout' || state.isPreCandidate)) return;
    const { candidateId: candidate, term } = isVote
      ? request.body
      : { candidateId: id, term: state.currentTerm };
    if (term === undefined) return;
    const before = this.#votes.get(id);
    if (before?.term === term && before.candidate !== candidate) {
      const nodes = [id, before.candidate, candidate];
      this.#add({ ...NO_ENTRY, promise: 'one-vote', step, earlier: before.step, nodes, term });
    } else this.#votes.set(id, { term, candidate, step });
  }

  #add(harm: Harm): void {
    if (!this.harms.some(({ promise }) => promise === harm.promise)) this.harms.push(harm);
  }
}

const NO_ENTRY = { index: null, entry: null, instead: null } as const;

/** A server that replaces a committed entry now has another one there, so the old commit no longer counts. */
function withoutLost(node: RaftNode, log: Log): RaftNode {
  if (log.extends(node.log)) return node;
  const commitIndex = Math.min(node.commitIndex, sharedLength(node.log, log));
  return { ...node, commitIndex, lastApplied: commitIndex };
}

/** True if nothing changed that a safety property depends on. */
const isAlike = (a: RaftNode, b: RaftNode) =>
  a.log === b.log &&
  a.commitIndex === b.commitIndex &&
  a.currentTerm === b.currentTerm &&
  (a.leadership === null) === (b.leadership === null);

import type { Log, NodeId, RaftNode } from '../../core/raft/node.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  PAPER_SAFETY_PROPERTIES,
  type SafetyCheckedCluster,
  type SafetyViolation,
} from '../../core/safety/check-safety.js';
import type { TraceStep } from '../traces/trace.js';
import type { SavedStateEvidence } from './saved-state-evidence.js';
import type { TraceViolation } from './violation.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';
import { entryAtOrNull, isSameEntryOrNull, commonPrefixLength } from './log-helpers.js';

/** Finds the first violation of each safety property while a run is read. */
export class TraceSafetyMonitor {
  readonly violations: TraceViolation[] = [];
  /** Second votes in a term that are allowed if the first was never saved. */
  readonly uncheckedVotes: TraceStep[] = [];
  readonly #evidence: SavedStateEvidence | null;
  #safety = EMPTY_SAFETY_CHECKER_STATE;
  #cluster: SafetyCheckedCluster;
  readonly #ids: readonly NodeId[];
  /** The steps in which each server raised its commitIndex, with the new value. */
  readonly #commits = new Map<NodeId, { readonly to: number; readonly step: TraceStep }[]>();
  /** The first known leader of each term. */
  readonly #leaders = new Map<number, TraceStep>();
  readonly #votes = new Map<
    NodeId,
    { readonly term: number; readonly candidate: NodeId; readonly step: TraceStep }
  >();

  /** `evidence` is null if servers record only what they have saved. */
  constructor(nodes: readonly RaftNode[], evidence: SavedStateEvidence | null) {
    this.#evidence = evidence;
    this.#ids = nodes.map(({ id }) => id);
    this.#cluster = { time: 0, events: 0, servers: nodes.map((node) => ({ node })) };
  }

  /** Adds a server's state after a step. */
  observeStep(step: TraceStep, node: RaftNode): void {
    this.#checkOneVote(step);
    this.checkElectionSafety(step);
    const position = this.#ids.indexOf(node.id);
    const known = this.#cluster.servers[position]?.node;
    const { log, unknownUpTo } = step.state;
    // Skip a log with entries that are known only from a snapshot, because they cannot be compared with other logs.
    const isLogKnown = log !== undefined && unknownUpTo === 0;
    if (known === undefined || !isLogKnown || isSameForSafety(known, node)) return;
    const previous = this.#capCommitIndex(withoutOverwrittenCommits(known, node.log));
    const commitIndex = Math.min(node.commitIndex, node.log.length);
    const current = { ...node, commitIndex, lastApplied: commitIndex };
    this.#recordCommit(step, previous, current);
    const before = this.#clusterWith(position, previous, step);
    const after = this.#clusterWith(position, current, step);
    const { length } = this.#safety.violations;
    this.#safety = checkSafety(this.#safety, before, after);
    this.#cluster = after;
    for (const violation of this.#safety.violations.slice(length))
      this.#reportViolation(step, violation);
  }

  /** Limits commitIndex to the commits seen so far, because a trace can start in the middle of a run. */
  #capCommitIndex(node: RaftNode): RaftNode {
    const commitIndex = Math.min(node.commitIndex, this.#safety.committed.length);
    return commitIndex === node.commitIndex ? node : { ...node, commitIndex };
  }

  #clusterWith(position: number, node: RaftNode, step: TraceStep): SafetyCheckedCluster {
    const { servers, events } = this.#cluster;
    return { time: step.at, events: events + 1, servers: servers.with(position, { node }) };
  }

  #recordCommit(step: TraceStep, previous: RaftNode, current: RaftNode): void {
    const { id } = current;
    if (current.commitIndex > previous.commitIndex) {
      const commits = this.#commits.get(id) ?? [];
      commits.push({ to: current.commitIndex, step });
      this.#commits.set(id, commits);
    }
  }

  #reportViolation(
    step: TraceStep,
    { property, nodes, term, index: last, earlierLog }: SafetyViolation,
  ): void {
    const [first = '', other = first] = nodes;
    // Election Safety is checked separately, because it needs no logs.
    const brokenProperty = PAPER_SAFETY_PROPERTIES.find((one) => one === property);
    if (last === null || brokenProperty === undefined) return;
    const { committed } = this.#safety;
    const log = this.#cluster.servers.find(({ node }) => node.id === other)?.node.log;
    let index = last;
    let node = first;
    if (brokenProperty === 'leader-completeness' && log !== undefined) {
      // The check reports the last missing entry, so walk back to the first missing entry, where the logs begin to
      // differ.
      while (
        index > log.start + 1 &&
        !isSameEntryOrNull(entryAtOrNull(log, index - 1), committed.at(index - 1).entry)
      )
        index--;
      node = committed.at(index).node;
    }
    const holder = this.#cluster.servers.find((server) => server.node.id === node)?.node.log;
    const agreed = brokenProperty === 'state-machine-safety' ? this.#safety.applied : committed;
    const entry = index <= agreed.length ? agreed.at(index).entry : entryAtOrNull(holder, index);
    const earlierStep = this.#commits.get(node)?.find(({ to }) => to >= index)?.step ?? null;
    const otherEntry = entryAtOrNull(log, index);
    this.#addIfFirst({
      property: brokenProperty,
      step,
      earlierStep,
      nodes: [node, other],
      term,
      index,
      entry,
      otherEntry,
      ...(earlierLog && { earlierLog }),
    });
  }

  /** Checks for two leaders in one term, using only the roles that servers record for themselves. */
  checkElectionSafety(step: TraceStep): void {
    const { node, state } = step;
    const { role, currentTerm: term } = state;
    if (role !== 'leader' || term === undefined) return;
    const earlierStep = this.#leaders.get(term);
    if (earlierStep === undefined) this.#leaders.set(term, step);
    else if (earlierStep.node !== node) {
      const nodes = [earlierStep.node, node];
      const property = 'election-safety';
      this.#addIfFirst({ ...NO_ENTRY, property, step, earlierStep, nodes, term });
    }
  }

  #checkOneVote(step: TraceStep): void {
    const { event, node: id, request, reply, state } = step;
    const isVote = event === 'request' && request?.path === '/request_vote' && reply !== null;
    const grantsVote = isVote && isSuccessOrVoteGranted(reply);
    const votesForItself = event === 'timeout' && !state.isPreCandidate;
    if (!grantsVote && !votesForItself) return;
    const { candidateId: candidate, term } = isVote
      ? request.body
      : { candidateId: id, term: state.currentTerm };
    if (term === undefined) return;
    const before = this.#votes.get(id);
    if (before?.term === term && before.candidate !== candidate) {
      const nodes = [id, before.candidate, candidate];
      const earlierStep = before.step;
      if (this.#evidence?.mayHaveLostVote(earlierStep, before.candidate, step) !== true) {
        this.#addIfFirst({ ...NO_ENTRY, property: 'one-vote', step, earlierStep, nodes, term });
        return;
      }
      this.uncheckedVotes.push(step);
    }
    this.#votes.set(id, { term, candidate, step });
  }

  #addIfFirst(violation: TraceViolation): void {
    if (!this.violations.some(({ property }) => property === violation.property))
      this.violations.push(violation);
  }
}

const NO_ENTRY = { index: null, entry: null, otherEntry: null } as const;

/**
 * Lowers commitIndex to before any entries that `log` overwrites, because the old commit does not cover their
 * replacements.
 */
function withoutOverwrittenCommits(node: RaftNode, log: Log): RaftNode {
  if (log.extends(node.log)) return node;
  const commitIndex = Math.min(node.commitIndex, commonPrefixLength(node.log, log));
  return { ...node, commitIndex, lastApplied: commitIndex };
}

/** True if nothing changed that a safety property depends on. */
const isSameForSafety = (a: RaftNode, b: RaftNode) =>
  a.log === b.log &&
  a.commitIndex === b.commitIndex &&
  a.currentTerm === b.currentTerm &&
  (a.leadership === null) === (b.leadership === null);

/*
 * etcd's library logs a term or vote when it changes in memory, and the server sends its messages only after saving it.
 * A server's own line therefore proves nothing about its disk, but a message that another server received does.
 */
import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';

/** Finds out which terms and votes a recording proves to have been on disk. */
export class SavedStateEvidence {
  readonly #hasSeveralServers: boolean;
  /** Each server's own steps, and the steps that prove that it sent a message. */
  readonly #own = new Map<NodeId, TraceStep[]>();
  readonly #sent = new Map<NodeId, TraceStep[]>();
  /** The votes that another server knows of, by voter, candidate and term. */
  readonly #votes = new Set<string>();

  constructor(servers: readonly NodeId[], steps: readonly TraceStep[]) {
    this.#hasSeveralServers = servers.length > 1;
    for (const step of steps) {
      const { node, event, peer, request, reply, logged } = step;
      append(this.#own, node, step);
      if (peer === null || (event !== 'request' && event !== 'reply')) continue;
      if (logged?.term !== undefined) append(this.#sent, peer, step);
      // A reply also shows that the request was sent.
      if (logged?.term !== undefined && event === 'reply') append(this.#sent, node, step);
      const isVote = request?.path === '/request_vote' || (logged !== undefined && reply !== null);
      if (!isVote) continue;
      const term = request?.body.term ?? logged?.term;
      const candidate = event === 'request' ? peer : node;
      this.#votes.add(`${candidate} ${candidate} ${term}`);
      if (event === 'reply' && reply !== null && isSuccessOrVoteGranted(reply))
        this.#votes.add(`${peer} ${node} ${term}`);
    }
  }

  /** The highest term that a server had saved before it restarted. `earlier` has its steps since the start before. */
  savedTerm(earlier: readonly TraceStep[], restart: TraceStep): number {
    const loggedTerms = new Set(earlier.map(({ state }) => state.currentTerm));
    // Clocks differ, so a message counts only for a term that the server had logged by then.
    const sentTerms = (this.#sent.get(restart.node) ?? []).map(({ at, logged }) =>
      at < restart.at && loggedTerms.has(logged?.term) ? (logged?.term ?? 0) : 0,
    );
    const ownTerms = earlier.map(({ event, node, state: { role, currentTerm = 0, votedFor } }) => {
      if (event === 'start') return currentTerm;
      // A server that is alone can win its election before it saves the term.
      if (role === 'leader') return this.#hasSeveralServers ? currentTerm : currentTerm - 1;
      const isCounted = votedFor !== node && this.#votes.has(`${node} ${votedFor} ${currentTerm}`);
      return isCounted && !this.#votesAgain(restart, currentTerm, votedFor) ? currentTerm : 0;
    });
    return [...sentTerms, ...ownTerms].reduce((a, b) => Math.max(a, b), 0);
  }

  /** True if a server may have lost an unsaved vote in a crash, before it voted again in the same term. */
  mayHaveLostVote(first: TraceStep, candidate: NodeId, second: TraceStep): boolean {
    const { node, state } = first;
    const term = state.currentTerm ?? 0;
    if (second.earlierVote === candidate || this.#votes.has(`${node} ${candidate} ${term}`))
      return false;
    const own = this.#own.get(node) ?? [];
    const between = own.slice(own.indexOf(first) + 1, own.indexOf(second) + 1);
    const hasLed = between.some(
      (step) => step.state.role === 'leader' && step.state.currentTerm === term,
    );
    return (
      !hasLed &&
      between.some(
        (step) =>
          step.isAfterGap ||
          step.event === 'start' ||
          step.event === 'stop' ||
          (step.state.currentTerm ?? term) < term,
      )
    );
  }

  /** True if a server grants the same vote after a restart, so that the candidate may have received only that one. */
  #votesAgain(restart: TraceStep, term: number, candidate: NodeId | null | undefined): boolean {
    return (this.#own.get(restart.node) ?? []).some(
      ({ at, peer, logged }) =>
        at >= restart.at && peer === candidate && logged?.act === 'grants' && logged.term === term,
    );
  }
}

function append(lists: Map<NodeId, TraceStep[]>, node: NodeId, step: TraceStep): void {
  const list = lists.get(node) ?? [];
  list.push(step);
  lists.set(node, list);
}

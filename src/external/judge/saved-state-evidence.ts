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
  /** Each server's own steps, and each step's position among them. */
  readonly #own = new Map<NodeId, TraceStep[]>();
  readonly #positions = new Map<TraceStep, number>();
  /** The time of the first proof that a message was sent, by sender and term. */
  readonly #firstSentAt = new Map<string, number>();
  /** The time at which a vote was last granted, by voter, candidate and term. */
  readonly #lastGrantedAt = new Map<string, number>();
  /** The votes that another server knows of, by voter, candidate and term. */
  readonly #votes = new Set<string>();

  constructor(servers: readonly NodeId[], steps: readonly TraceStep[]) {
    this.#hasSeveralServers = servers.length > 1;
    for (const step of steps) {
      const { node, event, peer, request, reply, logged } = step;
      this.#addOwnStep(step);
      if (peer === null || (event !== 'request' && event !== 'reply')) continue;
      if (logged?.term !== undefined) this.#addSent(peer, logged.term, step.at);
      // A reply also shows that the request was sent.
      if (logged?.term !== undefined && event === 'reply')
        this.#addSent(node, logged.term, step.at);
      const isVote = request?.path === '/request_vote' || (logged !== undefined && reply !== null);
      if (!isVote) continue;
      const term = request?.body.term ?? logged?.term;
      const candidate = event === 'request' ? peer : node;
      this.#votes.add(`${candidate} ${candidate} ${term}`);
      if (event === 'reply' && reply !== null && isSuccessOrVoteGranted(reply))
        this.#votes.add(`${peer} ${node} ${term}`);
    }
  }

  #addOwnStep(step: TraceStep): void {
    const { node, peer, at, logged } = step;
    const own = this.#own.get(node) ?? [];
    this.#positions.set(step, own.length);
    own.push(step);
    this.#own.set(node, own);
    if (logged?.act !== 'grants') return;
    const vote = `${node} ${peer} ${logged.term}`;
    this.#lastGrantedAt.set(vote, Math.max(at, this.#lastGrantedAt.get(vote) ?? at));
  }

  #addSent(sender: NodeId, term: number, at: number): void {
    const key = `${sender} ${term}`;
    this.#firstSentAt.set(key, Math.min(at, this.#firstSentAt.get(key) ?? at));
  }

  /** The highest term that a server had saved before it restarted. `earlier` has its steps since the start before. */
  savedTerm(earlier: readonly TraceStep[], restart: TraceStep): number {
    // Clocks differ, so a message counts only for a term that the server had logged by then.
    const sentTerms = earlier.map(({ node, state: { currentTerm = 0 } }) =>
      (this.#firstSentAt.get(`${node} ${currentTerm}`) ?? Infinity) < restart.at ? currentTerm : 0,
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
    const [from, to] = [first, second].map((step) => (this.#positions.get(step) ?? -1) + 1);
    const between = own.slice(from, to);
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
    const grantedAt = this.#lastGrantedAt.get(`${restart.node} ${candidate} ${term}`);
    return grantedAt !== undefined && grantedAt >= restart.at;
  }
}

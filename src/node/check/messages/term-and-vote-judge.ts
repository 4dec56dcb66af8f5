import type { NodeId } from '../../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../../core/raft/rules.js';
import type { CaseExchange } from '../case-result.js';
import { TESTED_SERVER } from '../node-under-test.js';
import { isAccepted, type TranscriptEvent } from './transcript.js';
import { TERM_AND_VOTE_VIOLATIONS as VIOLATIONS, type Violation } from './violations.js';

interface Vote {
  readonly candidate: NodeId;
  /** False for a candidate's own vote, which it may lose in a crash until it has won with it. */
  readonly mustBeSaved: boolean;
  readonly isBeforeRestart: boolean;
  readonly exchange: CaseExchange;
}

/** Follows the node's term and votes. It takes the events in the order in which the checker saw them. */
export class TermAndVoteJudge {
  /** The highest term in the messages of the running process. */
  #shownTerm = 0;
  /** The highest term in which the node has replied or led. */
  #promisedTerm = 0;
  /** The term that the running process must have read from its disk. */
  #restoredTerm = 0;
  readonly #votes = new Map<number, Vote>();
  /** The first exchange in which the node showed each term. */
  readonly #exchangesByTerm = new Map<number, CaseExchange>();

  judge(event: TranscriptEvent): Violation | null {
    if (event.kind === 'restarted') this.#restart();
    if (event.kind !== 'received' && event.kind !== 'sent') return null;
    const { kind, exchange } = event;
    const violation = kind === 'sent' ? this.#judgeRequest(exchange) : this.#judgeReply(exchange);
    const highestTerm = Math.max(this.#shownTerm, this.#restoredTerm);
    const refersTo = this.#exchangesByTerm.get(highestTerm);
    if (violation !== null) return { refersTo, ...violation };
    if (refersTo === undefined) this.#exchangesByTerm.set(highestTerm, exchange);
    return null;
  }

  #judgeReply(exchange: CaseExchange): Violation | null {
    const { path, from, request, reply } = exchange;
    if (reply === null) return null;
    const isVote = path === '/request_vote';
    const hasAccepted = isAccepted(exchange);
    if (reply.term < this.#restoredTerm && this.#shownTerm < this.#restoredTerm)
      return VIOLATIONS.termLost;
    const termBefore = Math.max(this.#shownTerm, this.#restoredTerm);
    if (hasAccepted && FIGURE_2_RULES.isStale(request.term, termBefore))
      return isVote ? VIOLATIONS.staleVote : VIOLATIONS.staleAppend;
    if (reply.term < termBefore) return VIOLATIONS.termDecreased;
    // A server that still hears from a leader may ignore a candidate and its term (D§4.2.3).
    const mayIgnoreTerm = isVote && !hasAccepted;
    if (reply.term < request.term && !mayIgnoreTerm) return VIOLATIONS.termNotAdopted;
    this.#shownTerm = reply.term;
    this.#promisedTerm = reply.term;
    return isVote && hasAccepted ? this.#vote(exchange, from, true) : null;
  }

  /** A request's term may be lower than one seen before, because requests can overtake each other. */
  #judgeRequest(exchange: CaseExchange): Violation | null {
    const {
      path,
      request: { term },
    } = exchange;
    if (term < this.#restoredTerm) return VIOLATIONS.termLost;
    this.#shownTerm = Math.max(this.#shownTerm, term);
    if (path === '/request_vote') return this.#vote(exchange, TESTED_SERVER, false);
    this.#promisedTerm = Math.max(this.#promisedTerm, term);
    const isOwnTerm = this.#votes.get(term)?.candidate === TESTED_SERVER;
    return isOwnTerm ? this.#vote(exchange, TESTED_SERVER, true) : null;
  }

  #vote(exchange: CaseExchange, candidate: NodeId, mustBeSaved: boolean): Violation | null {
    const { term } = exchange.request;
    const earlier = this.#votes.get(term);
    if (earlier !== undefined && !FIGURE_2_RULES.mayVoteFor(earlier.candidate, candidate)) {
      const describe = earlier.isBeforeRestart ? VIOLATIONS.voteLost : VIOLATIONS.secondVote;
      return {
        ...describe(nameOf(earlier.candidate), nameOf(candidate)),
        refersTo: earlier.exchange,
      };
    }
    if (!earlier?.mustBeSaved)
      this.#votes.set(term, {
        candidate,
        mustBeSaved,
        isBeforeRestart: false,
        exchange: earlier?.exchange ?? exchange,
      });
    return null;
  }

  #restart(): void {
    this.#restoredTerm = this.#promisedTerm;
    this.#shownTerm = 0;
    for (const [term, vote] of this.#votes) {
      if (vote.mustBeSaved) this.#votes.set(term, { ...vote, isBeforeRestart: true });
      else this.#votes.delete(term);
    }
  }
}

const nameOf = (candidate: NodeId): string => (candidate === TESTED_SERVER ? 'itself' : candidate);

import type { AppendEntries } from '../../../core/raft/messages.js';
import type { NodeId } from '../../../core/raft/node.js';
import { countEntryReplicas, FIGURE_2_RULES } from '../../../core/raft/rules.js';
import type { CaseExchange } from '../case-result.js';
import type { CommandVisibility } from '../node-under-test.js';
import { EntryCommands } from './entry-commands.js';
import { mayFollowItsElection, requestsOfSuccessors } from './late-requests.js';
import { PossibleLogs } from './possible-logs.js';
import { isAccepted, type MessageEvent, type TranscriptEvent } from './transcript.js';
import { LEADER_VIOLATIONS, type Violation } from './violations.js';

/** What the node has sent and been given in one term, since its process started. */
interface TermRecord {
  readonly term: number;
  hasAskedForVotes: boolean;
  readonly voters: Set<NodeId>;
  /** The last index that each follower has confirmed to the node. A follower that has only rejected has 0. */
  readonly matchIndex: Map<NodeId, number>;
  /** The last index that the node has confirmed to the leader. */
  confirmedIndex: number;
}

const newTermRecord = (term: number): TermRecord => ({
  term,
  hasAskedForVotes: false,
  voters: new Set(),
  matchIndex: new Map(),
  confirmedIndex: 0,
});

/**
 * Follows the node's log, its right to lead and the upper bound of its commitIndex. It takes the events in the order in
 * which they happened at the node (`inOrderOfTerms`).
 */
export class LogAndLeaderJudge {
  readonly #servers: number;
  readonly #majority: number;
  /** The same messages, in the order in which the checker saw them. */
  readonly #asSeen: readonly MessageEvent[];
  readonly #logs = new PossibleLogs();
  readonly #commands: EntryCommands;
  #record = newTermRecord(0);
  #highestLeaderCommit = 0;
  /** True once a server has rejected one of the node's AppendEntries. */
  #wasRejected = false;
  /** The highest index that the node can know to be committed. It survives a restart, because a server may save it. */
  #maxCommitIndex = 0;

  constructor(
    servers: number,
    commands: CommandVisibility,
    transcript: readonly TranscriptEvent[],
  ) {
    this.#asSeen = transcript.filter((event) => event.kind !== 'restarted');
    this.#commands = new EntryCommands(commands === 'shown');
    this.#servers = servers;
    this.#majority = FIGURE_2_RULES.majority(servers);
  }

  judge(event: TranscriptEvent): Violation | null {
    if (event.kind === 'restarted') {
      this.#enterTerm(0);
      this.#logs.restart();
      this.#commands.restart();
      return null;
    }
    const { kind, exchange } = event;
    if (exchange.request.term !== this.#record.term) this.#enterTerm(exchange.request.term);
    if (kind === 'received') return this.#judgeReply(exchange);
    if (kind === 'sent')
      return this.#judgeRequest(exchange, this.#asSeen.slice(0, this.#asSeen.indexOf(event)));
    this.#countReply(exchange);
    return null;
  }

  get #votes(): number {
    return 1 + this.#record.voters.size;
  }

  /** The last index that each server has confirmed in this term, starting with the node itself. */
  get #matches(): readonly number[] {
    const followers = [...this.#record.matchIndex.values()];
    return [this.#logs.likeliest.length, ...followers];
  }

  #enterTerm(term: number): void {
    if (this.#votes >= this.#majority) this.#logs.endLeadership(this.#record.term);
    this.#record = newTermRecord(term);
  }

  #judgeReply(exchange: CaseExchange): Violation | null {
    if (exchange.path === '/request_vote')
      return isAccepted(exchange)
        ? this.#logs.judgeGrantedVote(exchange.from, exchange.request)
        : null;
    const { request } = exchange;
    this.#commands.receive(request);
    // A server may remember leaderCommit, even from a rejected request, until its log is known to match that far.
    this.#highestLeaderCommit = Math.max(this.#highestLeaderCommit, request.leaderCommit);
    if (isAccepted(exchange))
      this.#record.confirmedIndex = Math.max(this.#record.confirmedIndex, this.#lastIndex(request));
    this.#allowCommit(Math.min(this.#highestLeaderCommit, this.#record.confirmedIndex));
    return isAccepted(exchange)
      ? this.#logs.judgeAcceptance(request)
      : this.#logs.judgeRejection(request);
  }

  #judgeRequest(
    { path, request }: CaseExchange,
    earlier: readonly MessageEvent[],
  ): Violation | null {
    if (path === '/request_vote') {
      this.#record.hasAskedForVotes = true;
      return mayFollowItsElection(request, earlier) ? null : this.#logs.judgeRequestVote(request);
    }
    if (!this.#record.hasAskedForVotes) return LEADER_VIOLATIONS.neverCandidate;
    if (this.#votes < this.#majority)
      return LEADER_VIOLATIONS.tooFewVotes(this.#votes, this.#servers);
    const newer = requestsOfSuccessors(request.term, earlier);
    return this.#judgeEntries(request, newer) ?? this.#judgeCommit(request.leaderCommit, newer);
  }

  #judgeEntries(request: AppendEntries, newer: readonly AppendEntries[]): Violation | null {
    const violation = this.#logs.judgeAppendEntries(request);
    if (violation === null) return this.#commands.judgeAppendEntries(request);
    const shownTerms = new Set([request.prevLogTerm, ...request.entries.map(({ term }) => term)]);
    const showsNewerLog = newer.some(({ entries }) =>
      entries.some(({ term }) => shownTerms.has(term)),
    );
    return showsNewerLog ? LEADER_VIOLATIONS.mixedState('log') : violation;
  }

  #judgeCommit(leaderCommit: number, newer: readonly AppendEntries[]): Violation | null {
    if (leaderCommit <= this.#maxCommitIndex) return null;
    if (newer.some((request) => request.leaderCommit >= leaderCommit))
      return LEADER_VIOLATIONS.mixedState('commitIndex');
    if (this.#record.matchIndex.size === 0)
      return this.#wasRejected
        ? LEADER_VIOLATIONS.commitAfterRejection(leaderCommit, this.#maxCommitIndex)
        : LEADER_VIOLATIONS.commitBeforeReplies(leaderCommit, this.#maxCommitIndex);
    const copies = countEntryReplicas(leaderCommit, this.#matches);
    return copies < this.#majority
      ? LEADER_VIOLATIONS.minorityCommit(leaderCommit, Math.max(1, copies), this.#servers)
      : LEADER_VIOLATIONS.oldTermCommit(leaderCommit, copies, this.#servers);
  }

  #countReply(exchange: CaseExchange): void {
    const { term, voters, matchIndex } = this.#record;
    const { to } = exchange;
    if (exchange.path === '/request_vote') {
      if (isAccepted(exchange)) voters.add(to);
      return;
    }
    this.#wasRejected ||= !isAccepted(exchange);
    const confirmed = isAccepted(exchange) ? this.#lastIndex(exchange.request) : 0;
    matchIndex.set(to, Math.max(confirmed, matchIndex.get(to) ?? 0));
    const matches = this.#matches;
    const log = this.#logs.likeliest;
    this.#allowCommit(FIGURE_2_RULES.leaderCommit(0, matches, this.#majority, log, term));
    // An entry from an older term is also safe once every server has it (§5.4.2).
    if (matches.length === this.#servers) this.#allowCommit(Math.min(...matches));
  }

  #lastIndex(request: AppendEntries): number {
    return FIGURE_2_RULES.matchAfter(request);
  }

  #allowCommit(index: number): void {
    this.#maxCommitIndex = Math.max(this.#maxCommitIndex, index);
  }
}

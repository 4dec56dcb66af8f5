import type { RequestVoteReply } from '../../../core/raft/messages.js';
import { hasQuorum } from '../../../core/raft/quorum.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { VoteExchange } from '../../../core/simulation/exchange.js';
import { commandForNode } from '../case-commands.js';
import type { CaseExchange } from '../case-result.js';
import { TESTED_SERVER, type NodeTraits } from '../node-under-test.js';
import type { AppendReply } from '../../dialect/dialect.js';
import {
  HungUpError,
  NO_NEW_ENTRY,
  RuleViolationError,
  RetryableCaseError,
  SilentLeaderError,
  UnexpectedStepDownError,
  UndecidedCaseError,
  UnobservableRuleError,
  type FailureDetails,
} from './case-errors.js';
import { quantile } from './timing.js';
import { describeExchange } from './describe-exchange.js';
import {
  isSentAppendEntries,
  isVoteRequest,
  lastIndexOf,
  type NetworkAction,
  type TestedNodeConnection,
  type RequestToNode,
  type SentAppendEntries,
  type SentRequest,
  type SentVoteRequest,
} from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { SentRequestInterceptor } from './sent-requests.js';

type ReplyTo<Request> = Request extends VoteExchange ? RequestVoteReply : AppendReply;

/** The number of round trips with a follower after which a leader has had every chance to act. */
const ROUND_TRIPS = 20;
/** More requests to one follower than a leader can have prepared before it reads a reply. */
const ROUNDS_TO_REACT = 3;

/** The node under test, with the steps that cases have in common. Times are in ms. */
export class TestedNode {
  readonly sent: SentRequestInterceptor;
  /**
   * The intervals between the node's elections when no peer replies. The first case measures them for all other cases.
   */
  readonly electionTimeouts: readonly number[];
  /**
   * The times from a heartbeat to the node's next election. This is null until they are measured, and empty if
   * measuring failed.
   */
  readonly #followerTimeouts: readonly number[] | null;
  /** Called before each expectation, with its sentence about correct Raft. */
  onExpectation: (correct: string) => void = () => {};
  /** What a generated case has done to the node. Each sentence explains any failure from its step on. */
  readonly situation: { readonly sentence: string; readonly step: number }[] = [];
  /** The commands that clients have sent to the node. */
  readonly submitted: string[] = [];
  readonly #link: TestedNodeConnection;
  readonly #others: SimulatedPeers;
  /** The highest term that the case has led the node to. A higher one shows that the node has timed out. */
  #expectedTerm = 0;
  #highestReplyTerm = 0;
  #termOfLastVote = 0;
  #hasRestarted = false;
  readonly #startedAt: number;

  constructor(
    link: TestedNodeConnection,
    others: SimulatedPeers,
    sent: SentRequestInterceptor,
    electionTimeouts: readonly number[],
    followerTimeouts: readonly number[] | null = null,
  ) {
    this.#link = link;
    this.#startedAt = link.now();
    this.#others = others;
    this.sent = sent;
    this.electionTimeouts = electionTimeouts;
    this.#followerTimeouts = followerTimeouts;
  }

  get traits(): NodeTraits {
    return this.#link.traits;
  }

  expect(isMet: boolean, observed: string, correct: string, details: FailureDetails = {}): void {
    this.onExpectation(correct);
    if (!isMet) throw new RuleViolationError(observed, correct, details);
  }

  /** Adds a sentence to the description of the situation. */
  describeSituation(sentence: string): void {
    this.situation.push({ sentence, step: this.#others.notes.length });
  }

  // Time

  get now(): number {
    return this.#link.now();
  }

  get uptime(): number {
    return this.now - this.#startedAt;
  }

  get #allTimeouts(): readonly number[] {
    return [...this.electionTimeouts, ...(this.#followerTimeouts ?? [])];
  }

  get shortestTimeout(): number {
    return quantile(this.#allTimeouts, 0);
  }

  get longestTimeout(): number {
    return quantile(this.#allTimeouts, 1);
  }

  /**
   * Returns the node's election timeouts as a follower. If they have not been measured yet, returns its timeouts as a
   * candidate instead. Throws `Undecided` if measuring failed.
   */
  requireFollowerTimeouts(): readonly number[] {
    if (this.#followerTimeouts?.length === 0)
      throw new UndecidedCaseError(
        'The checker could not measure how long your node waits as a follower.',
      );
    return this.#followerTimeouts ?? this.electionTimeouts;
  }

  /** The default time limit in ms for waiting, which is long enough for anything that the node's timers trigger. */
  get patience(): number {
    return 4 * this.longestTimeout + 1000;
  }

  /** True if the node has sent no request for much longer than any of its timeouts. */
  get isSilent(): boolean {
    return this.now - (this.sent.all.at(-1)?.at ?? this.#startedAt) > this.patience / 2;
  }

  /** Resolves with the first result of `find` that is neither undefined nor false. */
  async waitFor<T>(find: () => T | undefined | false, ms = this.patience): Promise<T | undefined> {
    const until = this.now + ms;
    for (;;) {
      const found = find();
      if (found !== undefined && found !== false) return found;
      if (this.now >= until) return undefined;
      await this.#link.waitForCall(until - this.now);
    }
  }

  async sleep(ms: number): Promise<void> {
    await this.waitFor(() => false, ms);
  }

  // Requests to the node

  /** The highest term that the node has shown. */
  get term(): number {
    return Math.max(this.#highestReplyTerm, this.sent.highestTerm);
  }

  /** True if the node has voted in its highest term, for itself or for another server. */
  get hasVoted(): boolean {
    return this.term === Math.max(this.#termOfLastVote, this.sent.highestTerm);
  }

  /** A term that no server has reached. */
  freshTerm(): number {
    const terms = this.#others.ids.map((id) => this.#others.stateOf(id).currentTerm);
    return Math.max(this.term, ...terms) + this.#link.termGap;
  }

  /**
   * Delivers a request to the node and returns its reply. Unless `mayTimeOut` is set, throws a `RetryableCaseError` if the
   * reply shows that the node has started its own election.
   */
  async receive<Request extends RequestToNode>(
    request: Request,
    { isReplyLost = false, mayTimeOut = false } = {},
  ): Promise<ReplyTo<Request>> {
    const { path, from, to } = request;
    const exchange = {
      path,
      from,
      to,
      request: request.request,
      isAfterRestart: this.#hasRestarted,
      reply: null as unknown,
    };
    this.sent.show(exchange as CaseExchange);
    this.#expectTerm(request.request.term);
    const reply = await this.#link.deliver(request, isReplyLost);
    exchange.reply = reply;
    this.#highestReplyTerm = Math.max(this.#highestReplyTerm, reply.term);
    if ('voteGranted' in reply && reply.voteGranted) this.#termOfLastVote = reply.term;
    this.#others.note(...describeExchange(exchange as CaseExchange));
    if (reply.term > this.#expectedTerm && !mayTimeOut)
      throw new RetryableCaseError('Your node kept starting elections in the middle of the case.');
    return reply as ReplyTo<Request>;
  }

  /**
   * Waits until the machine lets the node run, and resolves with the node's term. It sends a late request from the last
   * server's first election, which changes nothing once the node has voted in term 1 or left it.
   */
  async ping(): Promise<number> {
    const candidateId = this.#others.ids.at(-1) as NodeId;
    const reply = await this.#link.ping?.({
      term: 1,
      candidateId,
      lastLogIndex: 0,
      lastLogTerm: 0,
    });
    return reply?.term ?? this.term;
  }

  #expectTerm(term: number): void {
    this.#expectedTerm = Math.max(this.#expectedTerm, term);
  }

  /** Replicates a new leader's first entries to the node. Throws `Undecided` if the node rejects them. */
  async store(leader: NodeId): Promise<void> {
    const { success } = await this.receive(this.#others.entries(leader));
    if (!success)
      throw new UndecidedCaseError('Your node rejected the entries that this case starts with.');
  }

  async restart(): Promise<void> {
    await this.#link.restart();
    this.#hasRestarted = true;
    this.#others.note('S1 restarts', 'S1 crashes and restarts with what it has on its disk.');
  }

  /** Replaces the node by a new server with the same id. Returns false if the node is not a user's program. */
  async restartAfresh(): Promise<boolean> {
    await this.#link.restartAfresh?.();
    return this.#link.restartAfresh !== undefined;
  }

  /** Like `restartAfresh`, but with another id. */
  async restartWithOtherId(): Promise<boolean> {
    await this.#link.restartWithOtherId?.();
    return this.#link.restartWithOtherId !== undefined;
  }

  // The node as a candidate

  /**
   * Waits for the node's first election after `term` and returns its RequestVote, which shows where the node's log ends.
   * After this timeout, the node no longer ignores candidates on account of a recent leader (§6).
   */
  async timeOut(term = this.term): Promise<SentVoteRequest> {
    if (this.electionTimeouts.length === 0)
      throw new UndecidedCaseError(
        'Its replies were right, but the rest of the case needs elections.',
      );
    const sent = await this.waitFor(() => this.sent.firstAfter(term, isVoteRequest));
    if (sent === undefined)
      throw new RetryableCaseError('Your node did not start another election.');
    this.noteElection(sent);
    return sent;
  }

  /** Adds an election that the case has waited for to its report and its story. */
  noteElection(sent: SentVoteRequest): void {
    this.sent.show(sent);
    const { request } = sent;
    this.#expectTerm(request.term);
    this.#others.note(
      'S1 times out',
      `S1 starts an election for term ${request.term}, with lastLogIndex ${request.lastLogIndex}.`,
    );
  }

  async timeOutIfAble(): Promise<void> {
    if (this.electionTimeouts.length > 0) await this.timeOut();
  }

  /** Delivers a request that was delayed, in a case that needs the reply. */
  release(sent: SentRequest): void {
    if (!this.releaseIfAwaited(sent)) throw new HungUpError();
  }

  /** Delivers a request that was delayed. Returns false if the node no longer waits for the reply. */
  releaseIfAwaited(sent: SentRequest): boolean {
    sent.route('deliver');
    if (sent.reply === null) return false;
    this.sent.show(sent);
    this.#expectTerm(sent.reply.term);
    this.#others.tick();
    this.#others.note(
      'A late reply',
      `${sent.to} finally gets a request that S1 sent in term ${sent.request.term}, and replies.`,
    );
    return true;
  }

  /**
   * Lets the node's next vote requests through to `voters`, and resolves with its first AppendEntries, or undefined if
   * it sends none. `actionFor` decides what happens to each AppendEntries of the term that it wins.
   */
  async runForLeader(
    actionFor: (sent: SentAppendEntries) => NetworkAction,
    voters: readonly NodeId[] = this.#others.ids,
    otherVoteRequests: NetworkAction = 'drop',
  ): Promise<SentAppendEntries | undefined> {
    const { term } = this;
    const findFirst = () => this.sent.firstAfter(term, isSentAppendEntries);
    this.sent.actionFor = (sent) => {
      const wonTerm = findFirst()?.request.term ?? sent.request.term;
      if (sent.request.term <= term || sent.request.term !== wonTerm) return 'drop';
      if (isSentAppendEntries(sent)) return actionFor(sent);
      return voters.includes(sent.to) ? 'deliver' : otherVoteRequests;
    };
    const first = await this.waitFor(findFirst);
    if (first === undefined) return undefined;
    this.#expectTerm(first.request.term);
    this.#others.note('S1 is elected', `S1 wins term ${first.request.term}.`);
    return first;
  }

  // The node as a leader

  /**
   * Elects the node, and resolves with its term. `actionFor` decides whether each AppendEntries of that term is
   * delivered, dropped or delayed.
   */
  async lead(
    actionFor: (sent: SentAppendEntries) => NetworkAction,
    voters?: readonly NodeId[],
  ): Promise<number> {
    const first = await this.runForLeader(actionFor, voters);
    if (first !== undefined) return first.request.term;
    if (this.#hasWonInSilence()) throw new SilentLeaderError();
    throw new RetryableCaseError('Your node did not become leader.');
  }

  /** True if a majority has voted for the node, and it has long sent nothing although it waits for no reply. */
  #hasWonInSilence(): boolean {
    const votes = this.sent.all
      .filter(isVoteRequest)
      .filter(({ request, reply }) => request.term === this.term && reply?.voteGranted);
    const hasMajority = hasQuorum(
      [[TESTED_SERVER, ...this.#others.ids]],
      [TESTED_SERVER, ...new Set(votes.map(({ to }) => to))],
    );
    return hasMajority && this.isSilent && this.sent.delayed.every(({ reply }) => reply !== null);
  }

  /** Sends a client's command, and does not wait for anything. */
  sendCommand(): void {
    const command = commandForNode(this.submitted.length);
    this.submitted.push(command);
    this.#link.submit(command);
  }

  /** Sends a client's command. Resolves when the leader sends an entry after `index`. */
  async submit(term: number, index: number): Promise<SentAppendEntries> {
    this.sendCommand();
    const sent = await this.waitFor(() =>
      this.sent
        .appends(term)
        .find((one) => one.request.entries.length > 0 && lastIndexOf(one) > index),
    );
    if (sent === undefined) throw this.#explainMissingEntry(term);
    this.sent.show(sent);
    this.#others.note('S1 gets a command', 'S1 appends a client’s command and sends it out.');
    return sent;
  }

  #explainMissingEntry(term: number): UndecidedCaseError {
    if (this.traits.refusesCommands) return new RetryableCaseError(NO_NEW_ENTRY);
    if (this.term > term) return new UnexpectedStepDownError();
    if (this.sent.appends(term).some(({ reply }) => reply !== null))
      return new RetryableCaseError(NO_NEW_ENTRY);
    return new UnobservableRuleError(
      'Your node sent no new entry while its followers had not replied yet. A leader may wait for them, but that hides this rule.',
    );
  }

  /**
   * Waits until `isReached` holds, and returns false if the leader does not get there in time. The limit counts replies
   * from `follower` as well as time, so a slow machine does not change the result.
   */
  async reaches(term: number, follower: NodeId, isReached: () => boolean): Promise<boolean> {
    const replies = () =>
      this.sent.appends(term).filter(({ to, reply }) => to === follower && reply !== null).length;
    const until = this.now + 3 * this.longestTimeout;
    for (let trip = 0; trip < ROUND_TRIPS || this.now < until; trip++) {
      const before = replies();
      if (!(await this.waitFor(() => isReached() || replies() > before)))
        throw new UnexpectedStepDownError();
      // Wait briefly, so that a burst of requests counts as one round trip.
      if (await this.waitFor(isReached, this.shortestTimeout / 8)) return true;
    }
    return false;
  }

  /**
   * Waits for at least `ms`, and until the leader's requests must show how it reacts to what it has received. Time alone
   * proves nothing, because a busy machine may not have let it run. Resolves with false if it stops leading too early.
   */
  async awaitReaction(term: number, ms = 0): Promise<boolean> {
    const since = this.now;
    const before = this.sent.appends(term).length;
    const later = () => this.sent.appends(term).slice(before);
    const hasReacted = () =>
      this.#others.ids.some(
        (id) => later().filter(({ to }) => to === id).length >= ROUNDS_TO_REACT,
      );
    await this.sleep(ms);
    await this.waitFor(() => hasReacted() || this.term > term);
    // A leader that too few servers answer may step down after one or two heartbeats (D§6.2).
    return hasReacted() || later().some(({ at }) => at - since >= this.shortestTimeout / 4);
  }

  /** Gives the leader time to announce a commit, then returns the highest leaderCommit that it has sent in `term`. */
  async announcedCommit(term: number): Promise<number> {
    if (!(await this.awaitReaction(term, this.longestTimeout))) throw new UnexpectedStepDownError();
    const appends = this.sent.appends(term);
    const highest = appends.reduce((a, b) =>
      b.request.leaderCommit > a.request.leaderCommit ? b : a,
    );
    this.sent.show(highest);
    return highest.request.leaderCommit;
  }
}

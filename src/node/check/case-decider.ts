import { playAttempt, LONGEST_STALL, type Attempt, type AttemptPlan } from './attempt.js';
import { AttemptQueue } from './attempt-queue.js';
import { countsAsUndecided, type CaseOutcome } from './case-result.js';
import { playsOf, type Case } from './cases/case.js';
import { measureFollowerTimeout } from './cases/follower-timeouts.js';
import type { StartNode } from './node-under-test.js';
import { RetryBudget } from './retry-budget.js';

const MAX_ATTEMPTS = 6;
/** The number of times that a case must fail if a slow machine could have caused the failure. */
const FAILURES_FOR_PROOF = 3;
const FOLLOWER_TIMEOUT_SAMPLES = 10;

interface RetryLimits {
  readonly maxFailures: number;
  /** True if another attempt is still worth its time after an undecided one. */
  readonly isWorthRetrying: () => boolean;
}

/** Plays cases on fresh nodes, and remembers the node's timeouts in ms from one case to the next. */
export class TestCaseRunner {
  readonly #start: StartNode;
  readonly #concurrency: number;
  readonly #queue: AttemptQueue;
  readonly #budget = new RetryBudget();
  /** The node's election timeouts as a candidate, which the first case measures. */
  #electionTimeouts: readonly number[];
  /**
   * The node's election timeouts as a follower, or an empty list if measuring failed. Measuring is slow, so it starts
   * only when a timing-dependent case fails.
   */
  #followerTimeouts: Promise<readonly number[]> | null = null;

  constructor(start: StartNode, concurrency: number, electionTimeouts: readonly number[] = []) {
    this.#start = start;
    this.#concurrency = concurrency;
    this.#queue = new AttemptQueue(concurrency);
    this.#electionTimeouts = electionTimeouts;
  }

  /**
   * Runs the plays of a case, several at a time, until one fails. Returns the outcome of the first play that failed, or
   * else of the first that was undecided. A play that is left out comes last, so that it excuses no other play.
   */
  async decide(testCase: Pick<Case, keyof AttemptPlan>): Promise<CaseOutcome> {
    const plays = playsOf(testCase);
    const outcomes: (CaseOutcome | undefined)[] = [];
    const firstThatIs = (verdict: CaseOutcome['verdict']) =>
      outcomes.find((outcome) => outcome?.verdict === verdict);
    const firstThatPreventsPass = () =>
      firstThatIs('broken') ?? outcomes.find((outcome) => outcome && countsAsUndecided(outcome));
    // Once the node cannot pass any more, only a failure can change the outcome.
    const canPass = () => firstThatPreventsPass() === undefined;
    const waiting = plays.entries();
    const playInTurn = async () => {
      for (const [i, play] of waiting) {
        if (firstThatIs('broken')) return;
        const outcome = await this.#decidePlay({ ...testCase, play }, canPass);
        outcomes[i] = outcome.verdict === 'broken' ? { ...outcome, playIndex: i } : outcome;
      }
    };
    await runCopies(this.#concurrency, playInTurn);
    return firstThatPreventsPass() ?? firstThatIs('undecided') ?? { verdict: 'passed' };
  }

  /**
   * Runs a play, with retries if needed, and returns its outcome. A node's election timeout as a follower may differ
   * greatly from its timeout as a candidate. So after a failure that depends on timing, the follower timeout is
   * measured and the play runs again.
   */
  async #decidePlay(plan: AttemptPlan, isWorthRetrying: () => boolean): Promise<CaseOutcome> {
    const failureIsInDoubt = plan.dependsOnTiming && this.#electionTimeouts.length > 0;
    const limits = { maxFailures: FAILURES_FOR_PROOF, isWorthRetrying };
    const first = await this.#repeat(
      plan,
      null,
      failureIsInDoubt ? { ...limits, maxFailures: 1 } : limits,
    );
    if (first.timeouts) this.#electionTimeouts = first.timeouts;
    if (!failureIsInDoubt || first.isFinal || first.outcome.verdict !== 'broken')
      return first.outcome;
    this.#followerTimeouts ??= this.#measureFollowerTimeouts();
    return (await this.#repeat(plan, await this.#followerTimeouts, limits)).outcome;
  }

  /** Takes each sample on a fresh node. Resolves with an empty list unless all of them succeed. */
  async #measureFollowerTimeouts(): Promise<readonly number[]> {
    const plan: AttemptPlan = { servers: 3, play: measureFollowerTimeout };
    const limits = { maxFailures: FAILURES_FOR_PROOF, isWorthRetrying: () => true };
    const measure = async () => {
      const { outcome, timeouts = [] } = await this.#repeat(plan, null, limits);
      return outcome.verdict === 'passed' ? timeouts : [];
    };
    // Take one sample before the others, because a node that never times out makes each of them slow.
    const first = await measure();
    if (first.length === 0) return [];
    const all = first.concat(...(await runCopies(FOLLOWER_TIMEOUT_SAMPLES - 1, measure)));
    return all.length === FOLLOWER_TIMEOUT_SAMPLES ? all : [];
  }

  /**
   * Retries a play until an attempt is conclusive, and returns that attempt. If none is, returns the last undecided
   * attempt.
   */
  async #repeat(
    plan: AttemptPlan,
    followerTimeouts: readonly number[] | null,
    { maxFailures, isWorthRetrying }: RetryLimits,
  ): Promise<Attempt> {
    const undecided: Attempt[] = [];
    let failures = 0;
    while (failures + undecided.length < MAX_ATTEMPTS) {
      // Retry an undecided play alone, because on a busy machine, starting other nodes can disturb its timing.
      const last = undecided.at(-1);
      const isAlone = last !== undefined;
      const play = () => playAttempt(this.#start, plan, this.#electionTimeouts, followerTimeouts);
      const attempt = await this.#queue.run(last ? () => this.#retry(last, play) : play, {
        isAlone,
      });
      if (attempt === null) break;
      if (attempt.outcome.verdict === 'broken') failures++;
      if (attempt.isFinal || failures === maxFailures) return attempt;
      if (attempt.outcome.verdict === 'broken') continue;
      undecided.push(attempt);
      // Stop retrying if the attempts are slow, because running them alone would block all other cases for minutes.
      const lostTime = undecided.reduce((sum, { duration }) => sum + duration, 0);
      if ((isAlone && lostTime > LONGEST_STALL) || !isWorthRetrying()) break;
    }
    return undecided.at(-1) as Attempt;
  }

  /** Resolves with null if other retries have already failed for the same reason. */
  async #retry(last: Attempt, play: () => Promise<Attempt>): Promise<Attempt | null> {
    if (!this.#budget.allowsRetryOf(last)) return null;
    const attempt = await play();
    this.#budget.record(last, attempt);
    return attempt;
  }
}

/** Runs a task several times at once. Waits for all of them even after an error, so that no node is left running. */
async function runCopies<T>(count: number, task: () => Promise<T>): Promise<T[]> {
  const copies = Array.from({ length: count }, task);
  await Promise.allSettled(copies);
  return Promise.all(copies);
}

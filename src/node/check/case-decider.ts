import { AttemptQueue } from './attempt-queue.js';
import type { CaseOutcome } from './case-result.js';
import { RuleViolationError, RetryableCaseError, UndecidedCaseError } from './cases/case-errors.js';
import type { Case } from './cases/case.js';
import { measureFollowerTimeouts } from './cases/follower-timeouts.js';
import { SimulatedPeers } from './cases/other-servers.js';
import { startAndConnectRealNode } from './cases/real-link.js';
import { SentRequestInterceptor } from './cases/sent-requests.js';
import { TestedNode } from './cases/tested-node.js';
import { checkTexts } from './check-texts.js';
import { NoReplyError, type NodeUnderTest, type StartNode } from './node-under-test.js';

const MAX_ATTEMPTS = 6;
/** The number of times that a case must fail if a slow machine could have caused the failure. */
const FAILURES_FOR_PROOF = 3;
/** The longest delay, in ms, that a busy machine can explain. */
const LONGEST_STALL = 10_000;

type Play = Pick<Case, 'servers' | 'dependsOnTiming' | 'play'>;

interface Attempt {
  readonly outcome: CaseOutcome;
  /** True if the outcome is conclusive, and false if a retry could end differently. */
  readonly isFinal: boolean;
  /** The duration of the attempt, in ms. */
  readonly duration: number;
  /** The node's timeouts in ms, if the case measured them. */
  readonly timeouts?: readonly number[] | undefined;
}

/** Plays cases on fresh nodes, and remembers the node's timeouts in ms from one case to the next. */
export class TestCaseRunner {
  readonly #start: StartNode;
  readonly #queue: AttemptQueue;
  /** The node's election timeouts as a candidate, which the first case measures. */
  #electionTimeouts: readonly number[];
  /**
   * The node's election timeouts as a follower, or an empty list if measuring failed. Measuring is slow, so it starts
   * only when a timing-dependent case fails.
   */
  #followerTimeouts: Promise<readonly number[]> | null = null;

  constructor(start: StartNode, concurrency: number, electionTimeouts: readonly number[] = []) {
    this.#start = start;
    this.#queue = new AttemptQueue(concurrency);
    this.#electionTimeouts = electionTimeouts;
  }

  /**
   * Runs a case, with retries if needed, and returns its outcome. A node's election timeout as a follower may differ
   * greatly from its timeout as a candidate. So after a timing-dependent failure, the follower timeout is measured and
   * the case runs again.
   */
  async decide(testCase: Play): Promise<CaseOutcome> {
    const failureIsInDoubt = testCase.dependsOnTiming && this.#electionTimeouts.length > 0;
    const maxFailures = failureIsInDoubt ? 1 : FAILURES_FOR_PROOF;
    const { outcome, timeouts } = await this.#repeat(testCase, null, maxFailures);
    if (timeouts) this.#electionTimeouts = timeouts;
    if (!failureIsInDoubt || outcome.verdict !== 'broken') return outcome;
    this.#followerTimeouts ??= this.#repeat({ servers: 3, play: measureFollowerTimeouts }).then(
      (measured) => measured.timeouts ?? [],
    );
    return (await this.#repeat(testCase, await this.#followerTimeouts)).outcome;
  }

  /**
   * Retries a case until an attempt is conclusive, and returns that attempt. If none is, returns the last undecided
   * attempt.
   */
  async #repeat(
    testCase: Play,
    followerTimeouts: readonly number[] | null = null,
    maxFailures = FAILURES_FOR_PROOF,
  ): Promise<Attempt> {
    const undecided: Attempt[] = [];
    let failures = 0;
    while (failures + undecided.length < MAX_ATTEMPTS) {
      // Retry an undecided case alone, because on a busy machine, starting other cases' nodes can disturb its timing.
      const isAlone = undecided.length > 0;
      const play = () => this.#attempt(testCase, followerTimeouts);
      const attempt = await this.#queue.run(play, { isAlone });
      if (attempt.outcome.verdict === 'broken') failures++;
      if (attempt.isFinal || failures === maxFailures) return attempt;
      if (attempt.outcome.verdict === 'broken') continue;
      undecided.push(attempt);
      // Stop retrying if the attempts are slow, because running them alone would block all other cases for minutes.
      const lostTime = undecided.reduce((sum, { duration }) => sum + duration, 0);
      if (isAlone && lostTime > LONGEST_STALL) break;
    }
    return undecided.at(-1) as Attempt;
  }

  async #attempt(testCase: Play, followerTimeouts: readonly number[] | null): Promise<Attempt> {
    const others = new SimulatedPeers(testCase.servers);
    const sent = new SentRequestInterceptor();
    const link = await startAndConnectRealNode(this.#start, testCase.servers, others, (one) =>
      sent.add(one),
    );
    const node = new TestedNode(link, others, sent, this.#electionTimeouts, followerTimeouts);
    try {
      const timeouts = (await testCase.play(node, others)) ?? undefined;
      return { outcome: { verdict: 'passed' }, isFinal: true, duration: node.uptime, timeouts };
    } catch (error) {
      return { ...judgeError(error, testCase, node, link), duration: node.uptime };
    } finally {
      await link.stop();
    }
  }
}

const withoutVerdict = (reason: string): CaseOutcome => ({ verdict: 'undecided', reason });

/** Converts the error that ended an attempt into an outcome. Rethrows errors that should end the whole check. */
function judgeError(
  error: unknown,
  { dependsOnTiming }: Play,
  node: TestedNode,
  { withOutput }: Pick<NodeUnderTest, 'withOutput'>,
): Pick<Attempt, 'outcome' | 'isFinal'> {
  const broken = (observed: string, correct: string) =>
    ({ verdict: 'broken', observed, correct, exchanges: node.sent.evidence() }) as const;

  if (error instanceof NoReplyError) {
    const { reason, message } = error;
    if (reason === 'failed')
      return {
        outcome: { ...broken(message, checkTexts.mustReply), isCrash: true },
        isFinal: false,
      };
    if (reason === 'timed-out')
      return { outcome: withoutVerdict(withOutput(message)), isFinal: false };
    return { outcome: withoutVerdict(message), isFinal: true };
  }
  if (!(error instanceof RuleViolationError || error instanceof UndecidedCaseError)) throw error;
  // If the node has stopped sending, attach its output: a thread may have crashed while the process kept running.
  const sentence = node.isSilent ? withOutput(error.message) : error.message;
  if (error instanceof RuleViolationError)
    return { outcome: broken(sentence, error.correct), isFinal: !dependsOnTiming };
  if (!(error instanceof RetryableCaseError))
    return { outcome: withoutVerdict(sentence), isFinal: true };
  const awaited = node.isSilent ? node.sent.lastIfDelayed : undefined;
  if (awaited === undefined) return { outcome: withoutVerdict(sentence), isFinal: false };
  return {
    outcome: withoutVerdict(withOutput(checkTexts.waitsForPeer(awaited.to))),
    isFinal: node.patience > LONGEST_STALL,
  };
}

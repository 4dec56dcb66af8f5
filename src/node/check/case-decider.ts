import { AttemptQueue } from './attempt-queue.js';
import type { CaseOutcome } from './case-result.js';
import { BrokenRule, Disturbed, Undecided } from './cases/case-errors.js';
import type { Case } from './cases/case.js';
import { measureFollowerTimeouts } from './cases/follower-timeouts.js';
import { OtherServers } from './cases/other-servers.js';
import { startRealLink } from './cases/real-link.js';
import { SentRequests } from './cases/sent-requests.js';
import { TestedNode } from './cases/tested-node.js';
import { checkTexts } from './check-texts.js';
import { NoReplyError, type NodeUnderTest, type StartNode } from './node-under-test.js';

const MAX_ATTEMPTS = 6;
/** For a failure that the machine could have caused. */
const FAILURES_FOR_PROOF = 3;
/** In ms. A busy machine does not explain a longer silence. */
const LONGEST_STALL = 10_000;

type Play = Pick<Case, 'servers' | 'dependsOnTiming' | 'play'>;

interface Attempt {
  readonly outcome: CaseOutcome;
  /** False if another attempt could end differently. */
  readonly isFinal: boolean;
  /** In ms. */
  readonly duration: number;
  /** In ms, if the case has measured them. */
  readonly timeouts?: readonly number[] | undefined;
}

/** Plays cases on fresh nodes, and remembers the node's timeouts in ms from one case to the next. */
export class CaseDecider {
  readonly #start: StartNode;
  readonly #queue: AttemptQueue;
  /** As a candidate. The first case measures them. */
  #electionTimeouts: readonly number[];
  /** Measuring them takes time, so it starts only when a case that depends on timing fails. Empty if it failed. */
  #followerTimeouts: Promise<readonly number[]> | null = null;

  constructor(start: StartNode, concurrency: number, electionTimeouts: readonly number[] = []) {
    this.#start = start;
    this.#queue = new AttemptQueue(concurrency);
    this.#electionTimeouts = electionTimeouts;
  }

  /**
   * A follower may wait much longer or shorter than a candidate, so a failure that depends on timing counts only once
   * both are measured.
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

  /** Returns the attempt that decides the case, or else the last one without a verdict. */
  async #repeat(
    testCase: Play,
    followerTimeouts: readonly number[] | null = null,
    maxFailures = FAILURES_FOR_PROOF,
  ): Promise<Attempt> {
    const undecided: Attempt[] = [];
    let failures = 0;
    while (failures + undecided.length < MAX_ATTEMPTS) {
      // On a busy machine, starting the other cases' nodes takes long enough to disturb a case.
      const isAlone = undecided.length > 0;
      const play = () => this.#attempt(testCase, followerTimeouts);
      const attempt = await this.#queue.run(play, { isAlone });
      if (attempt.outcome.verdict === 'broken') failures++;
      if (attempt.isFinal || failures === maxFailures) return attempt;
      if (attempt.outcome.verdict === 'broken') continue;
      undecided.push(attempt);
      // Repeating long attempts alone would hold up all other cases for minutes.
      const lostTime = undecided.reduce((sum, { duration }) => sum + duration, 0);
      if (isAlone && lostTime > LONGEST_STALL) break;
    }
    return undecided.at(-1) as Attempt;
  }

  async #attempt(testCase: Play, followerTimeouts: readonly number[] | null): Promise<Attempt> {
    const others = new OtherServers(testCase.servers);
    const sent = new SentRequests();
    const link = await startRealLink(this.#start, testCase.servers, others, (one) => sent.add(one));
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

/** Rethrows an error that ends the whole check. */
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
  if (!(error instanceof BrokenRule || error instanceof Undecided)) throw error;
  // A process can outlive the thread that crashed, so only its output explains a silence.
  const sentence = node.isSilent ? withOutput(error.message) : error.message;
  if (error instanceof BrokenRule)
    return { outcome: broken(sentence, error.correct), isFinal: !dependsOnTiming };
  if (!(error instanceof Disturbed)) return { outcome: withoutVerdict(sentence), isFinal: true };
  const awaited = node.isSilent ? node.sent.lastIfDelayed : undefined;
  if (awaited === undefined) return { outcome: withoutVerdict(sentence), isFinal: false };
  return {
    outcome: withoutVerdict(withOutput(checkTexts.waitsForPeer(awaited.to))),
    isFinal: node.patience > LONGEST_STALL,
  };
}

import type { AttemptQueue } from './attempt-queue.js';
import type { CaseOutcome } from './case-result.js';
import { BrokenRule, Disturbed, Undecided } from './cases/case-errors.js';
import type { Case } from './cases/case.js';
import { OtherServers } from './cases/other-servers.js';
import { startRealLink } from './cases/real-link.js';
import { SentRequests } from './cases/sent-requests.js';
import { TestedNode } from './cases/tested-node.js';
import { NoReplyError, type StartNode } from './node-under-test.js';

const MAX_ATTEMPTS = 6;
/** For a failure that the machine could have caused. */
const FAILURES_FOR_PROOF = 3;

/** The node's election timeouts in ms, which the first case measures. */
export interface LearnedTimers {
  electionTimeouts: readonly number[];
}

interface Attempt {
  readonly outcome: CaseOutcome;
  /** False if another attempt could end differently. */
  readonly isFinal: boolean;
}

/** Plays a case on fresh nodes until its outcome is certain, or the attempts are used up. */
export async function decideCase(
  testCase: Case,
  start: StartNode,
  timers: LearnedTimers,
  queue: AttemptQueue,
): Promise<CaseOutcome> {
  let failures = 0;
  let reason = '';
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    // On a busy machine, starting the other cases' nodes takes long enough to disturb a case.
    const isAlone = attempts > failures;
    const { outcome, isFinal } = await queue.run(() => attemptCase(testCase, start, timers), {
      isAlone,
    });
    if (outcome.verdict === 'broken') failures++;
    if (isFinal || failures === FAILURES_FOR_PROOF) return outcome;
    if (outcome.verdict === 'undecided') reason = outcome.reason;
  }
  return { verdict: 'undecided', reason };
}

async function attemptCase(
  testCase: Case,
  start: StartNode,
  timers: LearnedTimers,
): Promise<Attempt> {
  const others = new OtherServers(testCase.servers);
  const sent = new SentRequests();
  const link = await startRealLink(start, testCase.servers, others, (request) => sent.add(request));
  const node = new TestedNode(link, others, sent, timers.electionTimeouts);
  const broken = (observed: string, correct: string): CaseOutcome => ({
    verdict: 'broken',
    observed,
    correct,
    exchanges: sent.evidence(),
  });
  try {
    await testCase.play(node, others);
    timers.electionTimeouts = node.electionTimeouts;
    return { outcome: { verdict: 'passed' }, isFinal: true };
  } catch (error) {
    if (error instanceof BrokenRule)
      return { outcome: broken(error.message, error.correct), isFinal: !testCase.dependsOnTiming };
    if (error instanceof NoReplyError && error.reason === 'failed') {
      const correct = 'A server replies to every request, also to one that it must reject.';
      return { outcome: broken(error.message, correct), isFinal: false };
    }
    if (!(error instanceof Undecided || error instanceof NoReplyError)) throw error;
    const isFinal =
      error instanceof NoReplyError ? error.reason === 'no-route' : !(error instanceof Disturbed);
    return { outcome: { verdict: 'undecided', reason: error.message }, isFinal };
  } finally {
    await link.stop();
  }
}

import { countsAsUndecided, type CaseExchange, type CaseOutcome } from './case-result.js';
import {
  RuleViolationError,
  RetryableCaseError,
  SilentLeaderError,
  UndecidedCaseError,
} from './cases/case-errors.js';
import type { Case, Play } from './cases/case.js';
import { SimulatedPeers } from './cases/other-servers.js';
import { startAndConnectRealNode } from './cases/real-link.js';
import { SentRequestInterceptor } from './cases/sent-requests.js';
import { TestedNode } from './cases/tested-node.js';
import { quantile } from './cases/timing.js';
import { checkTexts } from './check-texts.js';
import { findWrongMessage, type WrongMessage } from './messages/judge-messages.js';
import {
  NoReplyError,
  ProgramError,
  type NodeUnderTest,
  type StartNode,
} from './node-under-test.js';

/** The longest delay, in ms, that a busy machine can explain. */
export const LONGEST_STALL = 10_000;
/** The checker's own work, such as starting a process, can block it this long even on an idle machine. */
const OWN_WORK_MS = 50;
const EXCHANGES_IN_REPORT = 8;

export interface AttemptPlan extends Pick<Case, 'servers' | 'isSizeOptional' | 'dependsOnTiming'> {
  readonly play: Play;
}

interface Judgement {
  readonly outcome: CaseOutcome;
  /** True if the outcome is conclusive, and false if a retry could end differently. */
  readonly isFinal: boolean;
}

export interface Attempt extends Judgement {
  /** The duration of the attempt, in ms. */
  readonly duration: number;
  /** True if the checker itself could not run for so long that it may have changed the outcome. */
  readonly hasStalled: boolean;
  /** The node's timeouts in ms, if the play measured them. */
  readonly timeouts: readonly number[] | undefined;
}

const STALLED: Judgement = {
  outcome: { verdict: 'undecided', reason: checkTexts.stalled, isDueToStall: true },
  isFinal: false,
};

/** Runs a play once on a fresh node, and judges both the play's own checks and every message. */
export async function playAttempt(
  start: StartNode,
  plan: AttemptPlan,
  electionTimeouts: readonly number[],
  followerTimeouts: readonly number[] | null,
): Promise<Attempt> {
  try {
    return await startAndPlay(start, plan, electionTimeouts, followerTimeouts);
  } catch (error) {
    if (!(plan.isSizeOptional && error instanceof ProgramError)) throw error;
    const outcome = leftOutForSize(plan, error.message);
    return { outcome, isFinal: true, duration: 0, hasStalled: false, timeouts: undefined };
  }
}

async function startAndPlay(
  start: StartNode,
  plan: AttemptPlan,
  electionTimeouts: readonly number[],
  followerTimeouts: readonly number[] | null,
): Promise<Attempt> {
  const others = new SimulatedPeers(plan.servers);
  const sent = new SentRequestInterceptor();
  const link = await startAndConnectRealNode(start, plan.servers, others, (one) => sent.add(one));
  const node = new TestedNode(link, others, sent, electionTimeouts, followerTimeouts);
  let ofPlay: Judgement = { outcome: { verdict: 'passed' }, isFinal: true };
  let timeouts: readonly number[] | undefined;
  let duration: number;
  try {
    timeouts = (await plan.play(node, others)) ?? undefined;
  } catch (error) {
    ofPlay = judgeError(error, plan, node, link);
  } finally {
    duration = node.uptime;
    await link.stop();
  }
  // While the checker stalls, the node's timers go on. An election can then hide a mistake, or look like one.
  // The first case is judged by its own measurement, because all other cases rely on that.
  const isFirst = electionTimeouts.length === 0;
  const shortestTimeout = isFirst ? quantile(timeouts ?? [Infinity], 0) : node.shortestTimeout;
  const toleratedStallMs = Math.max(OWN_WORK_MS, shortestTimeout / 2);
  const hasStalled = link.longestStall() > toleratedStallMs;
  const measured = { duration, hasStalled, timeouts };
  const wrong = findWrongMessage(link.transcript, plan.servers, link.traits.commands);
  if (wrong !== null)
    return { outcome: describeWrongMessage(wrong, ofPlay, node), isFinal: true, ...measured };
  const judgement = plan.isSizeOptional ? excuseSize(plan, ofPlay) : ofPlay;
  const { outcome, isFinal } = judgement;
  const isInDoubt = outcome.verdict === 'broken' ? !isFinal : !countsAsUndecided(outcome);
  return { ...(hasStalled && isInDoubt ? STALLED : judgement), ...measured };
}

/**
 * Leaves a play out if it may only show that the program does not support this number of servers. A play that a busy
 * machine may have disturbed stays undecided.
 */
function excuseSize(plan: AttemptPlan, judgement: Judgement): Judgement {
  const { outcome, isFinal } = judgement;
  if (outcome.verdict === 'broken')
    return { outcome: leftOutForSize(plan, outcome.observed), isFinal };
  if (outcome.verdict === 'passed' || !isFinal) return judgement;
  return { outcome: leftOutForSize(plan, outcome.reason), isFinal };
}

const leftOutForSize = ({ servers }: AttemptPlan, observed: string): CaseOutcome => ({
  verdict: 'undecided',
  reason: checkTexts.optionalSize(servers, observed),
  isLeftOut: true,
});

/** If the play has failed on the same message, its own sentences are used, because they know the circumstances. */
function describeWrongMessage(
  { observed, event, exchanges, refersTo, ...violation }: WrongMessage,
  { outcome }: Judgement,
  node: TestedNode,
): CaseOutcome {
  if (outcome.verdict === 'broken' && !outcome.isCrash && node.sent.shown.at(-1) === event.exchange)
    return outcome;
  const { step } = event;
  return {
    verdict: 'broken',
    ...violation,
    observed: inSituation(node, observed, step),
    exchanges: lastDistinct(exchanges, refersTo),
    step,
  };
}

/** Puts the description of the situation up to a step before a sentence. */
const inSituation = ({ situation }: TestedNode, observed: string, upTo = Infinity): string =>
  [...situation.flatMap(({ sentence, step }) => (step <= upTo ? sentence : [])), observed].join(
    ' ',
  );

/**
 * Returns the last few exchanges for the report, and the one that its sentence refers to. Of identical exchanges, only
 * the last is kept.
 */
function lastDistinct(
  exchanges: readonly CaseExchange[],
  refersTo?: CaseExchange,
): readonly CaseExchange[] {
  const distinct = new Map<string, CaseExchange>();
  for (const exchange of exchanges.map(copyOf)) {
    const key = JSON.stringify(exchange);
    distinct.delete(key);
    distinct.set(key, exchange);
  }
  const pinned = refersTo && JSON.stringify(copyOf(refersTo));
  return [...distinct]
    .filter(([key], i) => key === pinned || i >= distinct.size - EXCHANGES_IN_REPORT)
    .map(([, exchange]) => exchange);
}

const copyOf = ({ from, to, path, request, reply, isAfterRestart }: CaseExchange): CaseExchange =>
  ({ from, to, path, request, reply, isAfterRestart }) as CaseExchange;

const withoutVerdict = (reason: string): CaseOutcome => ({ verdict: 'undecided', reason });

/** Converts the error that ended a play into an outcome. Rethrows errors that should end the whole check. */
function judgeError(
  error: unknown,
  { dependsOnTiming }: AttemptPlan,
  node: TestedNode,
  { withOutput }: Pick<NodeUnderTest, 'withOutput'>,
): Judgement {
  const broken = (observed: string, correct: string) =>
    ({
      verdict: 'broken',
      observed: inSituation(node, observed),
      correct,
      exchanges: lastDistinct(node.sent.shown),
    }) as const;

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
  if (error instanceof RuleViolationError) {
    const { correct, details } = error;
    const isFinal = !dependsOnTiming && !(error instanceof SilentLeaderError);
    return { outcome: { ...broken(sentence, correct), ...details }, isFinal };
  }
  const outcome = {
    ...withoutVerdict(sentence),
    ...(error.isLeftOut && { isLeftOut: true as const }),
  };
  if (!(error instanceof RetryableCaseError)) return { outcome, isFinal: true };
  const awaited = node.isSilent ? node.sent.lastIfDelayed : undefined;
  if (awaited === undefined) return { outcome, isFinal: false };
  return {
    outcome: withoutVerdict(withOutput(checkTexts.waitsForPeer(awaited.to))),
    isFinal: node.patience > LONGEST_STALL,
  };
}

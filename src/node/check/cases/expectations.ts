import type { RequestVote } from '../../../core/raft/messages.js';
import type { NodeId } from '../../../core/raft/node.js';
import { FIGURE_2_RULES, type LastLogIndexAndTerm as LastEntry } from '../../../core/raft/rules.js';
import type { VoteExchange } from '../../../core/simulation/exchange.js';
import { RetryableCaseError, UndecidedCaseError, UnexpectedStepDownError } from './case-errors.js';
import { awaitElectionInSilence } from './follower-timeouts.js';
import {
  isSentAppendEntries,
  isVoteRequest,
  lastIndexOf,
  type NetworkAction,
  type RequestToNode,
  type SentAppendEntries,
} from './node-link.js';
import type { TestedNode } from './tested-node.js';

/* Checks that a node does what it must. A slow machine can make them fail, so their cases set `dependsOnTiming`. */

/** The number of timely votes that a node must ignore, while it keeps starting elections, before the case fails. */
const IGNORED_VOTES_FOR_PROOF = 6;

/**
 * Delivers a vote request to a node that has not voted for another server in its term. `ownElection` is the node's
 * last RequestVote. It shows the node's log, and that the node has no leader to protect (D§4.2.3).
 */
export async function expectFairVote(
  node: TestedNode,
  asking: VoteExchange,
  ownElection: RequestVote,
): Promise<void> {
  const { from, request } = asking;
  const reply = await node.receive(asking, { isReplyLost: true });
  const [theirs, own] = [request, ownElection].map(({ lastLogIndex, lastLogTerm }) => ({
    index: lastLogIndex,
    term: lastLogTerm,
  })) as [LastEntry, LastEntry];
  node.expect(
    reply.voteGranted || !FIGURE_2_RULES.isUpToDate(theirs, own),
    `Your node refused ${from}, although it had voted for no other server in that term and ${describeLogs(theirs, own)}.`,
    'A server clears votedFor when its term rises. It grants its vote if votedFor is empty or names this candidate, unless the candidate’s log is behind its own.',
  );
  node.expect(
    reply.term === request.term,
    'Your node replied to a candidate with an older term than the candidate’s.',
    'A server adopts a higher term first, even if it then refuses its vote, and replies with its currentTerm.',
  );
}

function describeLogs(theirs: LastEntry, own: LastEntry): string {
  if (theirs.term > own.term) return 'the candidate’s log ends in a later term';
  if (theirs.index > own.index) return 'the candidate’s log is longer and ends in the same term';
  return own.index === 0 ? 'both logs are empty' : 'both logs are the same';
}

/** Counts the node's elections after `term` in which `voters` voted well before it started the next election. */
function countTimelyElections(node: TestedNode, term: number, voters: readonly NodeId[]): number {
  const timely = node.sent.all.filter(isVoteRequest).filter(({ request, reply, at }) => {
    const next = node.sent.firstAfter(request.term, isVoteRequest)?.at ?? Infinity;
    return request.term > term && reply?.voteGranted && next - at > node.shortestTimeout / 2;
  });
  const termsOf = (voter: NodeId) =>
    timely.flatMap(({ to, request }) => (to === voter ? request.term : []));
  const terms = new Set(timely.map(({ request }) => request.term));
  return [...terms].filter((one) => voters.every((voter) => termsOf(voter).includes(one))).length;
}

export interface Election {
  readonly voters: readonly NodeId[];
  readonly actionFor?: (sent: SentAppendEntries) => NetworkAction;
  readonly otherVoteRequests?: NetworkAction | undefined;
}

/** Expects the node to start an election, to win it with `voters`, and to send AppendEntries. Resolves with its term. */
export async function expectToLead(
  node: TestedNode,
  { voters, actionFor = () => 'drop', otherVoteRequests }: Election,
  observed: string,
  correct = 'A candidate with votes from a majority becomes leader, and sends AppendEntries to every server at once.',
): Promise<number> {
  const { term } = node;
  const run = () => node.runForLeader(actionFor, voters, otherVoteRequests);
  await run();
  node.expect(
    node.term > term,
    'Your node heard from no leader for several election timeouts, but started no election.',
    'Every server but the leader has a running election timer. A leader that steps down starts it again, and so does a server that restarts.',
  );
  const findFirst = () => node.sent.firstAfter(term, isSentAppendEntries);
  // Try again before failing, because on a busy machine the votes can repeatedly arrive after the node's next timeout.
  if (findFirst() === undefined) {
    const termBefore = node.term;
    await run();
    const needed = node.term === termBefore ? 1 : IGNORED_VOTES_FOR_PROOF;
    if (findFirst() === undefined && countTimelyElections(node, term, voters) < needed)
      throw new RetryableCaseError('Your node did not get its votes in time.');
  }
  const first = findFirst();
  node.expect(first !== undefined, observed, correct);
  return (first as SentAppendEntries).request.term;
}

export const IDLE_HEARTBEATS =
  'A leader repeats its AppendEntries to every server while it is idle, so that followers do not time out.';

/** Expects the leader of `term` to go on sending to S2, which must be replying, once it has nothing new to say. */
export async function expectIdleHeartbeats(
  node: TestedNode,
  term: number,
  observed: string,
): Promise<void> {
  const count = () => node.sent.appends(term).filter(({ to }) => to === 'S2').length;
  await node.sleep(node.shortestTimeout);
  const before = count();
  await node.waitFor(() => count() > before || node.term > term);
  if (node.term > term) throw new UnexpectedStepDownError();
  node.expect(count() > before, observed, IDLE_HEARTBEATS, {
    brokenRule: { title: 'Keeps sending heartbeats', rule: 'Leaders 1' },
  });
}

/** True if the leader's leaderCommit reaches `index` while a follower keeps replying. */
export function announcesCommitIndex(
  node: TestedNode,
  term: number,
  index: number,
  follower: NodeId = 'S2',
): Promise<boolean> {
  return node.reaches(term, follower, () =>
    node.sent.appends(term).some(({ request }) => request.leaderCommit >= index),
  );
}

/**
 * Says why the time between two requests was too long for the node's shortest timeout. Times have their own line, because
 * cases with the same first line are grouped.
 */
function explainSilence(node: TestedNode, delay: number, slowestReply: number): string {
  if (delay < node.longestTimeout / 8)
    return `Some of your node’s elections follow each other too closely for this case.\nThey were as little as ${Math.round(node.shortestTimeout)} ms apart.`;
  return slowestReply < delay / 3
    ? 'The checker could not send its requests in time.'
    : `Your node’s replies arrived too late for this case.\nIts slowest reply took ${Math.round(slowestReply)} ms, and its shortest timeout was ${Math.round(node.shortestTimeout)} ms.`;
}

/** True if the node starts an election although requests keep arriving, for `timeouts` of its longest timeouts. */
async function timesOutDespite(
  node: TestedNode,
  nextRequest: () => RequestToNode,
  timeouts: number,
): Promise<boolean> {
  const interval = node.shortestTimeout / 8;
  let previousSentAt = node.now;
  let longestSilence = 0;
  let slowestReply = 0;
  /** Any later term in a RequestVote shows a timeout after the first request. */
  let firstTerm: number | undefined;
  // Limit the number of requests instead of the elapsed time, so that a stalled node does not fail the case.
  for (let waited = 0; waited < timeouts * node.longestTimeout; waited += interval) {
    const next = nextRequest();
    firstTerm ??= Math.max(node.term, next.request.term);
    const sentAt = node.now;
    const reply = await node.receive(next, { isReplyLost: true, mayTimeOut: true });
    slowestReply = Math.max(slowestReply, node.now - sentAt);
    longestSilence = Math.max(longestSilence, node.now - previousSentAt);
    previousSentAt = sentAt;
    if (node.sent.highestTerm > firstTerm || reply.term > Math.max(firstTerm, next.request.term)) {
      // After a long silence, a node times out whether or not the requests reset its timer.
      if (longestSilence > node.shortestTimeout / 2)
        throw new RetryableCaseError(explainSilence(node, longestSilence - interval, slowestReply));
      if (waited === 0)
        throw new RetryableCaseError('Your node timed out before the first request arrived.');
      return true;
    }
    await node.sleep(interval);
  }
  return false;
}

const TIMER_RESETS =
  'A server resets its election timer when it grants a vote, and for every AppendEntries from the current leader, even one that is empty or does not match its log. A reset cancels the previous timeout.';

export async function expectTimerReset(
  node: TestedNode,
  nextRequest: () => RequestToNode,
  requests: string,
  correct = TIMER_RESETS,
): Promise<void> {
  node.expect(
    !(await timesOutDespite(node, nextRequest, 2)),
    `Your node started an election although it kept ${requests}.`,
    correct,
  );
}

export async function expectNoTimerReset(
  node: TestedNode,
  nextRequest: () => RequestToNode,
  requests: string,
): Promise<void> {
  const hasTimedOut = await timesOutDespite(node, nextRequest, 5);
  // The requests are to blame only if the node times out without them.
  if (!hasTimedOut && !(await awaitElectionInSilence(node, node.term)))
    throw new UndecidedCaseError(
      'Your node started no election, neither while the requests of this case arrived nor after they had stopped.',
    );
  node.expect(
    hasTimedOut,
    `Your node started no election for as long as it kept ${requests}.`,
    'Only a granted vote or the current leader resets the election timer. Otherwise a server that cannot lead delays those that can.',
  );
}

/** True if the leader of `term` brings a follower's log up to `index`. Throws if the follower's hints may be at fault. */
export async function repairs(
  node: TestedNode,
  term: number,
  follower: NodeId,
  index: number,
): Promise<boolean> {
  if (await node.reaches(term, follower, () => hasConfirmed(node, term, follower, index)))
    return true;
  const [hint] = node.traits.unknownHints;
  if (hint === undefined) return false;
  throw new UndecidedCaseError(
    `Your node’s hints were not tested. It did not repair a follower, but the checker cannot imitate the field ${JSON.stringify(hint)} of its rejections.`,
  );
}

/** Expects the leader of `term` to bring a follower's log up to `index`. */
export async function expectRepair(
  node: TestedNode,
  term: number,
  follower: NodeId,
  index: number,
): Promise<void> {
  node.expect(
    await repairs(node, term, follower, index),
    `Your node was leader, but never sent ${follower} all the entries that it lacks.`,
    'After a rejection, a leader lowers nextIndex, by one or as the reply’s hints say, and retries until the logs match.',
  );
}

const hasConfirmed = (node: TestedNode, term: number, follower: NodeId, index: number) =>
  node.sent
    .appends(term)
    .some((sent) => sent.to === follower && sent.reply?.success && lastIndexOf(sent) >= index);

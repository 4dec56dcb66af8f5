import { RetryableCaseError } from './case-errors.js';
import { isVoteRequest, type SentVoteRequest } from './node-link.js';
import type { TestedNode } from './tested-node.js';
import { msBetweenCalls, quantile } from './timing.js';

/** It is the same for each election, in case the node draws a random number for each request. */
const PINGS_PER_ELECTION = 4;

/** A candidate's election timeouts, and how long its replies took meanwhile. Times are in ms. */
export interface MeasuredTimeouts {
  readonly timeouts: readonly number[];
  readonly replyTimes: readonly number[];
}

/**
 * Measures the times between the node's next elections. It also times the node's replies between them, because a busy
 * machine delays its timers about as much.
 */
export async function measureTimeouts(node: TestedNode, count: number): Promise<MeasuredTimeouts> {
  const { length: start } = node.sent.all;
  const elections: SentVoteRequest[] = [];
  const replyTimes: number[] = [];
  const findNext = () =>
    node.sent.all
      .slice(start)
      .filter(isVoteRequest)
      .find(({ request }) => request.term > (elections.at(-1)?.request.term ?? 0));
  for (;;) {
    const election = await node.waitFor(findNext);
    if (election === undefined)
      throw new RetryableCaseError('Your node did not start another election.');
    node.noteElection(election);
    if (elections.push(election) > count)
      return { timeouts: msBetweenCalls(elections), replyTimes };
    for (let i = 0; i < PINGS_PER_ELECTION; i++) {
      await node.sleep(node.shortestTimeout / 8);
      const sentAt = node.now;
      await node.ping();
      replyTimes.push(node.now - sentAt);
    }
  }
}

/** How much longer the slow replies took than the fast ones, in ms. */
export const noiseIn = (replyTimes: readonly number[]): number =>
  quantile(replyTimes, 0.95) - quantile(replyTimes, 0.05);

import { RetryableCaseError, UndecidedCaseError } from './case-errors.js';
import { isVoteRequest, type SentVoteRequest } from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/**
 * How long to wait, at least, for a follower to time out, in ms. A candidate's timeouts are no guide, because they may
 * be much shorter.
 */
const LONGEST_WAIT = 15_000;

/** Sends the node nothing, and resolves with its first election after `term`, or with undefined if it starts none. */
export const awaitElectionInSilence = (
  node: TestedNode,
  term: number,
  ms = LONGEST_WAIT,
): Promise<SentVoteRequest | undefined> =>
  node.waitFor(() => node.sent.firstAfter(term, isVoteRequest), Math.max(ms, node.patience));

/**
 * Measures the time in ms from a leader's heartbeat to the node's next election. Needs three servers. It takes only one
 * sample, because a node that never cancels its timer would time out sooner with each further heartbeat.
 */
export async function measureFollowerTimeout(
  node: TestedNode,
  others: SimulatedPeers,
): Promise<number[]> {
  const electionAfter = async (term: number) => {
    const election = await awaitElectionInSilence(node, term);
    if (election === undefined)
      throw new UndecidedCaseError('As a follower, your node did not time out.');
    return election;
  };
  // Wait for an election first, so that the timer is fresh even if heartbeats do not reset it.
  await electionAfter(node.term);
  const term = node.freshTerm();
  others.elect('S2', term);
  const heartbeat = others.heartbeat('S2');
  const sentAt = node.now;
  const reply = await node.receive(heartbeat, { mayTimeOut: true });
  if (!reply.success) throw new RetryableCaseError('Your node rejected a heartbeat.');
  return [(await electionAfter(term)).at - sentAt];
}

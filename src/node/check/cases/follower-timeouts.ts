import { RetryableCaseError, UndecidedCaseError } from './case-errors.js';
import { isVoteRequest } from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

const SAMPLES = 10;
/**
 * How long to wait, at least, for a follower to time out, in ms. A candidate's timeouts are no guide, because they may
 * be much shorter.
 */
const LONGEST_WAIT = 15_000;

/** Measures the times in ms from a leader's heartbeat to the node's next election. Needs three servers. */
export async function measureFollowerTimeouts(
  node: TestedNode,
  others: SimulatedPeers,
): Promise<number[]> {
  const electionAfter = async (term: number) => {
    const election = await node.waitFor(
      () => node.sent.firstAfter(term, isVoteRequest),
      Math.max(LONGEST_WAIT, node.patience),
    );
    if (election === undefined)
      throw new UndecidedCaseError('As a follower, your node did not time out.');
    return election;
  };
  // Wait for an election first, so that the first sample starts with a fresh timer even if heartbeats do not reset the
  // timer.
  await electionAfter(node.term);
  const timeouts: number[] = [];
  while (timeouts.length < SAMPLES) {
    const term = node.freshTerm();
    others.elect('S2', term);
    const heartbeat = others.heartbeat('S2');
    const sentAt = node.now;
    const reply = await node.receive(heartbeat, { mayTimeOut: true });
    if (!reply.success) throw new RetryableCaseError('Your node rejected a heartbeat.');
    timeouts.push((await electionAfter(term)).at - sentAt);
  }
  return timeouts;
}

/*
 * Many servers add hints to a rejection, so that the leader can skip a whole term (§5.3). Figure 2 does not define them, so
 * the node plays both sides. First it has S2's log, and rejects a leader at every index. Then it gets that leader's log and
 * is elected, and S2 rejects its requests with the same hints.
 */
import type { Rejection } from '../node-under-test.js';
import { UnobservableRuleError } from './case-errors.js';
import type { Case, Play } from './case.js';
import { repairs } from './expectations.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

interface Conflict {
  /** Completes the sentence "Your node never repaired S2's log, which …". */
  readonly description: string;
  /** The numbers of entries that both logs start with, and that only the follower or only the leader has. */
  readonly shared: number;
  readonly ofFollower: number;
  readonly ofLeader: number;
  /** True if the follower's own entries have the term of the shared ones. */
  readonly continuesTerm?: true;
}

const CONFLICTS: readonly Conflict[] = [
  { description: 'lacks its last entries', shared: 2, ofFollower: 0, ofLeader: 2 },
  { description: 'is shorter, and ends in another term', shared: 2, ofFollower: 2, ofLeader: 3 },
  { description: 'is longer, and ends in another term', shared: 2, ofFollower: 4, ofLeader: 2 },
  {
    description: 'has more entries from a term that both have',
    shared: 2,
    ofFollower: 2,
    ofLeader: 2,
    continuesTerm: true,
  },
  { description: 'differs from the first entry on', shared: 0, ofFollower: 2, ofLeader: 2 },
];

const [FOLLOWER, LEADER] = ['S2', 'S3'];
const VOTERS = ['S4', 'S5'];

/** Gives the node and S2 the follower's log, and elects S3 with the leader's. */
async function createConflict(
  node: TestedNode,
  others: SimulatedPeers,
  conflict: Conflict,
): Promise<void> {
  const { shared, ofFollower, ofLeader, continuesTerm } = conflict;
  const append = async (count: number) => {
    others.write(FOLLOWER, count);
    if (count > 0) await node.store(FOLLOWER);
  };
  others.elect(FOLLOWER, node.freshTerm());
  await append(shared);
  if (shared > 0) others.replicate(FOLLOWER, [LEADER]);
  if (!continuesTerm) others.elect(FOLLOWER, node.freshTerm());
  await append(ofFollower);
  others.elect(LEADER, node.freshTerm(), VOTERS);
  // The node never gets the last entry. It stands for the no-op with which the node may start its term.
  others.write(LEADER, ofLeader + 1);
  others.elect(LEADER, node.freshTerm(), VOTERS);
}

/** Lets S3 go back one entry at a time, and returns the node's rejections. */
async function collectRejections(
  node: TestedNode,
  others: SimulatedPeers,
  count: number,
): Promise<Rejection[]> {
  const rejections: Rejection[] = [];
  const ask = () => (rejections.length === 0 ? others.heartbeat(LEADER) : others.entries(LEADER));
  while (rejections.length < count) {
    // Ask twice, because a follower may delete the conflicting entry, and give a better hint the next time.
    await node.receive(ask(), { isReplyLost: true });
    const asking = ask();
    rejections.push({ request: asking.request, reply: await node.receive(asking) });
  }
  return rejections;
}

const playConflict =
  (conflict: Conflict): Play =>
  async (node, others) => {
    const length = conflict.shared + conflict.ofLeader;
    await createConflict(node, others, conflict);
    others.hintsToCopy.set(FOLLOWER, await collectRejections(node, others, conflict.ofLeader + 1));
    await node.receive(others.entries(LEADER, length));
    const term = await node.lead(
      ({ to }) => (to === FOLLOWER || to === 'S4' ? 'deliver' : 'drop'),
      VOTERS,
    );
    const isRepaired = await repairs(node, term, FOLLOWER, length);
    const requests = node.sent.appends(term).filter(({ to }) => to === FOLLOWER);
    node.sent.showOnly(requests);
    node.expect(
      isRepaired,
      `Your node never repaired S2’s log, which ${conflict.description}. S2 replied as your node had done with that log.`,
      'After a rejection, the next request must start earlier. Check both sides of any hints: what the follower reports for a conflict, and where the leader continues.',
    );
    if (requests.some(({ request, reply }) => !reply?.success && request.prevLogIndex > length + 1))
      throw new UnobservableRuleError(
        'Your node’s hints were not tested, because it starts its term with several entries of its own.',
      );
  };

export const CONFLICT_REPAIR_CASE: Case = {
  name: 'repairs-conflict',
  stage: 'leader',
  title: 'Repairs a conflict, with its own hints if it has any',
  rule: 'Leaders 3; §5.3',
  servers: 5,
  needs: ['repairs-follower', 'wrong-previous-term', 'conflict'],
  dependsOnTiming: true,
  play: CONFLICTS.map(playConflict),
};

import { UndecidedCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { expectNoTimerReset, expectTimerReset } from './expectations.js';
import { awaitElectionInSilence } from './follower-timeouts.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/** How long a leader stays silent, at least. If that is too short, the retries allow for the follower's measured timeouts. */
const SILENCE_MS = 10_000;

/** Elects S2, which replicates `count` entries to the tested node only. */
export async function startWithEntries(
  node: TestedNode,
  others: SimulatedPeers,
  count: number,
): Promise<void> {
  others.elect('S2', node.freshTerm());
  others.write('S2', count);
  await node.store('S2');
}

/** Elects S2 and then S3, and sends S3's heartbeat to the node. S2 does not know of S3's term. */
async function replaceLeader(node: TestedNode, others: SimulatedPeers): Promise<void> {
  others.elect('S2', node.freshTerm());
  others.elect('S3', node.freshTerm(), ['S4', 'S5']);
  await node.receive(others.heartbeat('S3'));
}

export const LOG_CASES: readonly Case[] = [
  {
    name: 'accepts-heartbeat',
    stage: 'log',
    title: 'Accepts a new leader’s heartbeat',
    rule: 'AppendEntries 2; All servers 2',
    servers: 3,
    mustPass: true,
    needsOnlyReplies: true,
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      await node.receive(others.heartbeat('S2'));
    },
  },
  {
    name: 'silent-leader',
    stage: 'log',
    title: 'Starts an election when its leader falls silent',
    rule: 'Followers 2',
    servers: 3,
    needs: ['accepts-heartbeat'],
    dependsOnTiming: true,
    play: ['follower', 'candidate'].map((role) => async (node, others) => {
      if (role === 'candidate') await node.timeOut();
      others.elect('S2', node.freshTerm());
      const { term } = await node.receive(others.heartbeat('S2'));
      node.expect(
        (await awaitElectionInSilence(node, term, SILENCE_MS)) !== undefined,
        'Your node got one heartbeat and then heard nothing more, but started no election.',
        'A follower starts an election when its timer runs out. The timer must still run after a reset, and after a candidate has become a follower.',
      );
    }),
  },
  {
    name: 'stores-entries',
    stage: 'log',
    title: 'Stores the leader’s entries',
    rule: 'AppendEntries 2 and 4',
    servers: 3,
    needs: ['accepts-heartbeat'],
    needsOnlyReplies: true,
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await node.receive(others.heartbeat('S2'));
      await node.timeOut();
    },
  },
  {
    name: 'equal-commands',
    stage: 'log',
    title: 'Stores the same command twice',
    rule: 'AppendEntries 4',
    servers: 3,
    needs: ['stores-entries'],
    play: ['one request', 'two requests'].map((requests) => async (node, others) => {
      others.elect('S2', node.freshTerm());
      others.write('S2', 1);
      if (requests === 'two requests') await node.store('S2');
      others.repeatLastCommand('S2');
      await node.store('S2');
      node.expect(
        (await node.timeOut()).request.lastLogIndex !== 1,
        `Your node confirmed two entries with the same term and command in ${requests}, but its log then had only one.`,
        'A follower recognizes an entry by its index and term, and never by its command. A client may send the same command twice.',
      );
    }),
  },
  {
    name: 'gap',
    stage: 'log',
    title: 'Rejects a request that would leave a gap',
    rule: 'AppendEntries 2',
    servers: 3,
    needs: ['accepts-heartbeat'],
    needsOnlyReplies: true,
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      others.write('S2', 3);
      others.replicate('S2', ['S3']);
      others.elect('S3', node.freshTerm());
      await node.receive(others.heartbeat('S3'), { isReplyLost: true });
      others.write('S3', 1);
      await node.receive(others.entries('S3'));
    },
  },
  {
    name: 'wrong-previous-term',
    stage: 'log',
    title: 'Rejects a request whose previous entry differs',
    rule: 'AppendEntries 2',
    servers: 5,
    needs: ['stores-entries', 'gap'],
    needsOnlyReplies: true,
    async play(node, others) {
      await startWithEntries(node, others, 1);
      others.elect('S3', node.freshTerm());
      others.write('S3', 1);
      others.replicate('S3', ['S4']);
      others.elect('S4', node.freshTerm());
      others.write('S4', 1);
      await node.receive(others.entries('S4'));
    },
  },
  {
    name: 'late-request',
    stage: 'log',
    title: 'Keeps its log when an earlier request arrives late',
    rule: 'AppendEntries 3 and 4',
    servers: 3,
    needs: ['stores-entries'],
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      others.write('S2', 3);
      const late = others.delay(others.entries('S2', 1));
      await node.store('S2');
      const { success } = await node.receive(late);
      await node.timeOut();
      if (!success)
        throw new UndecidedCaseError(
          'Your node rejected the late request, which hides this rule. The start of the log always matches, so correct Raft accepts it.',
        );
    },
  },
  {
    name: 'conflict',
    stage: 'log',
    title: 'Deletes a conflicting entry and all after it',
    rule: 'AppendEntries 3',
    servers: 5,
    needs: ['stores-entries'],
    async play(node, others) {
      await startWithEntries(node, others, 3);
      others.elect('S3', node.freshTerm());
      others.write('S3', 1);
      await node.receive(others.entries('S3'));
      await node.timeOut();
    },
  },
  {
    name: 'old-leader',
    stage: 'log',
    title: 'Rejects a leader from an older term',
    rule: 'AppendEntries 1',
    servers: 5,
    needs: ['accepts-heartbeat'],
    needsOnlyReplies: true,
    async play(node, others) {
      await replaceLeader(node, others);
      await node.receive(others.heartbeat('S2'));
    },
  },
  {
    name: 'yields',
    stage: 'log',
    title: 'Follows the winner of its own election',
    rule: 'Candidates 3; RequestVote 2',
    servers: 5,
    needs: ['accepts-heartbeat', 'one-vote'],
    async play(node, others) {
      const { term } = (await node.timeOut()).request;
      others.elect('S2', term, ['S3', 'S4']);
      await node.receive(others.heartbeat('S2'));
      await node.receive(others.voteRequest('S5', term));
    },
  },
  {
    name: 'heartbeat-resets-timer',
    stage: 'log',
    title: 'Starts no election while heartbeats arrive',
    rule: 'Followers 2',
    servers: 3,
    needs: ['accepts-heartbeat'],
    dependsOnTiming: true,
    async play(node, others) {
      others.elect('S2', node.freshTerm());
      await node.receive(others.heartbeat('S2'));
      await expectTimerReset(node, () => others.heartbeat('S2'), 'getting its leader’s heartbeats');
    },
  },
  {
    name: 'old-leader-keeps-timer',
    stage: 'log',
    title: 'Does not reset its timer for an outdated leader',
    rule: 'Followers 2',
    servers: 5,
    needs: ['old-leader', 'silent-leader'],
    dependsOnTiming: true,
    async play(node, others) {
      node.requireFollowerTimeouts();
      await replaceLeader(node, others);
      await expectNoTimerReset(node, () => others.heartbeat('S2'), 'rejecting an outdated leader');
    },
  },
];

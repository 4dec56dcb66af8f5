import { RetryableCaseError, UndecidedCaseError } from './case-errors.js';
import type { Case } from './case.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';
import { timesOutWhileRejectingRpcs } from './vote-cases.js';

/** Elects S2, which replicates `count` entries to the tested node only. Resolves with their term. */
export async function startWithEntries(
  node: TestedNode,
  others: SimulatedPeers,
  count: number,
): Promise<number> {
  const term = node.freshTerm();
  others.elect('S2', term);
  others.write('S2', count);
  await node.store('S2');
  return term;
}

/** Elects S2 and then S3, and sends S3's heartbeat to the node. Resolves with S3's term, which S2 does not know of. */
async function replaceLeader(node: TestedNode, others: SimulatedPeers): Promise<number> {
  others.elect('S2', node.freshTerm());
  const term = node.freshTerm();
  others.elect('S3', term, ['S4', 'S5']);
  await node.receive(others.heartbeat('S3'));
  return term;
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
      const term = node.freshTerm();
      others.elect('S2', term);
      const reply = await node.receive(others.heartbeat('S2'));
      node.expect(
        reply.success,
        'Your node rejected a heartbeat from a new leader, although both logs are empty.',
        'The start of the log always matches, so a follower accepts this heartbeat.',
      );
      node.expect(
        reply.term === term,
        'Your node accepted a heartbeat, but replied with an older term than the leader’s.',
        'A server adopts a higher term first, and then replies with its currentTerm.',
      );
    },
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
      const term = node.freshTerm();
      others.elect('S2', term);
      others.write('S2', 2);
      node.expect(
        (await node.receive(others.entries('S2'))).success,
        'Your node rejected the first two entries of the log.',
        'The start of the log always matches, so a follower appends these entries.',
      );
      node.expect(
        (await node.receive(others.heartbeat('S2'))).success,
        'Your node acknowledged two entries, but then denied that it has the second.',
        'A follower stores new entries right after prevLogIndex, so it finds them there when the next request is checked.',
      );
      const { lastLogIndex, lastLogTerm } = (await node.timeOut()).request;
      node.expect(
        lastLogIndex === 2 && lastLogTerm === term,
        'Your node acknowledged two entries, but its next RequestVote does not describe the second.',
        'A candidate sends the index and the term of its last entry as lastLogIndex and lastLogTerm.',
      );
    },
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
      node.expect(
        !(await node.receive(others.heartbeat('S3'), { isReplyLost: true })).success,
        'Your node accepted a heartbeat that follows the third entry, although its log is empty.',
        'A follower rejects a request if it has no entry at prevLogIndex. Heartbeats are checked too.',
      );
      others.write('S3', 1);
      node.expect(
        !(await node.receive(others.entries('S3'))).success,
        'Your node accepted the fourth entry, although its log is empty.',
        'A follower rejects a request if it has no entry at prevLogIndex.',
      );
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
      node.expect(
        !(await node.receive(others.entries('S4'))).success,
        'Your node accepted an entry, although its own entry at prevLogIndex has another term.',
        'A follower rejects a request unless its entry at prevLogIndex has the term prevLogTerm.',
      );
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
      const { lastLogIndex } = (await node.timeOut()).request;
      node.expect(
        lastLogIndex === 3,
        `Your node had 3 entries and got the first one again. Then it had ${lastLogIndex}.`,
        'A follower deletes entries only if they conflict with new ones, and appends only those that it lacks.',
      );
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
    needs: ['stores-entries', 'late-request'],
    async play(node, others) {
      await startWithEntries(node, others, 3);
      const term = node.freshTerm();
      others.elect('S3', term);
      others.write('S3', 1);
      await node.receive(others.entries('S3'));
      const { lastLogIndex, lastLogTerm } = (await node.timeOut()).request;
      node.expect(
        lastLogIndex === 1 && lastLogTerm === term,
        'A new leader replaced the first of your node’s 3 entries, but its log does not end with the new entry.',
        'A follower deletes the conflicting entry and all that follow it, and then appends the new one.',
      );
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
      const term = await replaceLeader(node, others);
      const reply = await node.receive(others.heartbeat('S2'));
      node.expect(
        !reply.success,
        'Your node accepted a heartbeat from S2, although it knew of a later term.',
        'A server rejects every request whose term is less than its currentTerm.',
      );
      node.expect(
        reply.term >= term,
        'Your node rejected an outdated leader, but did not reply with its current term.',
        'Every reply contains currentTerm, so that an outdated leader steps down.',
      );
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
      node.expect(
        (await node.receive(others.heartbeat('S2'))).success,
        'As a candidate, your node rejected the leader of its own term.',
        'A candidate that hears from the leader of its term becomes a follower.',
      );
      node.expect(
        !(await node.receive(others.voteRequest('S5', term))).voteGranted,
        'Your node voted for itself, followed the winner, and then voted for S5 in the same term.',
        'A server clears votedFor only when its term changes, not whenever it becomes a follower.',
      );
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
      const term = node.freshTerm();
      others.elect('S2', term);
      await node.receive(others.heartbeat('S2'));
      const until = node.now + 2 * node.longestTimeout;
      let previousSentAt = node.now;
      let longestSilence = 0;
      let hasTimedOut = false;
      while (node.now < until && !hasTimedOut) {
        await node.sleep(node.shortestTimeout / 10);
        const sentAt = node.now;
        const reply = await node.receive(others.heartbeat('S2'), { mayTimeOut: true });
        longestSilence = Math.max(longestSilence, node.now - previousSentAt);
        previousSentAt = sentAt;
        hasTimedOut = reply.term > term;
      }
      if (hasTimedOut && longestSilence > node.shortestTimeout / 2)
        throw new RetryableCaseError('This machine was too busy to send heartbeats in time.');
      node.expect(
        !hasTimedOut,
        'Your node started an election although its leader’s heartbeats kept arriving.',
        'Every AppendEntries from the current leader resets the election timer, even one without entries.',
      );
    },
  },
  {
    name: 'old-leader-keeps-timer',
    stage: 'log',
    title: 'Does not reset its timer for an outdated leader',
    rule: 'Followers 2',
    servers: 5,
    needs: ['old-leader'],
    dependsOnTiming: true,
    async play(node, others) {
      node.requireFollowerTimeouts();
      await replaceLeader(node, others);
      node.expect(
        await timesOutWhileRejectingRpcs(node, () => others.heartbeat('S2')),
        'Your node started no election for as long as it kept rejecting an outdated leader.',
        'Only the current leader’s AppendEntries reset the election timer.',
      );
    },
  },
];

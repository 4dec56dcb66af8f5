import { RetryableCaseError, UnexpectedStepDownError } from './case-errors.js';
import type { Case } from './case.js';
import {
  expectIdleHeartbeats,
  expectRepair,
  expectToLead,
  IDLE_HEARTBEATS,
} from './expectations.js';
import { msBetweenCalls, quantile } from './timing.js';
import { startWithEntries } from './log-cases.js';
import { isVoteRequest, lastIndexOf, type SentAppendEntries } from './node-link.js';

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** Estimates the probability that a follower with these election timeouts times out before the next heartbeat. */
function chanceOfTimeout(timeouts: readonly number[], heartbeatGaps: readonly number[]): number {
  const races = heartbeatGaps.flatMap((gap) => timeouts.map((timeout) => gap > timeout));
  return races.filter(Boolean).length / races.length;
}

const hasThirdEntry = (sent: SentAppendEntries): boolean =>
  sent.request.prevLogIndex < 3 && lastIndexOf(sent) >= 3;

export const LEADER_CASES: readonly Case[] = [
  {
    name: 'wins-election',
    stage: 'leader',
    title: 'Becomes leader with a majority of votes',
    rule: 'Candidates 2; Leaders 1',
    servers: 3,
    needs: ['accepts-heartbeat'],
    dependsOnTiming: true,
    play: [['S2', 'S3'], ['S3']].map((voters) => async (node) => {
      await expectToLead(
        node,
        { voters },
        `Your node got ${voters.length + 1} of 3 votes, including its own, but sent no AppendEntries.`,
      );
    }),
  },
  {
    name: 'heartbeats',
    stage: 'leader',
    title: 'Sends heartbeats before followers time out',
    rule: 'Leaders 1; §5.6',
    servers: 3,
    needs: ['wins-election', 'silent-leader'],
    dependsOnTiming: true,
    play: ['S2', 'S3'].map((follower) => async (node, others) => {
      const timeouts = node.requireFollowerTimeouts();
      // The node follows another leader first, because a timer that is left from then would depose it.
      others.elect('S2', node.freshTerm());
      await node.receive(others.heartbeat('S2'));
      const term = await node.lead(() => 'deliver');
      const heartbeats = () => node.sent.appends(term).filter(({ to }) => to === follower);
      const election = () => node.sent.firstAfter(term, isVoteRequest);
      const usualTimeout = quantile(timeouts, 0.5);
      const until = node.now + 2 * node.longestTimeout;
      const needsMoreSamples = () => heartbeats().length <= 16 || node.now < until;
      while (needsMoreSamples() && election() === undefined) {
        const before = heartbeats().length;
        await node.waitFor(() => heartbeats().length > before || election());
        // Even a leader that steps down for lack of replies has sent more than one heartbeat by then.
        node.expect(
          heartbeats().length > before || (election() !== undefined && before > 1),
          `Your node became leader, but did not keep sending heartbeats to ${follower}.`,
          IDLE_HEARTBEATS,
        );
      }
      const silence = (election()?.at ?? Infinity) - (heartbeats().at(-1)?.at ?? 0);
      // Retry instead of failing if a long silence preceded the election. A correct leader may step down when replies
      // are late (D§6.2), and then waits a whole timeout before it starts an election.
      if (election() !== undefined && silence > 0.6 * usualTimeout)
        throw new UnexpectedStepDownError();
      node.expect(
        election() === undefined,
        'Your node started an election while it was leader and all followers replied.',
        'A leader has no election timer. It leads until it sees a higher term.',
      );
      const gaps = msBetweenCalls(heartbeats());
      // Use the lower quartile and the median of the heartbeat intervals, because a busy machine lengthens only some
      // intervals.
      const isSlow = quantile(gaps, 0.25) > 0.6 * usualTimeout;
      node.expect(
        !isSlow || chanceOfTimeout(timeouts, [quantile(gaps, 0.5)]) < 0.2,
        `Your node’s heartbeats are about ${Math.round(quantile(gaps, 0.5))} ms apart, and as a follower it times out after about ${Math.round(usualTimeout)} ms.`,
        'Heartbeats have their own interval, well below the shortest election timeout. Otherwise followers depose a healthy leader.',
        { blocksNothing: true },
      );
      // Compare the means, because a late measurement changes individual heartbeat intervals but not their mean.
      if (mean(gaps) > 0.75 * mean(timeouts) && chanceOfTimeout(timeouts, gaps) > 0.05)
        throw new RetryableCaseError(
          'Some heartbeats were late, which could be due to this machine.',
        );
    }),
  },
  {
    name: 'steps-down',
    stage: 'leader',
    title: 'Steps down when a reply has a higher term',
    rule: 'All servers 2',
    servers: 3,
    needs: ['heartbeats', 'adopts-reply-term'],
    dependsOnTiming: true,
    async play(node, others) {
      const term = await node.lead(() => 'deliver');
      others.timeOut('S3', node.freshTerm());
      const hasNewTerm = () => node.term > term;
      const hasSteppedDown = await node.reaches(term, 'S3', hasNewTerm).catch((error: unknown) => {
        const hasFallenSilent = error instanceof UnexpectedStepDownError && node.isSilent;
        const sawHigherTerm = node.sent
          .appends(term)
          .some(({ reply }) => reply && reply.term > term);
        if (hasFallenSilent && sawHigherTerm) return true;
        throw error;
      });
      node.expect(
        hasSteppedDown,
        'Your node kept leading, although S3’s replies had a higher term.',
        'A server that sees a higher term becomes a follower in that term. This applies to replies as well as requests.',
      );
      node.expect(
        (await node.waitFor(hasNewTerm)) === true,
        'Your node stepped down, heard from no leader, and started no election.',
        'A leader that steps down starts its election timer again.',
      );
    },
  },
  {
    name: 'follows-successor',
    stage: 'leader',
    title: 'Steps down when it hears from a newer leader',
    rule: 'All servers 2',
    servers: 3,
    needs: ['wins-election', 'silent-leader'],
    dependsOnTiming: true,
    async play(node, others) {
      await node.lead(() => 'drop');
      const term = node.freshTerm();
      others.elect('S2', term);
      await node.receive(others.heartbeat('S2'));
      node.expect(
        (await node.waitFor(() => node.sent.highestTerm >= term)) === true,
        'Your node was replaced as leader, and then started no election although the new leader fell silent.',
        'A leader that steps down starts its election timer again.',
      );
    },
  },
  {
    name: 'leads-again',
    stage: 'leader',
    title: 'Sends heartbeats when it is elected a second time',
    rule: 'Leaders 1',
    servers: 3,
    needs: ['heartbeats', 'follows-successor'],
    dependsOnTiming: true,
    async play(node, others) {
      await node.lead(() => 'drop');
      others.elect('S2', node.freshTerm());
      await node.receive(others.heartbeat('S2'));
      const term = await expectToLead(
        node,
        { voters: others.ids, actionFor: () => 'deliver' },
        'Your node won a second election, but sent no AppendEntries in that term.',
      );
      await expectIdleHeartbeats(
        node,
        term,
        'Your node won a second election, but then stopped sending heartbeats.',
      );
    },
  },
  {
    name: 'keeps-log',
    stage: 'leader',
    title: 'Keeps its log when it steps down',
    rule: 'AppendEntries 3; §5.3',
    servers: 3,
    needs: ['follows-successor', 'stores-entries'],
    async play(node, others) {
      await startWithEntries(node, others, 2);
      await node.lead(() => 'drop');
      others.elect('S2', node.freshTerm());
      await node.receive(others.heartbeat('S2'));
      await node.timeOut();
    },
  },
  {
    name: 'repairs-follower',
    stage: 'leader',
    title: 'Brings a follower’s log up to date',
    rule: 'Leaders 3',
    servers: 3,
    // The followers copy their hints from the node's own rejection of a gap.
    needs: ['heartbeats', 'stores-entries', 'gap'],
    dependsOnTiming: true,
    async play(node, others) {
      await startWithEntries(node, others, 3);
      const term = await node.lead(() => 'deliver');
      await expectRepair(node, term, 'S3', 3);

      const latest = () =>
        node.sent
          .appends(term)
          .filter(({ to }) => to === 'S3')
          .slice(-3);
      node.expect(
        await node.reaches(term, 'S3', () => !latest().some(hasThirdEntry)),
        'Your node keeps sending an entry that S3 has acknowledged.',
        'After a success, matchIndex is prevLogIndex plus the number of entries sent, and nextIndex is one more.',
        { blocksNothing: true },
      );
    },
  },
];

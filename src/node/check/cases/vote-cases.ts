import type { NodeId } from '../../../core/raft/node.js';
import { HungUpError, RetryableCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { msBetweenCalls, quantile } from './timing.js';
import { expectNoTimerReset, expectTimerReset } from './expectations.js';
import { isSentAppendEntries, isVoteRequest } from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/** The number of elections with a late vote. A node's first election may run in other code than those after it. */
const LATE_ELECTIONS = 5;

export const VOTE_CASES: readonly Case[] = [
  {
    name: 'grants-vote',
    stage: 'votes',
    title: 'Votes for a candidate in a new term',
    rule: 'RequestVote 2; All servers 2',
    servers: 3,
    dependsOnTiming: true,
    needsOnlyReplies: true,
    async play(node, others) {
      await node.timeOutIfAble();
      const term = node.freshTerm();
      const reply = await node.receive(others.voteRequest('S2', term));
      node.expect(
        reply.voteGranted,
        'Your node refused the first candidate of a new term, although both logs are empty.',
        'A server that sees a higher term adopts it and clears votedFor, so it can vote again.',
      );
      node.expect(
        reply.term === term,
        'Your node granted its vote, but replied with an older term than the candidate’s.',
        'A server adopts a higher term first, and then replies with its currentTerm.',
      );
    },
  },
  {
    name: 'one-vote',
    stage: 'votes',
    title: 'Votes for only one candidate per term',
    rule: 'RequestVote 2',
    servers: 3,
    needs: ['grants-vote'],
    needsOnlyReplies: true,
    async play(node, others) {
      await node.timeOutIfAble();
      const term = node.freshTerm();
      await node.receive(others.voteRequest('S2', term));
      await node.receive(others.voteRequest('S3', term));
    },
  },
  {
    name: 'old-candidate',
    stage: 'votes',
    title: 'Refuses a candidate from an older term',
    rule: 'RequestVote 1',
    servers: 3,
    needs: ['grants-vote'],
    needsOnlyReplies: true,
    async play(node, others) {
      await node.timeOutIfAble();
      const late = others.delay(others.voteRequest('S2', node.freshTerm()));
      const { term } = await node.receive(others.voteRequest('S2', node.freshTerm()));
      if (term <= late.request.term) throw new RetryableCaseError('Your node ignored a candidate.');
      await node.receive(late);
    },
  },
  {
    name: 'adopts-reply-term',
    stage: 'votes',
    title: 'Adopts a higher term from a voter’s reply',
    rule: 'All servers 2',
    servers: 3,
    dependsOnTiming: true,
    async play(node, others) {
      const term = node.freshTerm() + 5;
      others.timeOut('S2', term);
      node.sent.actionFor = ({ to }) => (to === 'S2' ? 'deliver' : 'drop');
      const refusedTerms = () =>
        new Set(node.sent.all.flatMap(({ request, reply }) => (reply ? request.term : [])));
      const isDecided = () => node.term > term || refusedTerms().size > 4;
      if (!(await node.waitFor(isDecided, 2 * node.patience)))
        throw new RetryableCaseError(
          refusedTerms().size > 0
            ? 'After S2 had replied with a higher term, your node started no election above that term.'
            : 'Your node sent no request that S2 could reply to.',
        );
      node.expect(
        node.term > term,
        'Your node kept counting up its own term, although S2’s replies had a much higher one.',
        'A server that sees a higher term becomes a follower in that term. This applies to replies as well as requests.',
      );
    },
  },
  {
    name: 'majority',
    stage: 'votes',
    title: 'Does not lead with 2 of 5 votes',
    rule: 'Candidates 2',
    servers: 5,
    play: [
      (node) => electWithOneVoter(node, () => 'S2'),
      (node, others) => electWithOneVoter(node, (term) => others.ids[term % others.ids.length]),
    ],
  },
  {
    name: 'repeated-vote',
    stage: 'votes',
    title: 'Counts each voter once',
    rule: 'Candidates 2',
    servers: 5,
    needs: ['majority'],
    async play(node) {
      node.sent.actionFor = ({ to }) => (to === 'S2' ? 'delay' : 'drop');
      const { term } = (await node.timeOut()).request;
      const requests = () =>
        node.sent.all.filter(({ to, request }) => to === 'S2' && request.term === term);
      await node.waitFor(() => requests().length > 1 || node.term > term);
      // Pass the case if the node asks only once per term, because it then cannot receive the same vote twice.
      if (requests().length < 2) return;
      for (const sent of requests()) node.release(sent);
      node.expect(
        !(await leadsAfter(node, 0)),
        'Your node asked S2 twice, got its vote twice, and became leader of five servers.',
        'A candidate counts the servers that voted for it, not the replies.',
      );
    },
  },
  {
    name: 'late-vote',
    stage: 'votes',
    title: 'Ignores a vote from an earlier election',
    rule: 'Candidates 2; §5.1',
    servers: 3,
    play: playLateVotes,
  },
  {
    name: 'lost-election',
    stage: 'votes',
    title: 'Keeps its own vote after losing an election',
    rule: 'Candidates 1; RequestVote 2',
    servers: 3,
    needs: ['one-vote'],
    async play(node, others) {
      node.sent.actionFor = () => 'delay';
      const { term } = (await node.timeOut()).request;
      for (const id of others.ids) others.timeOut(id, term);
      node.sent.actionFor = ({ request }) => (request.term === term ? 'deliver' : 'drop');
      for (const sent of node.sent.all) if (sent.request.term === term) sent.route('deliver');
      await node.sleep(node.shortestTimeout / 4);
      await node.receive(others.voteRequest('S2', term));
      await leadsAfter(node, 0);
    },
  },
  {
    name: 'refusal-keeps-timer',
    stage: 'votes',
    title: 'Does not reset its timer when it refuses a vote',
    rule: 'Followers 2',
    servers: 3,
    needs: ['one-vote'],
    dependsOnTiming: true,
    async play(node, others) {
      await node.timeOut();
      const term = node.freshTerm();
      await node.receive(others.voteRequest('S2', term));
      await expectNoTimerReset(
        node,
        () => others.voteRequest('S3', term),
        'refusing S3’s requests',
      );
    },
  },
  {
    name: 'vote-resets-timer',
    stage: 'votes',
    title: 'Resets its timer when it grants a vote',
    rule: 'Followers 2',
    servers: 3,
    needs: ['grants-vote'],
    dependsOnTiming: true,
    async play(node, others) {
      await node.timeOut();
      let term = node.freshTerm();
      const askInNextTerm = () => others.voteRequest('S2', (term += 2));
      await expectTimerReset(node, askInNextTerm, 'getting requests for its vote in new terms');
    },
  },
  {
    name: 'random-timeouts',
    stage: 'votes',
    title: 'Draws a new random timeout for each election',
    rule: '§5.2',
    servers: 3,
    dependsOnTiming: true,
    async play(node, others) {
      const elections = [await node.timeOut()];
      while (elections.length <= 12) elections.push(await node.timeOut());
      const timeouts = msBetweenCalls(elections);
      const usual = quantile(timeouts, 0.5);
      const deviations = timeouts.map((timeout) => Math.abs(timeout - usual));
      node.expect(
        quantile(deviations, 0.8) > 2,
        `As a candidate, your node nearly always starts the next election after ${Math.round(usual)} ms.`,
        'A server draws a random timeout for each election, so that split votes do not repeat.',
      );
      const noise = Math.max(0.03 * usual, await measureJitter(node, others));
      if (quantile(deviations, 0.5) < noise)
        throw new RetryableCaseError(
          'Your node’s timeouts vary so little that it could be this machine’s noise.',
        );
    },
  },
];

/** Gives the node the vote of only one server in each of two elections, and gives it time to lead. */
export async function electWithOneVoter(
  node: TestedNode,
  voterIn: (term: number) => NodeId | undefined,
): Promise<void> {
  node.sent.actionFor = ({ to, request }) => (to === voterIn(request.term) ? 'deliver' : 'drop');
  const termsWithVote = () =>
    new Set(
      node.sent.all
        .filter(isVoteRequest)
        .flatMap(({ request, reply }) => (reply?.voteGranted ? request.term : [])),
    );
  if (!(await node.waitFor(() => termsWithVote().size > 1)))
    throw new RetryableCaseError('The checker could not give your node a vote in two elections.');
  await leadsAfter(node, 0);
}

/** Measures how much the node's reply time varies, in ms. A busy machine makes its timers vary about as much. */
async function measureJitter(node: TestedNode, others: SimulatedPeers): Promise<number> {
  const replyTimes: number[] = [];
  while (replyTimes.length < 12) {
    // Use an outdated request, because rejecting it needs no disk write.
    const request = others.voteRequest('S2', 1);
    const sentAt = node.now;
    await node.receive(request, { isReplyLost: true, mayTimeOut: true });
    replyTimes.push(node.now - sentAt);
  }
  return quantile(replyTimes, 0.9) - quantile(replyTimes, 0.1);
}

/** Delivers S2's vote in each election only when the next election has started. All other requests are dropped. */
async function playLateVotes(node: TestedNode): Promise<void> {
  const { delayed } = node.sent;
  const { term } = node;
  node.sent.actionFor = ({ to, request }) =>
    to === 'S2' && request.term > (delayed.at(-1)?.request.term ?? term) ? 'delay' : 'drop';
  const hasLed = () => node.sent.all.some(isSentAppendEntries);
  const hasGotVote = () => delayed.some(({ reply }) => reply !== null);
  for (let i = 0; i < LATE_ELECTIONS; i++) {
    await node.waitFor(() => hasLed() || delayed[i]);
    const late = delayed[i];
    const isOver = late && (await node.waitFor(() => hasLed() || node.term > late.request.term));
    if (hasLed() || (!isOver && hasGotVote())) break;
    if (late === undefined) throw new RetryableCaseError('Your node did not ask S2 for its vote.');
    if (!isOver) throw new RetryableCaseError('Your node did not start another election.');
    await node.timeOut(late.request.term);
    node.releaseIfAwaited(late);
  }
  if (!hasGotVote()) throw new HungUpError();
  node.expect(
    !(await leadsAfter(node, delayed[0]?.request.term ?? term)),
    'Your node became leader with a vote that was cast in an earlier term.',
    'A candidate ignores the reply to a request that it sent in an earlier term.',
  );
}

/** True if the node soon sends AppendEntries in a term after `term`. */
async function leadsAfter(node: TestedNode, term: number): Promise<boolean> {
  const sent = await node.waitFor(
    () => node.sent.firstAfter(term, isSentAppendEntries),
    node.longestTimeout,
  );
  if (sent !== undefined) node.sent.show(sent);
  return sent !== undefined;
}

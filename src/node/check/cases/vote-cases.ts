import { RetryableCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { msBetweenCalls, quantile } from './timing.js';
import {
  isSentAppendEntries,
  isVoteRequest,
  type RequestToNode,
  type SentRequest,
} from './node-link.js';
import type { SimulatedPeers } from './other-servers.js';
import type { TestedNode } from './tested-node.js';

/** True if the node times out while it keeps getting, and rejecting, the same request. */
export async function timesOutWhileRejectingRpcs(
  node: TestedNode,
  nextRequest: () => RequestToNode,
): Promise<boolean> {
  const { term } = node;
  const interval = node.shortestTimeout / 4;
  // Limit the number of requests instead of the elapsed time, so that a stalled node does not fail the case.
  for (let waited = 0; waited < 5 * node.longestTimeout; waited += interval) {
    const reply = await node.receive(nextRequest(), { isReplyLost: true, mayTimeOut: true });
    if (reply.term > term || node.term > term) return true;
    await node.sleep(interval);
  }
  return false;
}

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
      const first = await node.receive(others.voteRequest('S2', term));
      const second = await node.receive(others.voteRequest('S3', term));
      node.expect(
        !(first.voteGranted && second.voteGranted),
        'Your node voted for both S2 and S3 in the same term.',
        'A server remembers its vote in votedFor and refuses other candidates. Otherwise a term could have two leaders.',
      );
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
      const reply = await node.receive(late);
      node.expect(
        !reply.voteGranted,
        'Your node granted a vote for a term that it had already left.',
        'A server refuses every request whose term is less than its currentTerm.',
      );
      node.expect(
        reply.term >= term,
        'Your node refused an outdated candidate, but did not reply with its current term.',
        'Every reply contains currentTerm, so that an outdated sender can update itself.',
      );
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
        throw new RetryableCaseError('Your node did not wait for S2’s replies.');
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
    async play(node) {
      node.sent.actionFor = ({ to }) => (to === 'S2' ? 'deliver' : 'drop');
      const vote = await node.waitFor(() =>
        node.sent.all.filter(isVoteRequest).find(({ reply }) => reply?.voteGranted),
      );
      if (vote === undefined) throw new RetryableCaseError('Your node did not wait for S2’s vote.');
      node.expect(
        !(await leadsAfter(node, 0)),
        'Your node became leader of five servers with only its own vote and S2’s.',
        'A candidate needs votes from a majority of all servers: 3 of 5.',
      );
    },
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
    async play(node) {
      const late = await delayElection(node);
      await node.timeOut();
      node.release(late);
      node.expect(
        !(await leadsAfter(node, late.request.term)),
        'Your node became leader with a vote that was cast in an earlier term.',
        'A candidate ignores the reply to a request that it sent in an earlier term.',
      );
    },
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
      const reply = await node.receive(others.voteRequest('S2', term));
      node.expect(
        !reply.voteGranted,
        'Your node voted for S2 in a term in which it was a candidate itself.',
        'A candidate votes for itself, and that vote stands for the whole term, even if it loses.',
      );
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
      node.expect(
        await timesOutWhileRejectingRpcs(node, () => others.voteRequest('S3', term)),
        'Your node started no election for as long as it kept refusing S3’s requests.',
        'Only a granted vote or the current leader resets the timer. Otherwise a candidate that cannot win delays those that can.',
      );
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

/** Delays a request to S2 in the node's next election, and drops all others. */
async function delayElection(node: TestedNode): Promise<SentRequest> {
  const { term } = node;
  const find = () => node.sent.all.find(({ to, request }) => to === 'S2' && request.term > term);
  node.sent.actionFor = (sent) => (sent === find() ? 'delay' : 'drop');
  const delayed = await node.waitFor(find);
  if (delayed === undefined) throw new RetryableCaseError('Your node did not ask S2 for its vote.');
  return delayed;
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

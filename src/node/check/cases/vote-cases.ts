import type { NodeId } from '../../../core/raft/node.js';
import { HungUpError, RetryableCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { measureTimeouts, noiseIn } from './measured-timeouts.js';
import { quantile } from './timing.js';
import { expectNoTimerReset, expectTimerReset } from './expectations.js';
import { isSentAppendEntries, isVoteRequest, type SentRequest } from './node-link.js';
import type { TestedNode } from './tested-node.js';

/** The number of elections with a late vote. A node's first election may run in other code than those after it. */
const LATE_ELECTIONS = 5;
/** The number of elections in which a node must ask only once. In one of them, a busy machine can keep it from repeating. */
const QUIET_ELECTIONS = 3;
/** The number of elections in which the checker tries to get a vote to the node in time. */
const MAX_ELECTIONS = 6;
const VOTES_TOO_LATE = 'Your node did not get its votes in time.';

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
      // The last server never votes, because it sends the pings.
      (node, others) => electWithOneVoter(node, (term) => others.ids[term % 3]),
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
      const requests = await findRepeatedRequests(node);
      // Pass the case if the node asks only once per term, because it then cannot receive the same vote twice.
      if (requests === null) return;
      for (const sent of requests) node.release(sent);
      if (!(await hasCountedVotes(node, requests[0]!.request.term)))
        throw new RetryableCaseError(VOTES_TOO_LATE);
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
      // The request must not overtake the refusals, which it can if the node has not run since.
      await node.ping();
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
    async play(node) {
      const { timeouts, replyTimes } = await measureTimeouts(node, 12);
      const usual = quantile(timeouts, 0.5);
      const deviations = timeouts.map((timeout) => Math.abs(timeout - usual));
      node.expect(
        quantile(deviations, 0.8) > 2,
        `As a candidate, your node nearly always starts the next election after ${Math.round(usual)} ms.`,
        'A server draws a random timeout for each election, so that split votes do not repeat.',
      );
      const noise = Math.max(0.03 * usual, noiseIn(replyTimes));
      if (quantile(deviations, 0.5) < noise)
        throw new RetryableCaseError(
          'Your node’s timeouts vary so little that it could be this machine’s noise.',
        );
    },
  },
];

/** Gives the node the vote of only one server in each of two elections in a row, and gives it time to lead. */
export async function electWithOneVoter(
  node: TestedNode,
  voterIn: (term: number) => NodeId | undefined,
): Promise<void> {
  node.sent.actionFor = ({ to, request }) => (to === voterIn(request.term) ? 'deliver' : 'drop');
  let term = 0;
  const findNextVote = () =>
    node.sent.all
      .filter(isVoteRequest)
      .find(({ request, reply }) => request.term > term && reply?.voteGranted);
  for (let elections = 0, counted = 0; counted < 2 && !hasLed(node); elections++) {
    if (elections === MAX_ELECTIONS) throw new RetryableCaseError(VOTES_TOO_LATE);
    await node.waitFor(() => hasLed(node) || findNextVote());
    const vote = findNextVote();
    if (vote === undefined && !hasLed(node))
      throw new RetryableCaseError('The checker could not give your node a vote in two elections.');
    term = vote?.request.term ?? term;
    counted = (await hasCountedVotes(node, term)) ? counted + 1 : 0;
  }
  await leadsAfter(node, 0);
}

const hasLed = (node: TestedNode): boolean => node.sent.all.some(isSentAppendEntries);

/** True if the node has led, or is still in `term` after it has had time to read the votes that it was sent. */
async function hasCountedVotes(node: TestedNode, term: number): Promise<boolean> {
  await node.waitFor(() => hasLed(node), node.shortestTimeout / 8);
  return hasLed(node) || (await node.ping()) === term;
}

/** Resolves with the delayed requests of the first election in which the node asks twice, or with null. */
async function findRepeatedRequests(node: TestedNode): Promise<readonly SentRequest[] | null> {
  let { term } = node;
  const requests = () => node.sent.delayed.filter(({ request }) => request.term === term);
  for (let i = 0; i < QUIET_ELECTIONS; i++) {
    ({ term } = (await node.timeOut(term)).request);
    if (!(await node.waitFor(() => requests().length > 1 || node.term > term)))
      throw new RetryableCaseError('Your node did not start another election.');
    if (requests().length > 1) return requests();
    for (const sent of requests()) sent.route('drop');
  }
  return null;
}

/** Delivers S2's vote in each election only when the next election has started. All other requests are dropped. */
async function playLateVotes(node: TestedNode): Promise<void> {
  const { delayed } = node.sent;
  const { term } = node;
  node.sent.actionFor = ({ to, request }) =>
    to === 'S2' && request.term > (delayed.at(-1)?.request.term ?? term) ? 'delay' : 'drop';
  const hasGotVote = () => delayed.some(({ reply }) => reply !== null);
  for (let i = 0; i < LATE_ELECTIONS; i++) {
    await node.waitFor(() => hasLed(node) || delayed[i]);
    const late = delayed[i];
    const isOver =
      late && (await node.waitFor(() => hasLed(node) || node.term > late.request.term));
    if (hasLed(node) || (!isOver && hasGotVote())) break;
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

/**
 * True if the node soon sends AppendEntries in a term after `term`. Its silence proves nothing on a busy machine, so the
 * answer is false only once it has started another election.
 */
async function leadsAfter(node: TestedNode, term: number): Promise<boolean> {
  const { term: current } = node;
  const findAppend = () => node.sent.firstAfter(term, isSentAppendEntries);
  await node.waitFor(findAppend, node.longestTimeout);
  if (!(await node.waitFor(() => findAppend() ?? node.sent.firstAfter(current, isVoteRequest))))
    throw new RetryableCaseError('Your node did not start another election.');
  const sent = findAppend();
  if (sent !== undefined) node.sent.show(sent);
  return sent !== undefined;
}

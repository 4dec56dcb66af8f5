import type { Claim } from '../claims.js';
import {
  configurationIn,
  isLogBehind,
  isQuorum,
  majorityOf,
  countPerVoterSet,
  termIn,
} from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import { lastLogTerm } from '../../../src/core/raft/node.js';
import type { Scene } from '../scene.js';

/** The voters of a candidate in its term, according to the replies so far. */
const votersOf = ({ history, is, input }: Scene, candidate: string): readonly string[] => {
  const term = is(candidate).currentTerm;
  const voters = new Set([candidate, ...history.votersOf(candidate, term)]);
  if (input?.leg === 'reply' && input.path === '/request_vote' && input.from === candidate) {
    if (input.reply.voteGranted && input.request.term === term) voters.add(input.to);
  }
  return [...voters];
};

const hasMajority = (scene: Scene) =>
  isQuorum(configurationIn(scene.was(scene.titleNode)), votersOf(scene, scene.titleNode));

/** The votes that a candidate counts among its voters. */
const countedVotes = ({ was, countedVoters }: Scene, id: string) =>
  countPerVoterSet(configurationIn(was(id)), countedVoters(id))[0]?.[0];

const campaignsIn = ({ is }: Scene, candidate: string, term: number) => {
  const { currentTerm, candidacy, leadership } = is(candidate);
  return currentTerm === term && (candidacy !== null || leadership !== null);
};

/** Checks a node's latest reply to a candidate's RequestVote. */
const hasReplied = (scene: Scene, voter: string, candidate: string, voteGranted: boolean) => {
  const received = scene.received('/request_vote', 'request');
  const exchange = scene.after.exchanges.find(({ id }) => id === received?.id);
  return (
    received?.to === voter &&
    received.request.candidateId === candidate &&
    // Without a waiting caller, there is no visible reply.
    (received.abandoned ||
      (exchange?.path === '/request_vote' && exchange.reply?.body?.voteGranted === voteGranted))
  );
};

/** The candidate's log in the request that is being decided. */
const voteRequest = (scene: Scene) => {
  const received =
    scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request');
  if (received === null) throw new Error('no vote request arrives in this event');
  return received.request;
};

const votedForAnother = ({ history, was }: Scene, voter: string, candidate: string, term: number) =>
  history.votesOf(voter, term).some((other) => other !== candidate) ||
  (was(voter).currentTerm === term && ![null, candidate].includes(was(voter).votedFor));

/** Compares the ends of both logs at the time of the request. */
const matchesLogEnds = (scene: Scene, values: LogsCompared) => {
  const { candidateId, lastLogIndex, lastLogTerm } = voteRequest(scene);
  const { log } = scene.is(values.node);
  return (
    candidateId === values.candidate &&
    lastLogIndex === values.lastLogIndex &&
    lastLogTerm === values.lastLogTerm &&
    log.length === values.ownLastLogIndex &&
    termIn(log, log.length) === values.ownLastLogTerm
  );
};

type LogsCompared = Readonly<
  Record<'node' | 'candidate', string> &
    Record<'lastLogIndex' | 'lastLogTerm' | 'ownLastLogIndex' | 'ownLastLogTerm', number>
>;

/** Time in ms since an election timer was set. */
export const timerRan = ({ was, now }: Scene, node: string) => {
  const timer = was(node).electionTimer;
  return timer === null ? NaN : now - timer.deadline + timer.duration;
};

/** True if a candidate had too few votes until now. */
const isShortOfVotes = ({ titleNode, was }: Scene) =>
  was(titleNode).candidacy !== null &&
  !isQuorum(configurationIn(was(titleNode)), was(titleNode).candidacy?.granted ?? []);

/** Claims about elections, votes and terms (§5.1, §5.2, §5.4.1). */
export const electionClaims: readonly Claim[] = [
  claim(
    'starts-election',
    (scene, { node, term }) =>
      campaignsIn(scene, node, term) &&
      (scene.others(node, 'voters').length === 0 || scene.hasAskedAll(node, '/request_vote')) &&
      scene.sentBy(node, '/request_vote').every(({ request }) => request.term === term),
  ),
  claim(
    'no-majority-within',
    (scene, { ms }) =>
      isShortOfVotes(scene) && Math.abs(timerRan(scene, scene.titleNode) - ms) <= 0.5,
  ),
  claim('timer-ran-out', (scene, { ms }) => Math.abs(timerRan(scene, scene.titleNode) - ms) <= 0.5),
  claim(
    'new-term-alone',
    ({ titleNode, was, is }) =>
      is(titleNode).currentTerm > was(titleNode).currentTerm &&
      is(titleNode).votedFor === titleNode,
  ),
  claim(
    'same-term',
    ({ titleNode, was, is }) => is(titleNode).currentTerm === was(titleNode).currentTerm,
  ),
  claim('asks-again', (scene, { node, from: voters, term }) => {
    const received = scene.sentBy(node, '/request_vote');
    return (
      campaignsIn(scene, node, term) &&
      String(received.map(({ to }) => to).toSorted()) === String(voters.toSorted()) &&
      received.every(({ request }) => request.term === term)
    );
  }),
  claim('no-answer-yet', ({ history, is, after }, { node, from, term, ms }) => {
    const { candidacy, currentTerm } = is(node);
    const path = term > currentTerm ? '/pre_vote' : '/request_vote';
    const replied = term > currentTerm ? (candidacy?.granted ?? []) : history.repliedTo(node, term);
    return (
      candidacy?.term === term &&
      from.every(
        (voter) =>
          history.hasSentAt(node, voter, path, term, after.time - ms) && !replied.includes(voter),
      )
    );
  }),

  claim(
    'votes-for',
    (scene, { node: voter, candidate, term }) =>
      hasReplied(scene, voter, candidate, true) &&
      scene.is(voter).currentTerm === term &&
      scene.is(voter).votedFor === candidate &&
      // It votes now, and had not done so before, or lost that vote.
      (scene.was(voter).currentTerm < term || scene.was(voter).votedFor !== candidate),
  ),
  claim(
    'confirms-vote',
    (scene, { node: voter, candidate, term }) =>
      hasReplied(scene, voter, candidate, true) &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === candidate,
  ),
  claim(
    'had-asked',
    ({ titleNode, is, history }, { candidate }) =>
      history.timesAsked(candidate, titleNode, is(titleNode).currentTerm) > 0,
  ),
  claim('vote-was-free', (scene, { candidate }) => {
    const { currentTerm, votedFor } = scene.was(scene.titleNode);
    return (
      (currentTerm < scene.is(scene.titleNode).currentTerm || votedFor === null) &&
      voteRequest(scene).candidateId === candidate &&
      !isLogBehind(voteRequest(scene), scene.is(scene.titleNode).log)
    );
  }),
  claim('timer-reset', ({ titleNode, is, now }) => {
    const timer = is(titleNode).electionTimer;
    return timer !== null && timer.deadline - timer.duration === now;
  }),
  claim('timer-reset-wrong', ({ titleNode, is, now, input }) => {
    const timer = is(titleNode).electionTimer;
    const refused = input?.leg === 'request' && input.path !== '/request';
    return refused && timer !== null && timer.deadline - timer.duration === now;
  }),
  claim(
    'voted-already-wrong',
    (scene, { votedFor: other }) =>
      other !== null &&
      other !== voteRequest(scene).candidateId &&
      scene.history.votesOf(scene.titleNode, scene.is(scene.titleNode).currentTerm).includes(other),
  ),
  claim(
    'log-behind-wrong',
    (scene, { candidate }) =>
      voteRequest(scene).candidateId === candidate &&
      isLogBehind(voteRequest(scene), scene.is(scene.titleNode).log),
  ),

  claim(
    'vote-term-over',
    (scene, { node: voter, candidate, term }) =>
      hasReplied(scene, voter, candidate, false) &&
      voteRequest(scene).term === term &&
      scene.was(voter).currentTerm > term,
  ),
  claim(
    'voted-for-another',
    (scene, { node: voter, candidate, votedFor: other, term }) =>
      hasReplied(scene, voter, candidate, false) &&
      other !== candidate &&
      other !== voter &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === other,
  ),
  claim(
    'voted-for-itself',
    (scene, { node: voter, candidate, term }) =>
      hasReplied(scene, voter, candidate, false) &&
      scene.was(voter).currentTerm === term &&
      scene.was(voter).votedFor === voter,
  ),
  // A general rule given as the reason, so it must be the actual reason.
  claim('one-vote', (scene) => {
    const { currentTerm, votedFor } = scene.was(scene.titleNode);
    const { term, candidateId } = voteRequest(scene);
    return currentTerm === term && votedFor !== null && votedFor !== candidateId;
  }),
  claim(
    'log-behind',
    (scene, { node: voter, candidate }) =>
      hasReplied(scene, voter, candidate, false) &&
      isLogBehind(voteRequest(scene), scene.is(voter).log),
  ),
  claim(
    'log-up-to-date-wrong',
    (scene, { node: voter, candidate }) =>
      hasReplied(scene, voter, candidate, false) &&
      !isLogBehind(voteRequest(scene), scene.is(voter).log),
  ),
  claim('logs-ended', matchesLogEnds),
  claim(
    'logs-ended-wrong',
    (scene, values) =>
      matchesLogEnds(scene, values) &&
      !isLogBehind(voteRequest(scene), scene.is(values.node).log) &&
      !votedForAnother(scene, values.node, values.candidate, voteRequest(scene).term),
  ),

  claim('counts-vote', (scene, { node: candidate, voter, votes, needed }) => {
    const response = scene.received('/request_vote', 'reply');
    const before = scene.was(candidate).candidacy?.granted ?? [];

    return (
      response?.from === candidate &&
      response.to === voter &&
      response.reply.voteGranted &&
      votes === countedVotes(scene, candidate) &&
      scene.countedVoters(candidate).length > before.length &&
      majorityOf(scene.voterCount()) === needed
    );
  }),
  claim(
    'hears-vote-again',
    (scene, { node: candidate, voter, votes, needed }) =>
      scene.received('/request_vote', 'reply')?.reply.voteGranted === true &&
      scene.was(candidate).candidacy?.granted.includes(voter) === true &&
      countedVotes(scene, candidate) === votes &&
      majorityOf(scene.voterCount()) === needed,
  ),
  claim('hears-refusal', (scene, { node: candidate, voter, votes, needed }) => {
    const response = scene.received('/request_vote', 'reply');
    return (
      response?.from === candidate &&
      response.to === voter &&
      !response.reply.voteGranted &&
      countedVotes(scene, candidate) === votes &&
      majorityOf(scene.voterCount()) === needed
    );
  }),
  claim(
    'counted-twice-wrong',
    ({ titleNode, was, input }) =>
      was(titleNode).candidacy?.granted.includes(input?.to ?? '') === true,
  ),
  claim(
    'old-vote-wrong',
    (scene, { requestTerm: term }) =>
      scene.received('/request_vote', 'reply')?.request.term === term &&
      term < scene.was(scene.titleNode).currentTerm,
  ),
  claim(
    'wins',
    (scene, { node: leader, term, votes, clusterSize: size }) =>
      scene.was(leader).leadership === null &&
      scene.is(leader).leadership !== null &&
      scene.is(leader).currentTerm === term &&
      votersOf(scene, leader).length === votes &&
      scene.after.servers.length === size,
  ),
  claim(
    'wins-wrong',
    (scene, { node: leader, term, votes, clusterSize: size }) =>
      scene.was(leader).leadership === null &&
      scene.is(leader).leadership !== null &&
      scene.is(leader).currentTerm === term &&
      scene.countedVoters(leader).length === votes &&
      scene.after.servers.length === size,
  ),
  claim('is-majority', hasMajority),
  claim(
    'late-vote-wrong',
    ({ input, is }, { node }) =>
      input?.leg === 'reply' &&
      Math.min(input.request.term, input.reply.term) < is(node).currentTerm,
  ),
  claim(
    'too-few-votes-wrong',
    ({ was, countedVoters }, { node }) =>
      !isQuorum(configurationIn(was(node)), countedVoters(node)),
  ),

  claim(
    'learns-term',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).leadership === null &&
      was(node).candidacy === null,
  ),
  claim(
    'steps-down',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).leadership !== null &&
      is(node).leadership === null,
  ),
  claim(
    'gives-up-candidacy',
    ({ was, is }, { node, to: term }) =>
      was(node).currentTerm < term &&
      is(node).currentTerm === term &&
      was(node).candidacy !== null &&
      is(node).candidacy === null,
  ),
  claim(
    'higher-term-wins',
    ({ titleNode, was, is }) =>
      is(titleNode).currentTerm > was(titleNode).currentTerm &&
      is(titleNode).leadership === null &&
      is(titleNode).candidacy === null,
  ),
  claim(
    'follows',
    ({ is }, { node, leader, term }) =>
      is(node).currentTerm === term &&
      is(node).leaderId === leader &&
      is(node).leadership === null &&
      is(node).candidacy === null,
  ),
  claim('is-leader', (scene, { leader }) => {
    const taken = scene.received('/append_entries', 'request');
    const { currentTerm: term } = scene.is(scene.titleNode);
    return (
      taken?.from === leader &&
      taken.request.term === term &&
      scene.history.leadersOf(term).includes(leader)
    );
  }),

  claim(
    'ignores-late-reply',
    ({ input, was, isUnchanged }, { node, from, requestTerm: term }) =>
      input?.leg === 'reply' &&
      input.from === node &&
      input.to === from &&
      input.request.term === term &&
      was(node).currentTerm > term &&
      isUnchanged(),
  ),
  claim(
    'reply-of-older-term',
    ({ titleNode, is }, { currentTerm: term }) => is(titleNode).currentTerm === term,
  ),
  claim(
    'no-longer-needs-vote',
    (scene, { node, from }) =>
      scene.received('/request_vote', 'reply')?.to === from &&
      scene.was(node).candidacy?.term !== scene.was(node).currentTerm,
  ),
  claim('late-vote', ({ isUnchanged, input }) => isUnchanged() && input?.leg === 'reply'),
  claim(
    'is-in-term',
    ({ was }, { node, currentTerm, term }) =>
      was(node).currentTerm === currentTerm && term < currentTerm,
  ),
  claim(
    'later-log',
    (scene, { lastLogTerm, ownLastLogTerm }) =>
      voteRequest(scene).lastLogTerm === lastLogTerm &&
      lastTermOfTitleNode(scene) === ownLastLogTerm &&
      lastLogTerm < ownLastLogTerm,
  ),
  claim(
    'longer-log',
    (scene, { lastLogIndex, ownLastLogIndex }) =>
      voteRequest(scene).lastLogTerm === lastTermOfTitleNode(scene) &&
      voteRequest(scene).lastLogIndex === lastLogIndex &&
      scene.is(scene.titleNode).log.length === ownLastLogIndex &&
      lastLogIndex < ownLastLogIndex,
  ),
];

function lastTermOfTitleNode({ is, titleNode }: Scene): number {
  return lastLogTerm(is(titleNode).log);
}

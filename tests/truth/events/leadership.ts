import type { lastHeardPhrase } from '../../../src/i18n/describe/phrase-parts.js';
import { endedCalls } from '../client-calls.js';
import type { Claim } from '../claims.js';
import {
  configurationIn,
  hasSameIds,
  isLogBehind,
  isQuorum,
  majorityOf,
  countPerVoterSet,
  termIn,
} from '../paper-rules.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { readConfirmers, serversInContact, matchesVoterCount } from '../quorum-counts.js';
import { isShortFormOf } from './replication.js';

/** True if a leader steps down, and `share` counts the servers that it has heard from in the longest election timeout. */
export const stepsDownWithContacts = (
  scene: Scene,
  {
    node,
    within,
    share,
  }: {
    readonly node: string;
    readonly within: number;
    readonly share: Parameters<typeof matchesVoterCount>[1];
  },
): boolean =>
  scene.was(node).leadership !== null &&
  scene.is(node).leadership === null &&
  within === electionTimeoutRange(scene, node)[1] &&
  matchesVoterCount(
    scene,
    share,
    configurationIn(scene.was(node)),
    serversInContact(scene, node, scene.now - within + 1),
  );

/** The pre-vote request that a node reads. */
const preVoteRequest = (scene: Scene) => {
  const received = scene.received('/pre_vote', 'request');
  if (received === null) throw new Error('no PreVote arrives in this event');
  return received.request;
};

const hasReplied = (scene: Scene, node: string, candidate: string, yes: boolean) => {
  const received = scene.received('/pre_vote', 'request');
  const exchange = scene.after.exchanges.find(({ id }) => id === received?.id);
  return (
    received?.to === node &&
    received.request.candidateId === candidate &&
    (received.abandoned ||
      (exchange?.path === '/pre_vote' && exchange.reply?.body?.voteGranted === yes))
  );
};

/** The shortest and longest election timeout by a node's own clock, in ms. */
export const electionTimeoutRange = ({ before }: Pick<Scene, 'before'>, id: string) =>
  before.settings.electionTimeout.map((ms) =>
    Math.max(1, Math.round(ms / (before.oddities.clocks[id] ?? 1))),
  ) as [number, number];

/** Time in ms since a node heard from a leader. */
const msSinceLeader = (scene: Scene, id: string) =>
  scene.now - (scene.was(id).leaderHeardAt ?? -Infinity);

const hasRecentLeader = (scene: Scene, id: string) =>
  scene.was(id).leadership !== null ||
  msSinceLeader(scene, id) < electionTimeoutRange(scene, id)[0];

const isReadAt = (scene: Scene, node: string, command: string) =>
  endedCalls(scene).some((call) => call.node === node && isShortFormOf(call.command, command)) ||
  isShortFormOf(incomingCommand(scene), command) ||
  (scene.was(node).leadership?.beyond?.reads ?? []).some((read) =>
    isShortFormOf(read.command, command),
  );

/** The command that came from a client or from another node. */
const incomingCommand = (scene: Scene) => {
  const fromUser = scene.command('request')?.command;
  return fromUser ?? scene.received('/request', 'request')?.request.command ?? 'none';
};

/** Checks the time since a leader's message, which a restart can stand in for. */
export const hasHeard = (scene: Scene, id: string, heard: ReturnType<typeof lastHeardPhrase>) => {
  if (heard.text === 'heard-by-edit') return msSinceLeader(scene, id) === Infinity;
  const ago =
    heard.text === 'heard-leader'
      ? scene.now - scene.history.contactOf(id)
      : msSinceLeader(scene, id);
  return Math.abs(ago - heard.values.ago) <= 0.5;
};

const isSupport =
  (yes: boolean) =>
  (
    scene: Scene,
    values: Readonly<Record<'node' | 'voter', string> & Record<'votes' | 'needed', number>>,
  ) =>
    scene.input?.to === values.voter &&
    scene.received('/pre_vote', 'reply')?.reply.voteGranted === yes &&
    countPerVoterSet(
      configurationIn(scene.was(values.node)),
      scene.countedVoters(values.node),
    )[0]?.[0] === values.votes &&
    values.needed === majorityOf(scene.voterCount());

const isBuggy = ({ before, titleNode }: Scene) => before.oddities.mistakes[titleNode] !== undefined;

/** True if a majority has replied to requests from the time that a lease lasts. */
const hasLease = (scene: Scene, id: string) =>
  isQuorum(
    configurationIn(scene.was(id)),
    serversInContact(scene, id, scene.now - 0.8 * electionTimeoutRange(scene, id)[0] + 0.01),
  );

const keepsTerm = ({ was, is }: Scene, id: string) => is(id).currentTerm === was(id).currentTerm;

/** Claims about pre-votes, CheckQuorum, transfers and reads. */
export const leadershipClaims: readonly Claim[] = [
  // Pre-vote
  claim(
    'asks-first',
    (scene, { node, term }) =>
      scene.sentBy(node, '/pre_vote').every(({ request }) => request.term === term) &&
      (scene.others(node, 'voters').length === 0 || scene.hasAskedAll(node, '/pre_vote')),
  ),
  claim('stays-in-term', ({ was }, { node, currentTerm }) => was(node).currentTerm === currentTerm),
  claim('would-vote', (scene, { node, candidate, term }) => {
    return hasReplied(scene, node, candidate, true) && preVoteRequest(scene).term === term;
  }),
  claim('would-vote-because', (scene) => {
    return (
      !hasRecentLeader(scene, scene.titleNode) &&
      (isBuggy(scene) || !isLogBehind(preVoteRequest(scene), scene.was(scene.titleNode).log))
    );
  }),
  claim('would-vote-wrong', (scene) => hasRecentLeader(scene, scene.titleNode)),
  claim(
    'would-not-vote-term',
    (scene, { node, candidate, term, currentTerm }) =>
      hasReplied(scene, node, candidate, false) &&
      scene.was(node).currentTerm === currentTerm &&
      term <= currentTerm,
  ),
  claim(
    'would-not-vote-leads',
    (scene, { node, candidate }) =>
      hasReplied(scene, node, candidate, false) && scene.was(node).leadership !== null,
  ),
  claim(
    'would-not-vote-hears',
    (scene, { node, candidate, heard }) =>
      hasReplied(scene, node, candidate, false) && hasHeard(scene, node, heard),
  ),
  claim('would-not-vote-log', (scene, { node, candidate }) =>
    hasReplied(scene, node, candidate, false),
  ),
  claim('leader-is-active', (scene) => hasRecentLeader(scene, scene.titleNode)),
  claim('counts-support', isSupport(true)),
  claim('hears-no-support', isSupport(false)),
  claim(
    'support-as-vote-wrong',
    ({ was }, { node }) => was(node).candidacy?.term === was(node).currentTerm,
  ),
  claim('asks-for-support-again', (scene, { node, from, term }) => {
    const sent = scene.sentBy(node, '/pre_vote');
    return (
      hasSameIds(
        sent.map(({ to }) => to),
        from,
      ) && sent.every(({ request }) => request.term === term)
    );
  }),
  claim(
    'no-longer-asks',
    (scene, { node, from }) =>
      scene.received('/pre_vote', 'reply')?.to === from &&
      scene.is(node).candidacy === scene.was(node).candidacy,
  ),
  claim('answer-is-no-vote', (scene) => keepsTerm(scene, scene.titleNode)),
  claim(
    'has-support',
    (scene, { node }) =>
      isBuggy(scene) || isQuorum(configurationIn(scene.was(node)), scene.countedVoters(node)),
  ),

  // CheckQuorum
  claim('ignores-as-leader', (scene, { node }) => scene.was(node).leadership !== null),
  claim('ignores-for-leader', (scene, { node, heard }) => hasHeard(scene, node, heard)),
  claim(
    'adopts-term-wrong',
    (scene, { node, term }) => !keepsTerm(scene, node) && scene.is(node).currentTerm === term,
  ),
  claim('steps-down-alone', stepsDownWithContacts),
  claim('may-have-happened', (scene, { command }) =>
    endedCalls(scene).some((call) => isShortFormOf(call.command, command)),
  ),
  claim('answers-unknown', (scene, { node }) =>
    endedCalls(scene).some((call) => call.node === node),
  ),

  // Transfer
  ...claimsByUserOrNot(
    'you-transfer',
    'is-to-transfer',
    (scene, { node, to }) =>
      scene.was(node).leadership !== null && scene.command('transfer')?.to === to,
  ),
  claim('hands-over', ({ is }, { node, to }) => is(node).leadership?.beyond?.transfer?.to === to),
  claim('successor-lacks', ({ was }, { node, to, missing }) => {
    const { log, leadership: led } = was(node);
    return log.length - (led?.matchIndex[to] ?? 0) === missing && missing > 0;
  }),
  claim('tells-to-start', (scene, { node, to }) =>
    scene.sentBy(node, '/timeout_now').some((sent) => sent.to === to),
  ),
  claim(
    'need-not-wait',
    ({ is, matchOf }, { node, to }) => matchOf(node, to) === is(node).log.length,
  ),
  claim(
    'successor-behind-wrong',
    ({ is, matchOf }, { node, to }) => matchOf(node, to) < is(node).log.length,
  ),
  claim(
    'stores-in-transfer-wrong',
    ({ was }, { node }) => was(node).leadership?.beyond?.transfer != null,
  ),
  claim(
    'is-in-other-term',
    ({ was }, { node, term, currentTerm }) =>
      was(node).currentTerm === currentTerm && term !== currentTerm,
  ),
  claim('has-no-timer', ({ was }, { node }) => was(node).electionTimer === null),
  claim(
    'was-asked-to-lead',
    (scene) => scene.received('/timeout_now', 'request')?.to === scene.titleNode,
  ),
  claim(
    'ignores-transfer',
    (scene, { node, leader, term }) =>
      scene.received('/timeout_now', 'request')?.request.leaderId === leader &&
      scene.received('/timeout_now', 'request')?.request.term === term &&
      keepsTerm(scene, node),
  ),
  claim('gives-up-transfer', ({ was, is }, { node, to }) => {
    const hadTransfer = was(node).leadership?.beyond?.transfer?.to === to;
    return hadTransfer && is(node).leadership?.beyond?.transfer == null;
  }),
  claim(
    'ends-transfer',
    ({ was }, { node, to }) => was(node).leadership?.beyond?.transfer?.to === to,
  ),
  claim('leads-no-longer', ({ is }, { node }) => is(node).leadership === null),
  claim(
    'completes-transfer',
    (scene, { node }) =>
      scene.is(node).leadership !== null &&
      (scene.was(node).candidacy?.isTransfer === true ||
        scene.received('/timeout_now', 'request')?.to === node),
  ),
  claim('has-not-taken-over', (scene, { node, to, ms }) => {
    const since = scene.was(node).leadership?.beyond?.transfer?.since ?? NaN;
    return Math.abs(scene.msSince(since) - ms) <= 0.5 && scene.is(to).id === to;
  }),
  // A leader that has removed itself can step down in the same event (D§4.2.2).
  claim(
    'takes-none-now',
    ({ was }, { node, successor }) => was(node).leadership?.beyond?.transfer?.to === successor,
  ),
  claim('answers-transferring', (scene, { node }) =>
    endedCalls(scene).some((call) => call.node === node),
  ),

  // Reads
  claim(
    'notes-read-index',
    (scene, { node, readIndex, command }) =>
      scene.was(node).commitIndex === readIndex && isReadAt(scene, node, command),
  ),
  claim(
    'no-lease-has-yielded',
    ({ was }, { node }) => was(node).leadership?.beyond?.hasYielded === true,
  ),
  claim('no-lease-expired', (scene, { node }) => isBuggy(scene) || !hasLease(scene, node)),
  claim(
    'cannot-read-yet',
    (scene, { node, command }) =>
      scene.was(node).leadership !== null && isReadAt(scene, node, command),
  ),
  claim(
    'can-read',
    (scene, { node, command, share }) =>
      isReadAt(scene, node, command) &&
      readConfirmers(scene, node).some((ids) =>
        matchesVoterCount(scene, share, configurationIn(scene.is(node)), ids),
      ),
  ),
  claim(
    'read-too-few-wrong',
    (scene, { node }) =>
      isBuggy(scene) &&
      readConfirmers(scene, node).some((ids) => !isQuorum(configurationIn(scene.is(node)), ids)),
  ),
  claim(
    'read-no-commit-in-term-wrong',
    ({ is }, { node, readIndex }) => termIn(is(node).log, readIndex) !== is(node).currentTerm,
  ),
  claim(
    'read-has-yielded-wrong',
    ({ was }, { node }) => was(node).leadership?.beyond?.hasYielded === true,
  ),
  claim('read-expired-wrong', (scene, { node }) => !hasLease(scene, node)),
  claim(
    'reads-by-lease',
    (scene, { node, command, left }) =>
      isReadAt(scene, node, command) &&
      left >= 0 &&
      (isBuggy(scene) || left < electionTimeoutRange(scene, node)[0]),
  ),
  claim('reads-locally', (scene, { node, command }) => isReadAt(scene, node, command)),
];

import type { Claim } from '../claims.js';
import { endedCalls } from '../client-calls.js';
import { configurationIn, logsAgree, termIn } from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { hasHeard, stepsDownWithContacts } from './leadership.js';

type About = { readonly node: string };

const voteRequest = (scene: Scene) =>
  (scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request'))!.request;

const append = (scene: Scene) => scene.received('/append_entries', 'request')!.request;

const hasPreviousEntry = (scene: Scene) =>
  termIn(scene.was(scene.actor).log, append(scene).prevLogIndex) === append(scene).prevLogTerm;

const givesNoVote = (
  { input, was, is }: Scene,
  { node, candidate }: About & { readonly candidate: string },
) =>
  input?.from === candidate &&
  (is(node).votedFor === null || is(node).votedFor === was(node).votedFor);

const keepsLog = ({ was, is }: Scene, { node }: About) =>
  is(node).log.length === was(node).log.length &&
  logsAgree(was(node).log, is(node).log, 1, is(node).log.length);

const replyCount = (scene: Scene, node: string) =>
  endedCalls(scene).filter((call) => call.node === node).length;

const replies = (scene: Scene, { node }: About) => replyCount(scene, node) > 0;

const wasLeader = ({ was }: Scene, { node }: About) => was(node).leadership !== null;

/** A title must have happened. A rule must be the one that applies to the event. */
export const briefClaims: readonly Claim[] = [
  claim(
    'denies-vote',
    (scene, values) => givesNoVote(scene, values) && voteRequest(scene).term === values.term,
  ),
  claim(
    'denies-pre-vote',
    (scene, { candidate }) => scene.received('/pre_vote', 'request')?.from === candidate,
  ),
  claim('ignores-candidate', (scene, values) => givesNoVote(scene, values) && scene.isUnchanged()),
  claim('because-heard', (scene, { node, heard }) => hasHeard(scene, node, heard)),
  claim('leader-steps-down', ({ is }, { node }) => is(node).leadership === null),
  claim('contact-confirmed', stepsDownWithContacts),
  claim('count-rule', (scene) => scene.received('/request_vote', 'reply') !== null),
  claim('support-rule', (scene) => scene.received('/pre_vote', 'reply') !== null),
  claim(
    'pre-vote-term-rule',
    (scene, { node }) => voteRequest(scene).term <= scene.was(node).currentTerm,
  ),

  claim(
    'rejects-message',
    (scene, values) => scene.input?.from === values.leader && keepsLog(scene, values),
  ),
  claim('keeps-log', ({ was, is }, { node }) =>
    logsAgree(was(node).log, is(node).log, 1, is(node).log.length),
  ),
  claim(
    'goes-back',
    ({ was, is }, { node, follower }) =>
      is(node).leadership!.nextIndex[follower]! < was(node).leadership!.nextIndex[follower]!,
  ),
  claim(
    'hears-nothing-new',
    ({ was, matchOf }, { node, follower }) =>
      matchOf(node, follower) === was(node).leadership?.matchIndex[follower],
  ),
  claim('commits-entry', (scene, { node, from, to }) => scene.hasCommitted(node, from, to)),
  claim('commits-up-to', (scene, { node, from, to }) => scene.hasCommitted(node, from, to)),
  claim(
    'lacks-previous',
    (scene, { node, prevLogIndex }) =>
      append(scene).prevLogIndex === prevLogIndex && scene.was(node).log.length < prevLogIndex,
  ),
  claim(
    'previous-differs',
    (scene, { node, prevLogIndex, prevLogTerm, ownTerm }) =>
      append(scene).prevLogTerm === prevLogTerm &&
      termIn(scene.was(node).log, prevLogIndex) === ownTerm &&
      ownTerm !== prevLogTerm,
  ),
  claim(
    'follower-rejected',
    (scene, { follower }) =>
      scene.input?.to === follower &&
      scene.received('/append_entries', 'reply')?.reply.success === false,
  ),
  claim('logs-agree', hasPreviousEntry),
  claim('first-entry-rule', (scene) => append(scene).prevLogIndex === 0),
  claim(
    'confirmation-rule',
    (scene) => scene.received('/append_entries', 'reply')?.reply.success === true,
  ),
  claim(
    'own-term-rule',
    ({ is }, { node, index }) => termIn(is(node).log, index)! < is(node).currentTerm,
  ),

  claim('takes-read', wasLeader),
  claim('answers-read', wasLeader),
  claim('replies-value', replies),
  claim('replies-no-value', replies),
  claim('rejects-request', replies),
  claim('replies-overwritten', replies),
  claim('replies-unreachable', replies),
  claim('replies-unknown', replies),
  claim('heartbeat-rule', ({ is, titleNode }) => is(titleNode).leadership !== null),
  claim(
    'removed-leader-rule',
    ({ is, titleNode: node }) => !configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim('joint-rule', ({ configurations, titleNode }) =>
    configurations(titleNode).some(({ voters }) => voters.length === 2),
  ),
  claim(
    'apply-rule',
    (scene, { node, to }) => append(scene).leaderCommit >= to && scene.is(node).lastApplied === to,
  ),
  claim(
    'snapshot-rule',
    ({ was, is, titleNode: node }) =>
      was(node).log.start < is(node).log.start && is(node).log.start <= is(node).lastApplied,
  ),
  claim(
    'old-snapshot-rule',
    (scene) =>
      scene.received('/install_snapshot', 'request')!.request.lastIncludedIndex <=
      scene.was(scene.titleNode).commitIndex,
  ),
  claim('read-rule', (scene) => wasLeader(scene, { node: scene.titleNode })),
  claim(
    'first-read-rule',
    ({ was, titleNode: node }) =>
      termIn(was(node).log, was(node).commitIndex) !== was(node).currentTerm,
  ),
  claim(
    'leader-rule',
    ({ is, titleNode, exchange }) =>
      is(titleNode).leadership === null || exchange?.path === '/request',
  ),
  claim(
    'handover-rule',
    (scene) => wasLeader(scene, { node: scene.titleNode }) || scene.exchange?.path === '/request',
  ),
];

import type { Log } from '../../../src/core/raft/node.js';
import type { Claim } from '../claims.js';
import { endedCalls } from '../client-calls.js';
import { configurationIn, isLogBehind, isQuorum, logsAgree, termIn } from '../paper-rules.js';
import { claim } from '../phrase-claims.js';
import type { Scene } from '../scene.js';
import { hasHeard, stepsDownWithContacts } from './leadership.js';

type About = { readonly node: string };

const voteRequest = (scene: Scene) =>
  (scene.received('/request_vote', 'request') ?? scene.received('/pre_vote', 'request'))!.request;

const append = (scene: Scene) => scene.received('/append_entries', 'request')!.request;

const isCandidateBehind = (scene: Scene) =>
  isLogBehind(voteRequest(scene), scene.is(scene.actor).log);

function lastTermOfVoter({ is, actor }: Scene): number {
  const { log } = is(actor);
  return termIn(log, log.length) ?? 0;
}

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

const errorCount = ({ after }: Scene, node: string) =>
  after.event.facts.filter(
    (fact) => fact.kind === 'client-answered' && fact.node === node && !('index' in fact.answer),
  ).length;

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
  claim(
    'vote-rule',
    (scene, { node, candidate, term }) =>
      (scene.history.hasLostDisk(node) ||
        scene.history.votesOf(node, term).every((id) => id === candidate)) &&
      !isCandidateBehind(scene) &&
      scene.is(node).votedFor === candidate,
  ),
  claim('own-vote-taken', ({ is }, { node }) => is(node).votedFor === node),
  claim('vote-taken', ({ was }, { node, votedFor }) => was(node).votedFor === votedFor),
  claim('count-rule', (scene) => scene.received('/request_vote', 'reply') !== null),
  claim('support-rule', (scene) => scene.received('/pre_vote', 'reply') !== null),
  claim(
    'heartbeat-rule',
    (scene, { node }) => scene.is(node).leadership !== null || append(scene).entries.length === 0,
  ),
  claim('pre-vote-rule', (scene, values) => !wasLeader(scene, values) && !isCandidateBehind(scene)),
  claim(
    'pre-vote-term-rule',
    (scene, { node }) => voteRequest(scene).term <= scene.was(node).currentTerm,
  ),
  claim('last-term-rule', (scene) => voteRequest(scene).lastLogTerm < lastTermOfVoter(scene)),
  claim(
    'log-length-rule',
    (scene) =>
      voteRequest(scene).lastLogTerm === lastTermOfVoter(scene) && isCandidateBehind(scene),
  ),
  claim('old-term-rule', ({ was }, { node, term }) => term < was(node).currentTerm),
  claim('new-term-rule', ({ was, is }, { node }) => is(node).currentTerm > was(node).currentTerm),
  claim(
    'removed-leader-rule',
    ({ is }, { node }) => !configurationIn(is(node)).voters.flat().includes(node),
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
    'message-of-old-term',
    ({ was }, { node, term, currentTerm }) =>
      term < currentTerm && currentTerm === was(node).currentTerm,
  ),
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
  claim('mismatch-rule', (scene) => !hasPreviousEntry(scene)),
  claim(
    'retry-rule',
    (scene) => scene.received('/append_entries', 'reply')?.reply.success === false,
  ),
  claim(
    'overwrite-rule',
    ({ was, is }, { node, from }) => termIn(was(node).log, from) !== termIn(is(node).log, from),
  ),
  claim(
    'confirmation-rule',
    (scene) => scene.received('/append_entries', 'reply')?.reply.success === true,
  ),
  claim('commit-rule', ({ configurations, history, after, is }, { node, to }) => {
    const term = is(node).currentTerm;
    const hasEntry = (log: Log): boolean => to <= log.start || termIn(log, to) === term;
    const holders = after.servers
      .map(({ id }) => id)
      .filter((id) => [is(id).log, ...history.logsOf(id)].some(hasEntry));
    return configurations(node).some((voters) => isQuorum(voters, holders));
  }),
  claim('earlier-entries-rule', ({ was }, { node, to }) => was(node).commitIndex < to - 1),
  claim('joint-rule', ({ configurations }, { node }) =>
    configurations(node).some(({ voters }) => voters.length === 2),
  ),
  claim(
    'own-term-rule',
    ({ is }, { node, index }) => termIn(is(node).log, index)! < is(node).currentTerm,
  ),
  claim(
    'apply-rule',
    (scene, { node, to }) => append(scene).leaderCommit === to && scene.is(node).lastApplied === to,
  ),

  claim(
    'snapshot-rule',
    ({ was, is }, { node }) =>
      was(node).log.start < is(node).log.start && is(node).log.start <= is(node).lastApplied,
  ),
  claim('send-snapshot-rule', ({ is }, { node, nextIndex }) => nextIndex <= is(node).log.start),
  claim(
    'old-snapshot-rule',
    ({ was }, { node, lastIncludedIndex }) => lastIncludedIndex <= was(node).commitIndex,
  ),

  claim('takes-read', wasLeader),
  claim('answers-read', wasLeader),
  claim('read-rule', wasLeader),
  claim(
    'first-read-rule',
    ({ was }, { node }) => termIn(was(node).log, was(node).commitIndex) !== was(node).currentTerm,
  ),
  claim('session-rule', ({ is }, { node, index }) => index <= is(node).lastApplied),
  claim('replies-value', replies),
  claim('replies-no-value', replies),
  // Each error gets a sentence of its own, so the count leaves errors out.
  claim(
    'replies-to-several',
    (scene, { node, count }) => replyCount(scene, node) - errorCount(scene, node) === count,
  ),
  claim('rejects-request', replies),
  claim('replies-overwritten', replies),
  claim('replies-unreachable', replies),
  claim('replies-unknown', replies),
  claim(
    'leader-rule',
    (scene, { node }) => scene.is(node).leadership === null || scene.exchange?.path === '/request',
  ),
  claim(
    'handover-rule',
    (scene, values) => wasLeader(scene, values) || scene.exchange?.path === '/request',
  ),
];

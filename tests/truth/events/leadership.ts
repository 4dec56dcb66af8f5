import type { lastHeard } from '../../../src/i18n/describe/capabilities/parts.js';
import { endedCalls } from '../calls.js';
import type { Claim } from '../claims.js';
import {
  configurationIn,
  isAlike,
  isBehind,
  isQuorum,
  majorityOf,
  tallies,
  termIn,
} from '../paper.js';
import { claim, done } from '../said.js';
import type { Scene } from '../scene.js';
import { confirmers, inContact, isShare } from '../shares.js';
import { isShort } from './replication.js';

/** The pre-vote request that a node reads. */
const asked = (scene: Scene) => {
  const taken = scene.taken('/pre_vote', 'request');
  if (taken === null) throw new Error('no PreVote arrives in this event');
  return taken.request;
};

const hasSaid = (scene: Scene, node: string, candidate: string, yes: boolean) => {
  const taken = scene.taken('/pre_vote', 'request');
  const answered = scene.after.exchanges.find(({ id }) => id === taken?.id);
  return (
    taken?.to === node &&
    taken.request.candidateId === candidate &&
    (taken.abandoned ||
      (answered?.path === '/pre_vote' && answered.reply?.body?.voteGranted === yes))
  );
};

/** The shortest and longest election timeout by a node's own clock, in ms. */
export const timeoutsOf = ({ before }: Scene, id: string) =>
  before.settings.electionTimeout.map((ms) =>
    Math.max(1, Math.round(ms / (before.oddities.clocks[id] ?? 1))),
  ) as [number, number];

/** Time in ms since a node heard from a leader. */
const silence = (scene: Scene, id: string) =>
  scene.now - (scene.was(id).leaderHeardAt ?? -Infinity);

const hears = (scene: Scene, id: string) =>
  scene.was(id).leadership !== null || silence(scene, id) < timeoutsOf(scene, id)[0];

const isOf = (scene: Scene, node: string, command: string) =>
  endedCalls(scene).some((call) => call.node === node && isShort(call.command, command)) ||
  isShort(newest(scene), command) ||
  (scene.was(node).leadership?.beyond?.reads ?? []).some((read) => isShort(read.command, command));

/** The command that came from a client or from another node. */
const newest = (scene: Scene) => {
  const given = scene.command('request')?.command;
  return given ?? scene.taken('/request', 'request')?.request.command ?? 'none';
};

/** Checks the time since a leader's message, which a restart can stand in for. */
const hasHeard = (scene: Scene, id: string, { text, values }: ReturnType<typeof lastHeard>) =>
  Math.abs(
    (text === 'heard-leader' ? scene.now - scene.past.contactOf(id) : silence(scene, id)) -
      values.ago,
  ) <= 0.5;

const isSupport =
  (yes: boolean) =>
  (
    scene: Scene,
    f: Readonly<Record<'node' | 'voter', string> & Record<'votes' | 'needed', number>>,
  ) =>
    scene.input?.to === f.voter &&
    scene.taken('/pre_vote', 'reply')?.reply.voteGranted === yes &&
    tallies(configurationIn(scene.was(f.node)), scene.ballots(f.node))[0]?.[0] === f.votes &&
    f.needed === majorityOf(scene.size());

const isBuggy = ({ before, it }: Scene) => before.oddities.mistakes[it] !== undefined;

/** True if a majority has replied to requests from the time that a lease lasts. */
const hasLease = (scene: Scene, id: string) =>
  isQuorum(
    configurationIn(scene.was(id)),
    inContact(scene, id, scene.now - 0.8 * timeoutsOf(scene, id)[0] + 0.01),
  );

const isStill = ({ was, is }: Scene, id: string) => is(id).currentTerm === was(id).currentTerm;

/** Claims about pre-votes, CheckQuorum, transfers and reads. */
export const leadership: readonly Claim[] = [
  // Pre-vote
  claim(
    'asks-first',
    (scene, { node, term }) =>
      scene.sentBy(node, '/pre_vote').every(({ request }) => request.term === term) &&
      (scene.others(node, 'voters').length === 0 || scene.hasAskedAll(node, '/pre_vote')),
  ),
  claim('stays-in-term', ({ was }, { node, currentTerm }) => was(node).currentTerm === currentTerm),
  claim('would-vote', (scene, { node, candidate, term }) => {
    return hasSaid(scene, node, candidate, true) && asked(scene).term === term;
  }),
  claim('would-vote-because', (scene) => {
    return (
      !hears(scene, scene.it) &&
      (isBuggy(scene) || !isBehind(asked(scene), scene.was(scene.it).log))
    );
  }),
  claim('is-no-vote', (scene) => isStill(scene, scene.it)),
  claim(
    'would-not-vote-term',
    (scene, { node, candidate, term, currentTerm }) =>
      hasSaid(scene, node, candidate, false) &&
      scene.was(node).currentTerm === currentTerm &&
      term <= currentTerm,
  ),
  claim(
    'would-not-vote-leads',
    (scene, { node, candidate }) =>
      hasSaid(scene, node, candidate, false) && scene.was(node).leadership !== null,
  ),
  claim(
    'would-not-vote-hears',
    (scene, { node, candidate, heard }) =>
      hasSaid(scene, node, candidate, false) && hasHeard(scene, node, heard),
  ),
  claim('would-not-vote-log', (scene, { node, candidate }) =>
    hasSaid(scene, node, candidate, false),
  ),
  claim('leader-is-active', (scene) => hears(scene, scene.it)),
  claim('counts-support', isSupport(true)),
  claim('hears-no-support', isSupport(false)),
  claim(
    'support-as-vote-wrong',
    ({ was }, { node }) => was(node).candidacy?.term === was(node).currentTerm,
  ),
  claim('asks-for-support-again', (scene, { node, from, term }) => {
    const sent = scene.sentBy(node, '/pre_vote');
    return (
      isAlike(
        sent.map(({ to }) => to),
        from,
      ) && sent.every(({ request }) => request.term === term)
    );
  }),
  claim(
    'no-longer-asks',
    (scene, { node, from }) =>
      scene.taken('/pre_vote', 'reply')?.to === from &&
      scene.is(node).candidacy === scene.was(node).candidacy,
  ),
  claim('answer-is-no-vote', (scene) => isStill(scene, scene.it)),
  claim(
    'has-support',
    (scene, { node }) =>
      isBuggy(scene) || isQuorum(configurationIn(scene.was(node)), scene.ballots(node)),
  ),

  // CheckQuorum
  claim('ignores-as-leader', (scene, { node }) => scene.was(node).leadership !== null),
  claim('ignores-for-leader', (scene, { node, heard }) => hasHeard(scene, node, heard)),
  claim('cannot-depose', (scene) => hears(scene, scene.it) && isStill(scene, scene.it)),
  claim(
    'adopts-term-wrong',
    (scene, { node, term }) => !isStill(scene, node) && scene.is(node).currentTerm === term,
  ),
  claim(
    'steps-down-alone',
    (scene, { node, within, share }) =>
      scene.was(node).leadership !== null &&
      scene.is(node).leadership === null &&
      within === timeoutsOf(scene, node)[1] &&
      isShare(
        scene,
        share,
        configurationIn(scene.was(node)),
        inContact(scene, node, scene.now - within + 1),
      ),
  ),
  claim('may-have-happened', (scene, { command }) =>
    endedCalls(scene).some((call) => call.command === command),
  ),
  claim('could-not-commit', (scene) => scene.is(scene.it).leadership === null),
  claim('answers-unknown', (scene, { node }) =>
    endedCalls(scene).some((call) => call.node === node),
  ),

  // Transfer
  ...done(
    'you-transfer',
    'is-to-transfer',
    (scene, { node, to }) =>
      scene.was(node).leadership !== null && scene.command('transfer')?.to === to,
  ),
  claim('hands-over', ({ is }, { node, to }) => is(node).leadership?.beyond?.transfer?.to === to),
  claim('successor-is-ready', ({ was }, { node, to }) => {
    const { log, leadership: led } = was(node);
    return led?.matchIndex[to] === log.length;
  }),
  claim('successor-lacks', ({ was }, { node, to, missing }) => {
    const { log, leadership: led } = was(node);
    return log.length - (led?.matchIndex[to] ?? 0) === missing && missing > 0;
  }),
  claim('takes-no-commands', ({ is }, { node }) => is(node).leadership !== null),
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
  claim('was-asked-to-lead', (scene) => scene.taken('/timeout_now', 'request')?.to === scene.it),
  claim(
    'ignores-transfer',
    (scene, { node, leader, term }) =>
      scene.taken('/timeout_now', 'request')?.request.leaderId === leader &&
      scene.taken('/timeout_now', 'request')?.request.term === term &&
      isStill(scene, node),
  ),
  claim('gives-up-transfer', ({ was, is }, { node, to }) => {
    const hadTransfer = was(node).leadership?.beyond?.transfer?.to === to;
    return hadTransfer && is(node).leadership?.beyond?.transfer == null;
  }),
  claim('has-not-taken-over', (scene, { node, to, ms }) => {
    const since = scene.was(node).leadership?.beyond?.transfer?.since ?? NaN;
    return Math.abs(scene.now - since - ms) <= 0.5 && scene.is(to).id === to;
  }),
  claim(
    'takes-none-now',
    ({ is }, { node, successor }) => is(node).leadership?.beyond?.transfer?.to === successor,
  ),
  claim('answers-transferring', (scene, { node }) =>
    endedCalls(scene).some((call) => call.node === node),
  ),

  // Reads
  claim(
    'notes-read-index',
    (scene, { node, readIndex, command }) =>
      scene.was(node).commitIndex === readIndex && isOf(scene, node, command),
  ),
  claim('confirms-first', ({ was }, { node }) => was(node).leadership !== null),
  claim(
    'cannot-read-yet',
    (scene, { node, command }) => scene.was(node).leadership !== null && isOf(scene, node, command),
  ),
  claim('knows-no-commit', ({ it, was }) => {
    const { log, commitIndex, currentTerm } = was(it);
    return termIn(log, commitIndex) !== currentTerm;
  }),
  claim(
    'can-read',
    (scene, { node, command, share }) =>
      isOf(scene, node, command) &&
      confirmers(scene, node).some((ids) =>
        isShare(scene, share, configurationIn(scene.is(node)), ids),
      ),
  ),
  claim('nothing-newer', (scene, { node }) =>
    confirmers(scene, node).some((ids) => isQuorum(configurationIn(scene.is(node)), ids)),
  ),
  claim(
    'read-too-few-wrong',
    (scene, { node }) =>
      isBuggy(scene) &&
      confirmers(scene, node).some((ids) => !isQuorum(configurationIn(scene.is(node)), ids)),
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
      isOf(scene, node, command) &&
      left >= 0 &&
      (isBuggy(scene) || left < timeoutsOf(scene, node)[0]),
  ),
  claim('nobody-else-until-then', (scene, { node }) => hasLease(scene, node)),
  claim('reads-locally', (scene, { node, command }) => isOf(scene, node, command)),
  claim('may-be-stale', (scene) => scene.sentBy(scene.it, '/append_entries').length === 0),
];

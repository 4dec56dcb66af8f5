import { isDeepStrictEqual } from 'node:util';
import { binarySearch } from '../../../src/core/util/binary-search.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import { linkName, findServer, type World } from '../../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../../src/i18n/format-headlines.js';
import { endedCalls } from '../../truth/client-calls.js';
import { claimSentence as line, type Claim } from '../../truth/claims.js';
import { timerRan } from '../../truth/events/elections.js';
import { isShortFormOf } from '../../truth/events/replication.js';
import { configurationIn, isLogBehind, isQuorum, termIn } from '../../truth/paper-rules.js';
import { claim, createPhraseClaimer } from '../../truth/phrase-claims.js';
import type { Scene } from '../../truth/scene.js';

const actionClaim = createPhraseClaimer<HeadlinePhrase>();
const situationClaim = createPhraseClaimer<HeadlinePhrase>();

const unreachableIn = ({ servers }: World) =>
  servers.filter(({ status }) => status === 'unreachable').map(({ id }) => id);

/** Time in ms within which the messages of one step leave, on a busy machine. */
const SEND_WINDOW_MS = 1000;
/** Time in ms in which etcd opens its streams again after a fault. It drops messages until then. */
const RECONNECT_MS = 3000;

/** Time in ms by which the page may move a member's clock between two of its steps, so that causes come first. */
const CLOCK_TOLERANCE_MS = 50;

/** Times are rounded. */
const isReset = ({ is, actor, now }: Scene) => {
  const timer = is(actor).electionTimer;
  return timer !== null && Math.abs(timer.deadline - timer.duration - now) < 1;
};

/** The node is a new object after every event. */
const isUnchanged = ({ was, is, actor }: Scene) => isDeepStrictEqual(was(actor), is(actor));

/** Under load, one reply confirms several requests. */
const accepts = (scene: Scene) => {
  const { id, request } = scene.received('/append_entries', 'request') ?? {};
  const { log, currentTerm } = scene.is(scene.actor);
  if (request?.term !== currentTerm) return false;
  const { prevLogIndex: index, prevLogTerm: term } = request;
  const isUnanswered = scene.after.exchanges.find((one) => one.id === id)?.reply === null;
  return isUnanswered && (index < log.start || termIn(log, index) === term);
};

/** The followers that have not confirmed the entries before the leader's last. */
const laggingFollowers = (scene: Scene) => {
  const { log, leadership } = scene.was(scene.actor);
  return scene.others(scene.actor).filter((id) => (leadership?.matchIndex[id] ?? 0) < log.length);
};

/**
 * Further ways in which a sentence is true of a real system. The checks in tests/truth rely on the simulation, where a
 * step and all its messages are one event.
 */
export function realClusterClaims(
  worlds: readonly World[],
  stalls: readonly (readonly [from: number, to: number])[],
): readonly Claim[] {
  const placeOf = (time: number) => binarySearch(0, worlds.length, (i) => worlds[i]!.time >= time);
  const around = ({ now }: Scene, before: number) =>
    worlds.slice(placeOf(now - before), placeOf(now + SEND_WINDOW_MS));

  /** True if the actor sends such a request at about this time, or a fault or a stall keeps it from being seen. */
  function sends(scene: Scene, to: string, matches: (sent: Exchange) => boolean): boolean {
    const { actor: from, now } = scene;
    const isIt = (one: Exchange) =>
      one.from === from && one.to === to && one.sentAt > now - SEND_WINDOW_MS && matches(one);
    const isBroken = (world: World) =>
      world.cuts.includes(linkName(from, to)) ||
      [from, to].some((id) => findServer(world, id)?.status !== 'up');
    return (
      around(scene, SEND_WINDOW_MS).some(({ exchanges }) => exchanges.some(isIt)) ||
      around(scene, RECONNECT_MS).some(isBroken) ||
      stalls.some(([from, to]) => from - SEND_WINDOW_MS < now && now < to + SEND_WINDOW_MS)
    );
  }
  const sendsToAll = (path: Exchange['path']) => (scene: Scene) =>
    scene
      .others(scene.actor, path === '/append_entries' ? 'members' : 'voters')
      .every((to) => sends(scene, to, (sent) => sent.path === path));
  const isSentEntry = (scene: Scene, to: string, index: number) =>
    sends(
      scene,
      to,
      (sent) =>
        sent.path === '/append_entries' &&
        sent.request.prevLogIndex < index &&
        sent.request.prevLogIndex + sent.request.entries.length >= index,
    );
  const receivers = (scene: Scene) =>
    scene
      .others(scene.actor)
      .filter((to) => isSentEntry(scene, to, scene.is(scene.actor).log.length));
  /** etcd checks its contacts after the shortest election timeout, not the longest. */
  const hasLostQuorum = (scene: Scene) => {
    const { actor, now, was, is, after } = scene;
    const heard = around(scene, after.settings.electionTimeout[0]).flatMap(({ event, time }) =>
      time < now &&
      event.kind === 'message' &&
      event.exchange.phase === 'reply' &&
      event.exchange.from === actor
        ? event.exchange.to
        : [],
    );
    return (
      is(actor).leadership === null &&
      !isQuorum(configurationIn(was(actor)), [...new Set([actor, ...heard])])
    );
  };
  const startsElection = (scene: Scene) => {
    const { was, is, actor } = scene;
    const isNew =
      is(actor).currentTerm === was(actor).currentTerm + 1 && is(actor).votedFor === actor;
    return isNew && sendsToAll('/request_vote')(scene);
  };

  /** Nothing is a command here, so an action shows only in the servers' states. */
  const wasEver = (
    { now }: Scene,
    id: string,
    holds: (server: World['servers'][number]) => unknown,
  ) =>
    worlds.some(
      ({ time, servers }) =>
        time <= now && servers.some((server) => server.id === id && holds(server)),
    );
  const requestsUpTo = ({ after }: Scene) =>
    worlds
      .filter(({ events }) => events <= after.events)
      .flatMap(({ event }) => event.facts.filter((fact) => fact.kind === 'client-asked'));

  return [
    actionClaim('run-killed', ({ processIs }, { nodes }) =>
      nodes.every((id) => processIs(id).status === 'down'),
    ),
    actionClaim(
      'run-killed-leader',
      (scene, { nodes: [id = ''] }) =>
        scene.processIs(id).status === 'down' && wasEver(scene, id, ({ node }) => node.leadership),
    ),
    actionClaim('run-restarted', (scene, { nodes }) =>
      nodes.every(
        (id) =>
          scene.processIs(id).status === 'up' &&
          wasEver(scene, id, ({ status }) => status === 'down'),
      ),
    ),
    actionClaim('servers-timed-out', (scene, { nodes }) =>
      nodes.every((id) => wasEver(scene, id, ({ node }) => node.candidacy)),
    ),
    actionClaim('client-wrote', (scene, { command }) =>
      isShortFormOf(requestsUpTo(scene).at(-1)?.command ?? '', command),
    ),
    actionClaim('requests-came', (scene, { count }) => requestsUpTo(scene).length >= count),
    claim(
      'starts-election',
      (scene, { node, term }) => startsElection(scene) && scene.is(node).currentTerm === term,
    ),
    claim('candidate-rule', startsElection),
    line('election: send RequestVote to all other servers', startsElection),
    claim(
      'asks-first',
      (scene, { node, term }) =>
        scene.is(node).currentTerm + 1 === term && sendsToAll('/pre_vote')(scene),
    ),
    claim('sends-heartbeats', sendsToAll('/append_entries')),
    line('leader: send AppendEntries to all other servers', sendsToAll('/append_entries')),
    claim(
      'appends-and-sends',
      (scene) => receivers(scene).length === scene.others(scene.actor).length,
    ),
    line(
      'client: send AppendEntries where no reply is pending [{number} / {number}]',
      (scene, sent, all) =>
        receivers(scene).length >= sent && scene.others(scene.actor).length === all,
    ),
    claim('waits-for-some', (scene, { left }) => laggingFollowers(scene).length >= left),
    claim(
      'waits-for-all',
      (scene) => laggingFollowers(scene).length === scene.others(scene.actor).length,
    ),
    line('append-reply: send AppendEntries again', (scene) =>
      sends(scene, scene.input?.to ?? '', ({ sentAt }) => sentAt >= scene.now),
    ),
    claim('stores-no-op', ({ is }, { node, index }) => {
      const { log, currentTerm } = is(node);
      return log.at(index).command === '' && termIn(log, index - 1) !== currentTerm;
    }),
    claim('steps-down-alone', hasLostQuorum),
    claim('contact-confirmed', hasLostQuorum),
    line(
      'check-quorum: if no majority replied within an election timeout: convert to follower [{counts}]',
      hasLostQuorum,
    ),
    // The first tick of the timeout can be cut short.
    claim('would-vote-because', (scene) => {
      const { electionTimeout, heartbeatInterval } = scene.after.settings;
      const { leaderHeardAt, log } = scene.is(scene.actor);
      const asked = scene.received('/pre_vote', 'request');
      const silence = scene.now - (leaderHeardAt ?? -Infinity);
      return (
        asked !== null &&
        !isLogBehind(asked.request, log) &&
        silence > electionTimeout[0] - heartbeatInterval - 1
      );
    }),

    claim(
      'timer-ran-out',
      (scene, { ms }) => Math.abs(timerRan(scene, scene.titleNode) - ms) <= CLOCK_TOLERANCE_MS,
    ),
    claim('timer-reset', isReset),
    line('election: reset election timer', isReset),
    line('request-vote: reset election timer', isReset),
    claim('late-vote', isUnchanged),
    claim(
      'ignores-late-reply',
      (scene, { node, requestTerm }) =>
        isUnchanged(scene) && scene.is(node).currentTerm > requestTerm,
    ),
    line('terms: return', isUnchanged),
    claim('no-longer-asks', isUnchanged),
    line('vote-reply: if no longer candidate: return', isUnchanged),
    line('pre-vote: if no longer asking: ignore the answer', isUnchanged),
    line('pre-vote: return yes; keep term, vote and timer', isUnchanged),
    claim('accepts-heartbeat', accepts),
    line('append-entries: return (currentTerm, true)', accepts),

    claim('client-asks', (scene, { node, command }) =>
      scene
        .sentBy('client', '/request')
        .some(({ to, request }) => to === node && request.command === command),
    ),
    claim('client-cannot-know', (scene) =>
      endedCalls(scene).some(({ sentAt }) => scene.now - sentAt >= SEND_WINDOW_MS),
    ),

    // Sentences that the simulation never says
    claim('answers-rejected', (scene, { node }) =>
      endedCalls(scene).some((call) => call.node === node),
    ),
    situationClaim('partly-seen', ({ after }) => unreachableIn(after).length > 0),
    situationClaim('state-unknown', ({ after }, { unseen }) =>
      isDeepStrictEqual(unreachableIn(after), unseen),
    ),
    claim('seen', ({ is }, { node, term }) => is(node).currentTerm === term),
    claim(
      'starts-with',
      ({ is }, { node, entries, commitIndex }) =>
        is(node).log.length === entries && is(node).commitIndex === commitIndex,
    ),
    claim('saves-commit-index', ({ is }, { node }) => is(node).commitIndex > is(node).log.start),
    claim('fault-requested', ({ processIs }, { node, fault }) => {
      const wanted = { stop: 'down', start: 'up', pause: 'paused', resume: 'up' };
      return fault === 'cut' || fault === 'heal' || processIs(node).status === wanted[fault];
    }),
    claim(
      'link-fault-requested',
      ({ after }, { node, fault, peer }) =>
        fault !== 'cut' || after.cuts.includes(linkName(node, peer)),
    ),
    claim(
      'counts-once-applied',
      ({ is }, { node, index }) =>
        is(node).lastApplied >= index && /joins|leaves|voter/.test(is(node).log.at(index).command),
    ),
  ];
}

const COMPARISONS = new Set(['logs-agree', 'first-entry-rule', 'snapshot-matches']);

/** The run shows a heartbeat as an empty AppendEntries, so only the real message tells if the logs were compared. */
export function withHeartbeatCheck(
  claims: readonly Claim[],
  heartbeats: WeakSet<object>,
): readonly Claim[] {
  return claims.map((one) => {
    if (!COMPARISONS.has(one.sentence)) return one;
    const holds: Claim['holds'] = (scene, said) => {
      const request = scene.received('/append_entries', 'request')?.request ?? {};
      return !heartbeats.has(request) && one.holds?.(scene, said) === true;
    };
    return { ...one, holds };
  });
}

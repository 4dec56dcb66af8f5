import { isLogBehind, termIn } from './paper-rules.js';
import { type RaftNode, type NodeId } from '../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { findServer, type World, nextEventAt } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { reachesMajority } from './outcomes.js';
import { claim } from './phrase-claims.js';
import { senderOf } from './received-message.js';
import type { Scene } from './scene.js';

/** Yields the worlds of the next `ms` if nobody acts, up to the next command of the scene's script. */
export function* worldsAhead({ after }: Scene, ms: number): Generator<World> {
  const end = Math.min(after.time + ms, (after.agenda[0]?.at ?? Infinity) - 1);
  for (let world = after; nextEventAt(world) <= end && after.weather === null;)
    yield (world = advanceWorldOneEvent(world));
}

type Cause = { readonly node: NodeId; readonly leader: NodeId };

/** The server has asked for votes or pre-votes in an event that passes a check. */
const timedOut =
  (holds: (before: World, after: World, cause: Cause) => boolean) =>
  ({ history }: Scene, cause: Cause): boolean =>
    [...history.changes.attempts, ...history.changes.elections].some(
      ({ id, before, after }) => id === cause.node && holds(before, after, cause),
    );

const isForced = (_: World, { event }: World) =>
  event.kind === 'command' && event.command.do === 'time-out';

/** The timer ran out by itself, while the leader was running. */
const missedHeartbeat = (holds: (before: World, cause: Cause) => boolean) =>
  timedOut((before, { event }, cause) => {
    const { status, node } = findServer(before, cause.leader)!;
    return (
      event.kind === 'timer' && status === 'up' && node.leadership !== null && holds(before, cause)
    );
  });

const clockOf = ({ oddities }: World, id: NodeId) => oddities.clocks[id] ?? 1;

const lostHeartbeat = (...reasons: readonly string[]) =>
  missedHeartbeat(({ exchanges }, { node, leader }) =>
    exchanges.some(
      ({ from, to, lost }) => from === leader && to === node && reasons.includes(lost ?? ''),
    ),
  );

/** A command has stopped the server while it led. */
const stoppedLeading =
  (status: string) =>
  ({ history }: Scene, { leader }: Cause) =>
    history.changes.stops.some(
      ({ id, before, after }) =>
        id === leader &&
        findServer(before, id)!.node.leadership !== null &&
        findServer(after, id)!.status === status,
    );

/** The term of an election that the server did not win has deposed the leader. The check gets the candidate at that election's start. */
const deposedByLoser =
  (holds: (scene: Scene, candidate: RaftNode) => boolean) =>
  (scene: Scene, { node, leader }: Cause): boolean =>
    scene.history.changes.elections.some(({ id, after }) => {
      const { history } = scene;
      const candidate = findServer(after, id)!.node;
      const earlier = Array.from({ length: candidate.currentTerm }, (_, i) => i);
      return (
        id === node &&
        !history.leadersOf(candidate.currentTerm).includes(node) &&
        earlier.some((led) => history.termThatDeposed(leader, led) === candidate.currentTerm) &&
        history.sourceOfTerm(leader, candidate.currentTerm) === node &&
        holds(scene, candidate)
      );
    });

/**
 * Claims about why a leader was replaced. They check that the cause was there. `causes-removed.test.ts` also plays runs
 * without it, and `free-play` checks the sentences about cycles.
 */
export const electionCauseClaims: readonly Claim[] = [
  claim(
    'after-handover',
    timedOut((_, { event }) => event.kind !== 'timer'),
  ),
  claim('after-forced-timeout', timedOut(isForced)),
  claim('deposed-by-forced-timeout', (scene, cause) => {
    const { currentTerm } = scene.is(cause.node);
    const earlier = Array.from({ length: currentTerm }, (_, i) => i);
    const terms = earlier.map((led) => scene.history.termThatDeposed(cause.leader, led));
    // The history does not include the scene's own event.
    const isNow = scene.was(cause.leader).leadership !== null;
    if (isNow) terms.push(scene.is(cause.leader).currentTerm);
    const source = scene.history.sourceOfTerm(
      isNow ? senderOf(scene.input) : cause.leader,
      currentTerm,
    );
    return timedOut(isForced)(scene, cause) && terms.includes(currentTerm) && source === cause.node;
  }),
  claim('after-crash', stoppedLeading('down')),
  claim('after-freeze', stoppedLeading('paused')),
  claim(
    'after-removal',
    ({ history, is }, { leader }) =>
      history.changes.has('stepped down', leader) &&
      [...history.logsOf(leader), is(leader).log].some(
        ({ configured }) => configured?.configuration.voters.flat().includes(leader) === false,
      ),
  ),
  claim(
    'after-lost-contact',
    ({ history, after }, { node, leader }) =>
      after.capabilities.includes('check-quorum') &&
      (node === leader || history.changes.has('gave up at a heartbeat', leader)),
  ),
  claim(
    'after-failed-election',
    deposedByLoser(() => true),
  ),
  claim(
    'after-refused-election',
    deposedByLoser(({ after, history }, { log }) => {
      const end = { lastLogIndex: log.length, lastLogTerm: termIn(log, log.length) ?? 0 };
      return after.servers.some(({ id, node }) =>
        [node.log, ...history.logsOf(id)].some((one) => isLogBehind(end, one)),
      );
    }),
  ),
  claim('after-cut-link', lostHeartbeat('cut')),
  claim('after-lost-heartbeat', lostHeartbeat('chance', 'dropped')),
  claim('after-slow-heartbeat', (scene, values) =>
    missedHeartbeat(({ exchanges }, { node, leader }) =>
      exchanges.some(
        ({ from, to, sentAt, arrivesAt }) =>
          from === leader && to === node && arrivesAt - sentAt === values.ms,
      ),
    )(scene, values),
  ),
  claim(
    'after-fast-clock',
    missedHeartbeat((before, { node }) => clockOf(before, node) > 1),
  ),
  claim(
    'after-slow-clock',
    missedHeartbeat((before, { leader }) => clockOf(before, leader) < 1),
  ),
  claim('after-rare-heartbeats', (scene, values) =>
    missedHeartbeat(({ settings }) => settings.heartbeatInterval === values.ms)(scene, values),
  ),
  claim(
    'after-late-heartbeat',
    missedHeartbeat(() => true),
  ),
  claim(
    'only-asks',
    ({ is, after }, { node, currentTerm }) =>
      after.capabilities.includes('pre-vote') &&
      is(node).currentTerm === currentTerm &&
      is(node).candidacy?.term === currentTerm + 1,
  ),
  claim(
    'votes-reset-timers',
    (scene, { candidate, voters }) =>
      !reachesMajority(scene, candidate) &&
      voters.every((id) => {
        const terms = Array.from({ length: scene.is(id).currentTerm + 1 }, (_, term) => term);
        const votes = terms.filter((term) => scene.history.votesOf(id, term).includes(candidate));
        return scene.is(id).candidacy === null && votes.length + Number(scene.actor === id) >= 2;
      }),
  ),
];

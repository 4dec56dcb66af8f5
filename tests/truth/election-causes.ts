import type { NodeId } from '../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { findServer, nextEventAt, type World } from '../../src/core/simulation/world.js';
import type { OutcomePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<OutcomePhrase>();

/** Yields the worlds of the next `ms` if nobody acts, up to the next command of the scene's script. */
export function* worldsAhead({ after }: Scene, ms: number): Generator<World> {
  const end = Math.min(after.time + ms, (after.agenda[0]?.at ?? Infinity) - 1);
  for (let world = after; nextEventAt(world) <= end && after.weather === null;)
    yield (world = advanceWorldOneEvent(world));
}

type Cause = { readonly node: NodeId; readonly leader: NodeId };

/** The server has begun an election for a later term than the old leader's, in an event that passes a check. */
const beganElection =
  (holds: (before: World, after: World, cause: Cause) => boolean) =>
  ({ history }: Scene, cause: Cause): boolean =>
    history.changes.elections.some(({ id, before, after }) => {
      const { currentTerm } = findServer(after, id)!.node;
      const terms = Array.from({ length: currentTerm }, (_, term) => term);
      const hasLed = terms.some((term) => history.leadersOf(term).includes(cause.leader));
      return id === cause.node && hasLed && holds(before, after, cause);
    });

const clockOf = ({ oddities }: World, id: NodeId) => oddities.clocks[id] ?? 1;

/** Claims about why a leader was replaced, or why it stays. `free-play` checks the sentences about cycles. */
export const electionCauseClaims: readonly Claim[] = [
  claim(
    'after-handover',
    beganElection((_, { event }) => event.kind !== 'timer'),
  ),
  claim('after-forced-timeout', ({ history }, { node }) =>
    history.changes.commands.some(
      ({ after: { event } }) =>
        event.kind === 'command' && event.command.do === 'time-out' && event.command.node === node,
    ),
  ),
  claim(
    'after-silence',
    beganElection(
      (before, _, { node, leader }) =>
        findServer(before, leader)?.status !== 'up' || before.cuts.includes(`${leader}>${node}`),
    ),
  ),
  claim(
    'after-fast-clock',
    beganElection((before, _, { node }) => clockOf(before, node) > 1),
  ),
  claim(
    'after-slow-clock',
    beganElection((before, _, { leader }) => clockOf(before, leader) < 1),
  ),
  claim(
    'after-late-heartbeat',
    beganElection((_, { event }) => event.kind !== 'command'),
  ),
  claim('heartbeats-suffice', (scene, { present }) =>
    [...worldsAhead(scene, scene.after.settings.electionTimeout[1])].every(({ servers }) =>
      servers.every(({ id, node }) => node.candidacy === null || !present.includes(id)),
    ),
  ),
];

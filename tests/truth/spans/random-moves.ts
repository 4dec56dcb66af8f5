import { deliverMessages } from '../../../src/app/features/controls/faults/deliver-messages.js';
import { startManualMode } from '../../../src/app/features/controls/faults/fault-tools.js';
import { listOrderedChoices } from '../../../src/teaching/explain/ordered-choices.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import type { World } from '../../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { createRandom } from '../runs.js';

const WAYS = ['step', 'delivery', 'batch', 'playback'] as const;
type Way = (typeof WAYS)[number];

/** A move that the user has just made. The page is paused at its end. */
export interface Move {
  readonly kind: Way | 'action';
  readonly page: Raftarium;
  /** The world before the move, and the world after each of its events. */
  readonly worlds: readonly World[];
}

const MOVES_PER_RUN = 60;
/** Like a real frame, this is no whole number of simulated ms, so a pause rarely falls exactly on an event. */
const FRAME_MS = 47.3;
const KEYS = ['seat', 'owner', 'stock'];

const worldOf = (page: Raftarium): World => page.playhead().moment.world;

export const choicesOf = (page: Raftarium) => listOrderedChoices(worldOf(page));

/** Plays a random run on a page, and yields after each move. The user goes on in any of the given ways. */
export function* playRandomMoves(
  seed: number,
  ways: readonly Way[] = WAYS,
  capabilities: readonly CapabilityName[] = [],
): Generator<Move> {
  const { integerBelow: below, pick } = createRandom(seed);
  const page = createRaftarium(
    { seed, nodes: seed % 2 === 0 ? 3 : 5, capabilities },
    returningVisitorPreferences,
  );
  let now = 0;

  function act(): void {
    const { servers } = worldOf(page);
    const { id: node, status } = pick(servers);
    const { timers } = choicesOf(page);
    const heartbeats = timers.filter(({ kind }) => kind === 'heartbeat');
    const timer = pick(heartbeats.length > 0 && below(3) > 0 ? heartbeats : timers);
    const command = below(4) === 0 ? `GET ${pick(KEYS)}` : `SET ${pick(KEYS)} = ${below(100)}`;
    const roll = below(14);
    if (status !== 'up') page.dispatch({ do: status === 'down' ? 'restart' : 'thaw', node });
    else if (roll === 0) page.dispatch({ do: pick(['kill', 'kill', 'freeze'] as const), node });
    else if (roll < 3 && worldOf(page).cuts.length > 0) page.dispatch({ do: 'heal-all' });
    else if (roll < 3)
      page.dispatch({ do: 'partition', groups: [[...new Set([node, pick(servers).id])]] });
    else if (roll < 8 && heartbeats.length > 0)
      page.sendClientRequest(command, pick([node, pick(heartbeats).node]));
    else page.dispatch(timer.command);
  }

  const go: Record<Way, () => void> = {
    step: () => page.stepOver(1),
    delivery: () => deliverMessages(page, [pick(choicesOf(page).messages)]),
    batch: () => deliverMessages(page, choicesOf(page).messages),
    playback() {
      page.play();
      for (let frames = 5 + below(60); frames > 0; frames--) page.tick(FRAME_MS, (now += FRAME_MS));
      page.forPrograms.pause();
    },
  };

  for (let count = 0; count < MOVES_PER_RUN; count++) {
    const way = pick(ways);
    const isByHand = way === 'delivery' || way === 'batch';
    if (isByHand !== (page.store.getState().tool !== null))
      if (isByHand) startManualMode(page);
      else page.exit();
    const mustAct = isByHand && choicesOf(page).messages.length === 0;
    const kind = mustAct || below(4) === 0 ? 'action' : way;
    const moments = [page.playhead().moment];
    if (kind === 'action') act();
    else go[kind]();
    // A step that begins inside a round must explain the whole round.
    const roundStart = worldOf(page).events - (page.playhead().spanLength ?? 0);
    if (
      kind === 'step' &&
      roundStart < moments[0]!.world.events &&
      moments[0] !== page.playhead().moment
    )
      moments[0] = page.run().at(page.branch().id, roundStart);
    while (moments.at(-1)!.world.events < worldOf(page).events)
      moments.push(page.run().peek(page.branch().id, moments.at(-1)!));
    yield { kind, page, worlds: moments.map(({ world }) => world) };
  }
}

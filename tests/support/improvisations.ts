import { headlineInPageLanguage } from '../../src/app/diagrams/headline/page-headline.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { placeholderCommandFor } from '../../src/core/history/placeholder-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findLeader, type Origin, type World } from '../../src/core/simulation/world.js';
import { createRandom } from '../truth/runs.js';
import { returningVisitorPreferences } from './preferences.js';

export const FRAME_MS = 100;
const ACTIONS = 6;
const LAST_WAIT_MS = 30_000;
const REPEAT_MS = 400;

const typedDisk = (terms: string) => ({
  currentTerm: 3,
  votedFor: null,
  log: terms
    .split('')
    .map(Number)
    .map((term, i) => ({ term, command: placeholderCommandFor(i + 1, term) })),
});

export const IMPROVISED_SETUPS = {
  'three servers': { nodes: 3 },
  'five servers': { nodes: 5 },
  capabilities: {
    nodes: 5,
    capabilities: ['no-op', 'pre-vote', 'check-quorum', 'transfer', 'snapshots'],
  },
  'typed logs': { nodes: 5, disks: ['1133', '1133', '1122', '11', '1'].map(typedDisk) },
} satisfies Record<string, Omit<Origin, 'seed'>>;

/** One action of a person: a click, or several quick ones. */
function chooseClicks(
  world: World,
  { pick }: ReturnType<typeof createRandom>,
  number: number,
): readonly SimulationCommand[] {
  const { servers, cuts, capabilities } = world;
  const leader = findLeader(world)?.id;
  const follower = pick(
    servers.filter(({ status, node }) => status === 'up' && !node.leadership),
  )?.id;
  const down = pick(servers.filter(({ status }) => status === 'down'))?.id;
  const group = [...new Set(servers.slice(0, servers.length >> 1).map(() => pick(servers).id))];
  const write = (key: string) =>
    ({ do: 'request', to: 'leader', command: `SET ${key} = ${number}` }) as const;
  const choices: readonly (readonly [
    isPossible: unknown,
    weight: number,
    ...SimulationCommand[],
  ])[] = [
    [true, 2, write('x')],
    [leader, 1, write('a'), write('b'), write('c')],
    [leader, 1, { do: 'kill', node: leader! }],
    [follower, 1, { do: 'kill', node: follower }],
    [follower, 2, { do: 'time-out', node: follower }],
    [leader && follower && capabilities.includes('transfer'), 1, { do: 'transfer', to: follower }],
    [down, 3, { do: 'restart', node: down }],
    [cuts.length > 0, 2, { do: 'heal-all' }],
    [cuts.length === 0, 1, { do: 'partition', groups: [group.toSorted()] }],
  ];
  return pick(
    choices.flatMap(([isPossible, weight, ...clicks]) =>
      isPossible ? Array.from({ length: weight }, () => clicks) : [],
    ),
  );
}

/** Plays six actions, 3 to 12 real seconds apart, and yields every frame with the click before it. */
export function* improvise(origin: Origin) {
  const random = createRandom(origin.seed);
  const page = createRaftarium(origin, returningVisitorPreferences);
  page.seekBy(origin.disks === undefined ? 1000 : 0);
  page.waitForHeadlines(headlineInPageLanguage);
  page.play();
  let now = 0;
  for (let action = 1; action <= ACTIONS; action++) {
    const clicks = chooseClicks(page.playhead().moment.world, random, action);
    const waitMs = action === ACTIONS ? LAST_WAIT_MS : 3000 + random.integerBelow(9000);
    for (let ms = 0; ms < waitMs; ms += FRAME_MS) {
      const click = clicks[ms / REPEAT_MS];
      if (click !== undefined) page.dispatch(click);
      yield { now, click, state: page.store.getState() };
      page.tick(FRAME_MS, (now += FRAME_MS));
    }
  }
}

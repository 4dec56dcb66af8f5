import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import {
  findLeader,
  findServer,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { en } from '../../src/i18n/en/words.js';
import { continuedOrigin, logsFromDigits } from '../support/continued-logs.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import { createRandom } from './runs.js';

const RUNS = runCount(30, 60);

const open = (origin: Origin): Raftarium => createRaftarium(origin, returningVisitorPreferences);
const worldOf = (page: Raftarium): World => page.playhead().moment.world;
const termsOf = ({ log }: RaftNode): number[] => log.slice(1).map(({ term }) => term);
const commandsOf = (page: Raftarium): string[] =>
  page.branch().actions.map(({ timed }) => timed.command.do);

function playUntilPaused(page: Raftarium, onFrame?: () => void): void {
  for (let frame = 0; frame < 2000 && page.store.getState().playing; frame++) {
    onFrame?.();
    page.tick(400, frame * 400);
  }
  expect(page.store.getState().playing).toBe(false);
}

const rank = (node: RaftNode): number => 1000 * (termsOf(node).at(-1) ?? 0) + node.log.length;

/** What §5.2 and §5.4.1 say about a server's chances. */
function chancesOf(
  world: World,
  id: string,
): Record<'hasMajority' | 'hasLeader' | 'hasLog', boolean> {
  const { servers, cuts } = world;
  const side = servers.filter((one) => one.status === 'up' && !cuts.includes(`${id}>${one.id}`));
  const voters = side.filter(({ node }) => rank(node) <= rank(findServer(world, id)!.node));
  return {
    hasMajority: 2 * side.length > servers.length,
    hasLeader: side.some(({ node }) => node.leadership !== null),
    hasLog: 2 * voters.length > servers.length,
  };
}

/** A page after random actions, and a running server that does not lead. */
function randomState(seed: number): readonly [Raftarium, string] {
  const { pick, chance } = createRandom(seed);
  const capabilities = pick([
    [],
    [],
    ['no-op', 'fast-backup'],
    ['transfer'],
    ['pre-vote', 'check-quorum', 'transfer'],
  ] as const);
  const page = open({ seed, nodes: pick([3, 4, 5, 5]), capabilities });
  const ids = worldOf(page).servers.map(({ id }) => id);
  for (let i = 0; ; i++) {
    page.seekBy(pick([1, 15, 60, 400]));
    const world = worldOf(page);
    const id = pick(ids);
    const { status, node } = findServer(world, id)!;
    if (i > 12 && status === 'up' && node.leadership === null) return [page, id];
    const down = world.servers.find((one) => one.status === 'down')?.id ?? id;
    page.sendClientRequest(`SET x = ${i}`);
    page.dispatch(
      pick<SimulationCommand>([
        { do: 'kill', node: findLeader(world)?.id ?? id },
        { do: 'restart', node: down },
        { do: 'restart', node: down },
        { do: 'time-out', node: id },
        { do: 'partition', groups: [ids.filter(() => chance(0.3))] },
        { do: 'heal-all' },
      ]),
    );
  }
}

function expectTrueWait(page: Raftarium, id: string): void {
  const state = page.store.getState();
  const { world } = state.moment;
  const { title } = currentHeadline(state, en);
  const named = world.servers.find(
    (one) => title === en.headline.waitsForEntries(id, one.id),
  )?.node;
  if (named === undefined) return;
  expect(named.leadership).not.toBeNull();
  expect(termsOf(findServer(world, id)!.node).slice(0, named.log.length)).not.toEqual(
    termsOf(named),
  );
}

function expectOneExplainedLoss(page: Raftarium, id: string, count: number): void {
  const { hasMajority } = chancesOf(worldOf(page), id);
  const { title, why = '' } = currentHeadline(page.store.getState(), en);
  expect(commandsOf(page).slice(count)).toEqual(['time-out']);
  expect(title + why).toMatch(hasMajority ? /log/ : /majority|refused|voted/);
  expect(why.includes(en.headline.logTooOld(id)) && chancesOf(worldOf(page), id).hasLog).toBe(
    false,
  );
}

const LAGGING = continuedOrigin({ logs: logsFromDigits('1222|1222|1'), leader: 0 });

describe('Make leader', () => {
  it.each(Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i))(
    'wins if Raft allows it, or else loses once and says why (seed %i)',
    { tags: 'slow' },
    (seed) => {
      const [page, id] = randomState(seed);
      const [before, count] = [page.run().toData(), commandsOf(page).length];
      const { hasMajority, hasLeader, hasLog } = chancesOf(worldOf(page), id);
      // Votes or entries on their way can still help a server that has no chance otherwise.
      const mayGetHelp = worldOf(page).exchanges.some(
        ({ from, to, lost }) => lost === null && (from === id || to === id),
      );
      page.makeLeader(id);
      playUntilPaused(page, () => expectTrueWait(page, id));
      const leads = findServer(worldOf(page), id)!.node.leadership !== null;
      expect(leads).toBe(hasMajority && (hasLeader || hasLog || (mayGetHelp && leads)));
      if (!leads) expectOneExplainedLoss(page, id, count);
      expect(page.run().branches).toHaveLength(1);
      page.undo();
      expect(page.run().toData()).toEqual(before);
    },
  );

  it('says that a lagging server waits, and times it out only then', () => {
    const page = open(LAGGING);
    page.makeLeader('S3');
    expect(currentHeadline(page.store.getState(), en).title).toBe(
      en.headline.waitsForEntries('S3', 'S1'),
    );
    expect(commandsOf(page)).toEqual(['beat', 'time-out']);
  });

  it('builds Figure 8 with leaders that have not heard of their successors', () => {
    const page = open(continuedOrigin({ logs: logsFromDigits('1|1|1|1|1'), leader: 1 }));
    const logs = (): string =>
      worldOf(page)
        .servers.map(({ node }) => termsOf(node).join(''))
        .join('|');
    function elect(id: string): void {
      page.makeLeader(id);
      playUntilPaused(page);
    }
    function writeOnlyTo(...group: string[]): void {
      page.dispatch({ do: 'partition', groups: [group] });
      page.sendClientRequest('SET x = 1');
    }
    elect('S1');
    writeOnlyTo('S1', 'S2');
    elect('S5');
    writeOnlyTo('S5');
    page.dispatch({ do: 'kill', node: 'S4' });
    elect('S1');
    page.seekBy(100);
    writeOnlyTo('S1');
    expect(logs()).toBe('124|12|12|1|13');
    elect('S5');
    page.seekBy(100);
    expect(logs()).toBe('124|13|13|1|13');
  });

  it('uses leadership transfer if that is on', () => {
    const page = open({ ...LAGGING, capabilities: ['transfer'] });
    page.makeLeader('S2');
    expect(commandsOf(page)).toEqual(['transfer']);
  });

  it('does not pause playback', () => {
    const page = open(LAGGING);
    page.play();
    page.makeLeader('S3');
    for (let frame = 0; frame < 200; frame++) page.tick(400, frame * 400);
    expect([findLeader(worldOf(page))?.id, page.store.getState().playing]).toEqual(['S3', true]);
  });

  it.each<[string, string, (page: Raftarium) => void]>([
    ['S3', 'a write', (page) => page.sendClientRequest('SET x = 1')],
    ['S1', 'the server’s crash', (page) => page.dispatch({ do: 'kill', node: 'S3' })],
    ['S2', 'another choice', (page) => page.makeLeader('S2')],
  ])('ends with the leader %s on the same branch after %s', (leader, _, act) => {
    const page = open(LAGGING);
    page.makeLeader('S3');
    page.tick(1000, 0);
    const planned = page.run().toData();
    act(page);
    playUntilPaused(page);
    expect(findLeader(worldOf(page))?.id).toBe(leader);
    expect(page.run().branches).toHaveLength(1);
    expect(SavedRunReplayer.of(page.run().toData()).run.branch(0).tip.world).toEqual(worldOf(page));
    page.undo();
    expect(page.run().toData()).toEqual(planned);
  });
});

import { ETCD_CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { describe, expect, it } from 'vitest';
import { offeredCureOf } from '../../../src/app/shell/headline/cycle-cure-button.js';
import type { BugName } from '../../../src/core/edits/bugs.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { runCount } from '../../support/sample-size.js';
import { createRandom } from '../runs.js';
import { CHECKED_KEYS, checkedKeysIn, findHeadlineFaults } from './headline-faults.js';
import { MENU_ACTIONS, type MenuAction } from './menu-actions.js';
import { settledPage, watch } from './watch.js';

const named = (name: string): MenuAction => MENU_ACTIONS.find((action) => action.name === name)!;

const commands = (...list: readonly SimulationCommand[]): MenuAction => ({
  name: JSON.stringify(list),
  perform: (page) => page.dispatchAll(list),
});

/** S3 leads these clusters, and S1 is the follower. */
const THREE: Origin = { seed: 1, nodes: 3 };

const titlesAfter = (action: MenuAction, origin = THREE): readonly string[] => [
  ...new Set(watch(settledPage(origin), [action]).headlines.map(({ title }) => title)),
];

describe('After one of the leader’s links is cut, the headline', () => {
  const cut = named('cut leader ↔ follower');

  it('asks who will lead, answers with the cause, and then names the cycle once', () => {
    const run = watch(settledPage(THREE), [cut]);
    expect([...new Set(run.headlines.map(({ title }) => title))]).toEqual([
      'You cut the link S3 ↔ S1. Who will lead?',
      'S1 took over. No committed entry was lost.',
      'S3 timed out. Who will lead?',
      'S1 and S3 keep deposing each other.',
    ]);
    expect(checkedKeysIn(run)).toEqual(expect.arrayContaining(['who-leads', 'each-is-cut-off']));
    expect(findHeadlineFaults(run)).toEqual([]);
  });

  it('offers the comparison with pre-vote, also after the user has paused', () => {
    const page = settledPage(THREE);
    watch(page, [cut]);
    expect(offeredCureOf(page.store.getState())).toBe('pre-vote');
    page.togglePlayback();
    expect(offeredCureOf(page.store.getState())).toBe('pre-vote');
  });

  it('asks about no election with pre-vote, which is the cure', () => {
    const page = settledPage({ ...THREE, capabilities: ['pre-vote'] });
    const run = watch(page, [cut]);
    expect(run.headlines[0]!.title).toMatch(/still leads/);
    expect(run.changes.filter(({ kind }) => kind === 'wins')).toHaveLength(1);
  });
});

it('says that the leader stays after a link between followers is cut', () => {
  expect(titlesAfter(named('cut follower ↔ other'))).toEqual([
    'You cut the link S1 ↔ S2. S3 still leads.',
  ]);
});

it('names a series of elections that a slow network keeps from ending, and offers longer timeouts', () => {
  const page = settledPage(THREE);
  const slow = commands(
    { do: 'configure', settings: { latency: [200, 200] } },
    { do: 'kill', node: 'S3' },
  );
  expect(watch(page, [slow]).headlines.at(-1)).toMatchObject({
    title: 'S1 and S2 keep starting elections that nobody wins.',
    why: expect.stringContaining('400 ms'),
  });
  expect(offeredCureOf(page.store.getState())).toBe('slow-network');
});

it('names a server that keeps disturbing the others, although it hears nobody', () => {
  const page = settledPage(THREE);
  const deaf = commands(...['S2', 'S3'].map((from) => ({ do: 'cut', from, to: 'S1' }) as const));
  expect(watch(page, [deaf]).headlines.at(-1)).toMatchObject({
    title: 'S1 keeps starting elections, but hears too few replies.',
    why: 'Each vote for S1 resets the voter’s timer, so S2 and S3 have not started an election.',
  });
  expect(offeredCureOf(page.store.getState())).toBe('pre-vote');
});

it.each(['cut off the leader', 'cut leader ↔ follower'])(
  'brings no title back with a failed pre-vote, after the action “%s”',
  (name) => {
    const page = settledPage({ seed: 138_035, nodes: 4, capabilities: ETCD_CAPABILITIES });
    expect(findHeadlineFaults(watch(page, [named(name)]))).toEqual([]);
  },
);

it('lets every title of a storm be read', () => {
  const run = watch(settledPage(THREE), [named('start random faults of strength 1')]);
  expect(run.headlines.length).toBeGreaterThan(10);
  expect(findHeadlineFaults(run)).toEqual([]);
});

const faultsOf = (origin: Origin, actions: readonly MenuAction[], gapMs = 0) =>
  findHeadlineFaults(watch(settledPage(origin), actions, { gapMs })).map(
    (fault) => `seed ${origin.seed}, ${actions.map(({ name }) => name).join(', ')}: ${fault}`,
  );
const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

const clock = (node: string, rate: number) => ({ do: 'clock', node, rate }) as const;
const cut = (from: string, to: string) => ({ do: 'cut', from, to }) as const;

describe('The headline of a playing run is true, readable and new', { tags: 'slow' }, () => {
  it.each([3, 5])('after each action of the menus, with %i servers', { timeout: 0 }, (nodes) => {
    expect(MENU_ACTIONS.flatMap((action) => faultsOf({ seed: 1, nodes }, [action]))).toEqual([]);
  });

  it('after pairs of actions', { timeout: 0 }, () => {
    const faults = seeds(runCount(50, 400)).flatMap((seed) => {
      const { pick } = createRandom(seed);
      const origin = { seed, nodes: pick([3, 5]) };
      return faultsOf(origin, [pick(MENU_ACTIONS), pick(MENU_ACTIONS)], pick([1000, 8000, 25_000]));
    });
    expect(faults).toEqual([]);
  });

  it.each<BugName>(['one-timer', 'heartbeats-do-not-count', 'reply-term-ignored', 'log-from-zero'])(
    'with the bug %s',
    (mistake) => {
      const bug = commands({ do: 'mistake', mistake, node: null });
      const actions = ['cut leader ↔ follower', 'cut off the leader', 'send to the leader'];
      expect(actions.flatMap((name) => faultsOf(THREE, [bug, named(name)], 8000))).toEqual([]);
    },
  );

  it('in runs that together have every question and cycle', { timeout: 0 }, () => {
    const runs = [
      ...[
        'crash or restart the leader',
        'crash or restart the follower',
        'cut off the follower',
        'cut follower ↔ other',
        'cut leader ↔ follower',
        'slow leader ↔ follower to 500 ms',
        'fire the timer of the follower',
      ].map(named),
      commands(cut('S1', 'S3'), cut('S2', 'S3')),
      commands(cut('S1', 'S3'), cut('S2', 'S3'), clock('S3', 0.25)),
      commands(cut('S3', 'S1'), {
        do: 'link',
        from: 'S1',
        to: 'S3',
        latency: [450, 450],
        loss: null,
      }),
      commands(cut('S1', 'S2'), clock('S1', 4)),
      commands(cut('S3', 'S1'), clock('S2', 0.25), {
        do: 'request',
        to: 'S3',
        command: 'SET y = 1',
      }),
      commands(cut('S2', 'S3'), clock('S1', 0.25), clock('S3', 0.25)),
      commands({ do: 'configure', settings: { heartbeatInterval: 250 } }),
      commands({ do: 'configure', settings: { loss: 0.3 } }),
      commands(cut('S1', 'S3'), {
        do: 'link',
        from: 'S3',
        to: 'S1',
        latency: [450, 450],
        loss: null,
      }),
      commands({ do: 'edit', edits: { 'append-resets-timer': 'false' } }),
    ].map((action) => watch(settledPage(THREE), [action]));
    const handover = commands({ do: 'transfer', to: 'S1' });
    runs.push(watch(settledPage({ ...THREE, capabilities: ['transfer'] }), [handover]));
    expect(runs.flatMap(findHeadlineFaults)).toEqual([]);
    const seen = new Set(runs.flatMap(checkedKeysIn));
    expect(CHECKED_KEYS.filter((key) => !seen.has(key))).toEqual([]);
  });
});

/* Short runs with the sentences that the other fixed runs lack, so that no sentence is checked only with some seeds. */
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import { nextEventAt, type Origin, type World } from '../../src/core/simulation/world.js';
import { OUTAGE_RUNS } from '../support/outage-runs.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  lose,
  playMoves,
  restart,
  setClock,
  timeOut,
  USUAL_TIMEOUTS,
  write,
  type Move,
} from '../support/short-runs.js';
import { scriptedWorlds, type NamedRun } from './runs.js';

/** A move, or a command that depends on the world. */
type StagedMove = Move | ((world: World) => SimulationCommand);

const onFirstMessage =
  (action: { do: 'drop' | 'deliver' | 'duplicate' } | { do: 'delay'; by: number }): StagedMove =>
  ({ exchanges }) => ({ ...action, exchange: exchanges.find(isInFlight)!.id });

const on = (name: 'freeze' | 'thaw' | 'wipe' | 'beat' | 'compact', node: string): Move => ({
  do: name,
  node,
});
const changeVoters = (...voters: string[]) =>
  ({ do: 'reconfigure', voters, catchUp: false }) as const;
const link = { do: 'link', from: 'S1', to: 'S2', loss: 0.5 } as const;

/** In each run, S1 leads term 1 when the moves begin at 50 ms. Its next heartbeat is at 120 ms. */
const STAGED_RUNS: Record<string, readonly [readonly StagedMove[], Partial<Origin>?]> = {
  ...Object.fromEntries(Object.entries(OUTAGE_RUNS).map(([name, moves]) => [name, [moves]])),
  'crashes and restarts': [
    [
      crash('S3'),
      5,
      timeOut('S3'),
      write(1, 'S3'),
      5,
      restart('S3'),
      restart('S3'),
      5,
      on('wipe', 'S2'),
      5,
      restart('S2'),
      5,
      crash('S1'),
      5,
      write(2, 'S3'),
      50,
    ],
  ],
  'writes that an election separates': [
    [
      write(1),
      10,
      write(2),
      10,
      isolate('S1'),
      write(3, 'S1'),
      timeOut('S2'),
      30,
      write(4, 'S2'),
      30,
    ],
  ],
  'a write that only the next leader has': [
    [isolate('S1', 'S2'), write(1, 'S1'), 30, isolate('S1'), write(2, 'S1'), timeOut('S2'), 30],
    { nodes: 5 },
  ],
  'a write that an automatic request overrules': [
    [
      isolate('S1'),
      write(9, 'S1'),
      timeOut('S2'),
      30,
      { do: 'stream', to: 'leader', every: 100 },
      150,
    ],
  ],
  'a forwarded write for a crashed leader': [[crash('S1'), write(1, 'S2'), 50]],
  'a write for a frozen follower': [[on('freeze', 'S2'), write(1, 'S2'), 5, on('thaw', 'S2'), 60]],
  'a forwarded write for a former leader': [[write(1, 'S2'), crash('S1'), restart('S1'), 50]],
  freezes: [
    [
      on('freeze', 'S3'),
      5,
      timeOut('S3'),
      on('thaw', 'S3'),
      on('thaw', 'S3'),
      5,
      on('freeze', 'S1'),
      5,
    ],
  ],
  'actions on messages': [
    [
      on('beat', 'S1'),
      onFirstMessage({ do: 'duplicate' }),
      onFirstMessage({ do: 'delay', by: 5 }),
      onFirstMessage({ do: 'deliver' }),
      50,
      on('beat', 'S1'),
      onFirstMessage({ do: 'drop' }),
      200,
    ],
  ],
  'lost heartbeats': [[lose(0.5), 1500], USUAL_TIMEOUTS],
  partitions: [[isolate('S1'), 5, heal, 5, isolate('S1', 'S2', 'S3'), 5]],
  'a leader that is cut off with a follower': [[isolate('S1', 'S2'), 5], { nodes: 5 }],
  'a candidate that asks again': [[isolate('S2'), timeOut('S2'), 5, on('beat', 'S2')]],
  timers: [
    [
      setClock('S2', 2),
      setClock('S2', 1),
      5,
      crash('S1'),
      { do: 'spread' },
      5,
      crash('S2'),
      { do: 'meet' },
      { do: 'spread' },
      crash('S3'),
      { do: 'meet' },
    ],
  ],
  settings: [
    [
      { ...link, latency: null },
      { ...link, latency: [1, 200] },
      lose(0.1),
      { do: 'weather', strength: 1 },
      { do: 'mistake', mistake: 'term-forgotten', node: 'S2' },
      { do: 'mistake', mistake: null, node: 'S2' },
      { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities: ['pre-vote'] },
    ],
  ],
  'impossible commands': [
    [
      crash('S9'),
      cutOneWay('S1', 'S1'),
      timeOut('S1'),
      on('compact', 'S1'),
      { do: 'request', to: 'S1', command: 'nothing' },
      { do: 'drop', exchange: 99 },
      lose(2),
      { do: 'partition', groups: [['S1'], ['S1']] },
    ],
  ],
  handovers: [
    ['S1', 'S3', 'S2'].map((to) => ({ do: 'transfer', to })),
    { members: ['S1', 'S2'], capabilities: ['transfer', 'single-server'] },
  ],
  'a snapshot that replaces a log': [
    [
      on('compact', 'S1'),
      write(1),
      50,
      crash('S3'),
      write(2),
      write(3),
      100,
      { do: 'compact', node: 'S1', index: 9 },
      on('compact', 'S1'),
      restart('S3'),
      300,
    ],
    { capabilities: ['snapshots'] },
  ],
  'a leader that removes itself': [
    [
      changeVoters(),
      { ...changeVoters('S2'), to: 'S2' },
      write(1),
      50,
      changeVoters('S2', 'S3'),
      200,
    ],
    { capabilities: ['joint-consensus'] },
  ],
  'a leader that removes itself, although it counts only one majority': [
    [
      { do: 'mistake', mistake: 'one-majority', node: null },
      write(1),
      50,
      changeVoters('S2', 'S3'),
      5,
      write(2),
      200,
    ],
    { capabilities: ['joint-consensus'] },
  ],
  'a commit in a joint configuration': [
    [write(1), 50, write(2), 15, changeVoters('S1', 'S2'), 200],
    { capabilities: ['joint-consensus'] },
  ],
  'a pre-vote': [
    [write(1), 50, crash('S1'), 400],
    { nodes: 9, capabilities: ['pre-vote'], ...USUAL_TIMEOUTS },
  ],
  'a forwarded read': [
    [{ do: 'request', to: 'S2', command: 'GET x', read: 'index' }, 80],
    { capabilities: ['no-op', 'read-index'] },
  ],
  'an edit that deletes entries without a conflict': [
    [on('beat', 'S1'), onFirstMessage({ do: 'delay', by: 40 }), write(1), 60],
    { edits: { conflict: 'true' } },
  ],
  'an edit that refuses every candidate': [[], { edits: { 'up-to-date': 'false' } }],
  'two lost writes': [
    [isolate('S1'), write(1), write(2), timeOut('S2'), 50, write(3, 'S2'), 50, heal, 200],
  ],
  'two writes that a new leader lacks': [
    [isolate('S1'), write(1), write(2), crash('S1'), timeOut('S2'), 50],
  ],
  'a refused log while a bug ignores logs': [
    [
      { do: 'mistake', mistake: 'no-up-to-date-check', node: 'S3' },
      isolate('S3'),
      write(1),
      50,
      heal,
      timeOut('S3'),
      10,
    ],
  ],
  'a single voter that crashes': [
    [crash('S2'), restart('S2'), crash('S1'), 5],
    { members: ['S1'], capabilities: ['pre-vote', 'single-server'] },
  ],
};

function* worldsOf(moves: readonly StagedMove[], origin?: Partial<Origin>): Generator<World> {
  let { world } = playMoves([], origin);
  let now = 0;
  yield world;
  for (const move of [timeOut('S1'), 50, ...moves]) {
    if (typeof move === 'number') {
      now += move;
      while (nextEventAt(world) <= now) yield (world = advanceWorldOneEvent(world));
    } else {
      const command = typeof move === 'function' ? move(world) : move;
      yield (world = applyUserCommand(world, { at: now, command }));
    }
  }
}

export function* stagedRuns(): Generator<NamedRun> {
  for (const [name, run] of Object.entries(STAGED_RUNS)) yield { name, worlds: worldsOf(...run) };
  const agenda = [timeOut('S1'), { do: 'deliver', exchange: 1 } as const].map((command) => ({
    at: 0,
    command,
  }));
  yield { name: 'a delivery by a script', worlds: scriptedWorlds({ seed: 1, agenda }, 0) };
}

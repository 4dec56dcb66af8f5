import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import type { UserCommandAtEvent, Branch } from '../../../src/core/history/run-source.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { Run, type RunData } from '../../../src/core/history/run.js';
import { Log } from '../../../src/core/raft/log.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../../src/core/simulation/command.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { SEED } from '../../support/seed.js';

/** A user's action. Nodes, messages and places are numbers, modulo the number available. */
type Move =
  | { readonly do: 'watch'; readonly events: number }
  | { readonly do: 'seek'; readonly branch: number; readonly event: number }
  | {
      readonly do: 'command';
      readonly how: SimulationCommand['do'];
      readonly a: number;
      readonly b: number;
    };

interface Script {
  readonly origin: Origin;
  readonly moves: readonly Move[];
}

const constant = fc.constant;

const COMMANDS = [
  'request',
  'stream',
  'kill',
  'restart',
  'wipe',
  'freeze',
  'thaw',
  'time-out',
  'beat',
  'send',
  'set-timer',
  'clock',
  'meet',
  'spread',
  'cut',
  'heal',
  'partition',
  'heal-all',
  'set-latency',
  'link',
  'drop',
  'delay',
  'duplicate',
  'deliver',
  'cluster',
  'configure',
  'weather',
  'edit',
  'mistake',
] as const satisfies readonly SimulationCommand['do'][];

const command = fc.record({
  do: constant('command' as const),
  how: fc.oneof(
    { weight: 2, arbitrary: constant('request' as const) },
    { weight: 5, arbitrary: fc.constantFrom(...COMMANDS) },
  ),
  a: fc.nat(99),
  b: fc.nat(99),
});

const move: fc.Arbitrary<Move> = fc.oneof(
  {
    weight: 5,
    arbitrary: fc.record({
      do: constant('watch' as const),
      events: fc.integer({ min: 1, max: 30 }),
    }),
  },
  // Long enough for several checkpoints.
  {
    weight: 1,
    arbitrary: fc.record({
      do: constant('watch' as const),
      events: fc.integer({ min: 200, max: 300 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({ do: constant('seek' as const), branch: fc.nat(9), event: fc.nat(999) }),
  },
  { weight: 6, arbitrary: command },
);

const agenda = [
  { at: 400, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET a = 1' } },
  { at: 650, command: { do: 'kill', node: 'S1' } },
] as const;

const script: fc.Arbitrary<Script> = fc.record({
  origin: fc.record({
    seed: fc.nat(),
    nodes: fc.constantFrom(1, 3, 5),
    preset: fc.constantFrom('figure-2' as const, 'memory-only' as const),
    agenda: fc.constantFrom([], agenda),
  }),
  moves: fc.array(move, { minLength: 20, maxLength: 40, size: 'max' }),
});

/** A number for each distinct text, to compare moments quickly. */
const idByText = new Map<string, number>();
const idByObject = new WeakMap<object, number>();

/** The number of an object, which is frozen because it must not change anymore. */
function idOf(item: object): number {
  const known = idByObject.get(item);
  if (known !== undefined) return known;
  const text = fingerprint(Object.freeze(item));
  const number = idByText.get(text) ?? idByText.size;
  idByText.set(text, number);
  idByObject.set(item, number);
  return number;
}

/**
 * The content of an object as text. Nested objects are replaced by their numbers, because most of them stay the same.
 */
function fingerprint(item: object): string {
  const parts =
    item instanceof PersistentList || item instanceof Log
      ? sampleOf(item as PersistentList<object>)
      : item;
  return JSON.stringify(parts, (key, value: unknown) =>
    key !== '' && typeof value === 'object' && value !== null ? `#${idOf(value)}` : value,
  );
}

/** The length of a sequence, its last item, and a few earlier ones that differ with the length. */
function sampleOf(sequence: PersistentList<object>): readonly unknown[] {
  const some: unknown[] = [sequence.length];
  for (let back = 0; back < sequence.length; back = 2 * back + 1) {
    some.push(sequence.at(sequence.length - back));
  }
  return some;
}

/** A moment as it was at first. */
interface MomentRecord {
  readonly time: number;
  readonly text: string;
}

function commandFor(
  { world }: Moment,
  { how, a, b }: Extract<Move, { do: 'command' }>,
): SimulationCommand {
  const { servers, exchanges } = world;
  // Sometimes a missing node, or a message that has arrived.
  const node = (number: number) => `S${(number % (servers.length + 1)) + 1}`;
  const flying = exchanges.filter(isInFlight);
  const exchange = flying[a % (flying.length + 1)]?.id ?? a;
  switch (how) {
    case 'request':
      return { do: how, to: a % 4 === 0 ? node(b) : CURRENT_LEADER_ALIAS, command: `SET x = ${b}` };
    case 'restart': {
      const down = servers.filter(({ status }) => status === 'down');
      return { do: how, node: down[a % (down.length + 1)]?.id ?? node(b) };
    }
    case 'send':
      return { do: how, from: node(a), to: node(b), upTo: 1 + (b % 3) };
    case 'transfer':
      return { do: how, to: node(a) };
    case 'reconfigure':
      return { do: how, voters: [node(a), node(b)] };
    case 'reconnect':
      return { do: how, node: node(a), peers: [node(b)] };
    case 'isolate':
    case 'compact':
    case 'kill':
    case 'wipe':
    case 'freeze':
    case 'beat':
    case 'time-out':
      return { do: how, node: node(a) };
    case 'configure':
      return { do: how, settings: { loss: (a % 3) / 10, latency: [1, 1 + (b % 60)] } };
    case 'cut':
    case 'heal':
      return { do: how, from: node(a), to: node(b) };
    case 'thaw': {
      const paused = servers.filter(({ status }) => status === 'paused');
      return { do: how, node: paused[a % (paused.length + 1)]?.id ?? node(b) };
    }
    case 'stream':
      return {
        do: how,
        to: a % 3 === 0 ? node(b) : CURRENT_LEADER_ALIAS,
        every: a % 2 === 0 ? null : 20 + b,
      };
    case 'set-timer':
      return { do: how, node: node(a), ms: 1 + (b % 900) };
    case 'clock':
      return { do: how, node: node(a), rate: 0.5 + (b % 4) / 2 };
    case 'meet':
    case 'spread':
    case 'heal-all':
      return { do: how };
    case 'partition':
      return { do: how, groups: [[node(a)], [node(b)]] };
    case 'set-latency':
      return { do: how, from: node(a), to: node(b), ms: 1 + (b % 90) };
    case 'link':
      return { do: how, from: node(a), to: node(b), latency: [1, 1 + (b % 90)], loss: null };
    case 'cluster':
      return { do: how, nodes: 1 + (a % 6), preset: b % 2 === 0 ? 'figure-2' : 'memory-only' };
    case 'weather':
      return { do: how, strength: (a % 4) / 8 };
    case 'edit':
      return { do: how, edits: a % 2 === 0 ? {} : { 'up-to-date': 'true' } };
    case 'mistake':
      return { do: how, mistake: a % 2 === 0 ? null : 'no-bounds-check', node: null };
    case 'drop':
    case 'deliver':
    case 'duplicate':
      return { do: how, exchange };
    case 'delay':
      return { do: how, exchange, by: b };
  }
}

/** The result of a command. */
interface ActionRecord {
  readonly inPast: boolean;
  readonly isNew: boolean;
  readonly events: number;
  readonly timed: TimedCommand;
  readonly recorded: UserCommandAtEvent | undefined;
  readonly branch: Branch;
  readonly before: RunData;
  readonly after: RunData;
}

/** A user who tries out a run, and records every moment of every branch when it first appears. */
class Player {
  readonly run: Run;
  readonly records = new Map<number, readonly MomentRecord[]>();
  readonly acts: ActionRecord[] = [];
  #branch = 0;
  #moment: Moment;

  constructor(origin: Origin) {
    this.run = new Run(origin);
    this.#moment = this.run.at(0, 0);
    this.#record(this.run.branch(0), []);
  }

  do(move: Move): void {
    switch (move.do) {
      case 'watch':
        for (let i = 0; i < move.events; i++) this.#watch();
        break;
      case 'seek': {
        const branches = this.run.branches;
        const { id, tip } = branches[move.branch % branches.length] as Branch;
        this.#branch = id;
        this.#moment = this.run.at(id, move.event % (tip.world.events + 1));
        break;
      }
      case 'command':
        this.#command(commandFor(this.#moment, move), move.b % 20);
        break;
    }
  }

  #watch(): void {
    this.#moment = this.run.next(this.#branch, this.#moment);
    const known = this.recordsOn(this.#branch);
    if (this.#moment.world.events === known.length) {
      this.#record(this.run.branch(this.#branch), known);
    }
  }

  #command(command: SimulationCommand, later: number): void {
    const { events, time } = this.#moment.world;
    const before = this.run.toData();
    const timed = { at: time + later, command };
    const branch = this.run.addAction(this.#branch, this.#moment, timed);
    this.acts.push({
      inPast: events + 1 < this.recordsOn(this.#branch).length,
      isNew: branch.id !== this.#branch,
      events,
      timed,
      recorded: branch.actions.at(-1),
      branch,
      before,
      after: this.run.toData(),
    });
    this.#record(branch, this.recordsOn(this.#branch).slice(0, events + 1));
    this.#branch = branch.id;
    this.#moment = branch.tip;
  }

  recordsOn(branch: number): readonly MomentRecord[] {
    return this.records.get(branch) ?? [];
  }

  #record({ id, tip }: Branch, before: readonly MomentRecord[]): void {
    this.records.set(id, [...before, { time: tip.world.time, text: fingerprint(tip) }]);
  }
}

function play({ origin, moves }: Script): Player {
  const player = new Player(origin);
  for (const move of moves) player.do(move);
  return player;
}

const playerCache = new Map<string, Player>();

/** Caches played scripts, because every test uses the same ones. */
function cachedPlayer(script: Script): Player {
  const text = JSON.stringify(script);
  const player = playerCache.get(text) ?? play(script);
  playerCache.set(text, player);
  return player;
}

async function forAll(
  numRuns: number,
  check: (player: Player, random: () => number) => void,
  playerOf = cachedPlayer,
): Promise<void> {
  await fc.assert(
    fc.property(script, fc.nat(), (script, start) => {
      let state = start;
      // A different but repeatable order each time.
      const random = () => {
        state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
        return state / 2 ** 32;
      };
      check(playerOf(script), random);
    }),
    { numRuns: numRuns },
  );
}

function shuffled(length: number, random: () => number): readonly number[] {
  return Array.from({ length }, (_, value) => ({ value, at: random() }))
    .toSorted((a, b) => a.at - b.at)
    .map(({ value }) => value);
}

describe(`any run (SEED=${SEED})`, { tags: 'slow', timeout: 600_000 }, () => {
  it('returns the original moment for any event of any branch, in any order', async () => {
    const coverage = { branches: 0, events: 0, kinds: new Set<string>() };
    await forAll(20, ({ run, records }, random) => {
      const mismatches: unknown[] = [];
      for (const { id, fork } of run.branches) {
        const moments = records.get(id) ?? [];
        // Shared moments belong to the parent, so few of them are visited from here.
        const events = shuffled(moments.length, random).filter(
          (event, i) => i % (event >= fork ? 8 : 64) === 0,
        );
        for (const event of events) {
          const moment = run.at(id, event);
          if (fingerprint(moment) !== moments[event]?.text) mismatches.push([id, event]);
          coverage.kinds.add(moment.world.event.kind);
        }
        for (const { fact } of run.branch(id).tip.feed) coverage.kinds.add(fact.kind);
        coverage.branches++;
        coverage.events = Math.max(coverage.events, moments.length);
      }
      expect(mismatches).toEqual([]);
    });
    // Ensures that the test is meaningful.
    expect(coverage.branches).toBeGreaterThan(40);
    expect(coverage.events).toBeGreaterThan(512);
    const asked = 'client-asked killed restarted timed-out-by-hand settings-changed';
    const network = 'link-cut link-healed message-dropped message-delayed message-duplicated';
    const led = 'timer message committed command-refused';
    const kinds = [asked, network, led].join(' ').split(' ');
    expect(kinds.filter((kind) => !coverage.kinds.has(kind))).toEqual([]);
  });

  it('returns the last moment up to a time when it seeks by time', async () => {
    await forAll(12, ({ run, records }, random) => {
      for (const [id, moments] of records) {
        const end = run.branch(id).tip.world.time;
        const times = [0, end, end + 100, -1, 0.5];
        for (let i = 0; i < 6; i++) {
          const { time } = moments[Math.floor(random() * moments.length)] as MomentRecord;
          times.push(time, time - 1, Math.floor(random() * end), random() * end);
        }
        for (const time of times) {
          const event = Math.max(
            0,
            moments.findLastIndex((moment) => moment.time <= time),
          );
          expect(fingerprint(run.atTime(id, time))).toBe(moments[event]?.text);
        }
      }
    });
  });

  it('starts a new branch for a command in the past, and leaves the others alone', async () => {
    await forAll(12, ({ acts }) => {
      for (const { inPast, isNew, events, timed, recorded, branch, before, after } of acts) {
        expect(isNew).toBe(inPast);
        // Times outside the possible interval are moved into it.
        const { time } = branch.tip.world;
        expect(recorded).toEqual({ after: events, timed: { ...timed, at: time } });
        if (!isNew) continue;
        expect(branch.fork).toBe(events);
        expect(after.branches.slice(0, -1)).toEqual(before.branches);
      }
    });
  });

  it('passes through the same moments when it is played again', async () => {
    await forAll(12, ({ run, records }) => {
      const mismatches: unknown[] = [];
      for (const [id, moments] of records) {
        const { tip } = run.branch(id);
        let moment = run.at(id, 0);
        while (moment.world.events < tip.world.events) {
          const due = run.nextAt(id, moment);
          moment = run.next(id, moment);
          const { time, events } = moment.world;
          if (time !== due || fingerprint(moment) !== moments[events]?.text)
            mismatches.push([id, events]);
        }
        expect(run.branch(id).tip).toBe(tip);
      }
      expect(mismatches).toEqual([]);
    });
  });

  it('finds the last moment that two branches share', async () => {
    await forAll(12, ({ run, records }) => {
      for (const [a, one] of records) {
        for (const [b, other] of records) {
          const shared = one.findIndex((moment, i) => moment !== other[i]);
          const last = (shared === -1 ? one.length : shared) - 1;
          expect(run.lastSharedMoment(a, b).world.events).toBe(last);
        }
      }
    });
  });

  it('is the same after a replay from its saved data', async () => {
    await forAll(12, ({ run, records }, random) => {
      const data = run.toData();
      const again = SavedRunReplayer.of(JSON.parse(JSON.stringify(data)) as RunData).run;
      expect(again.toData()).toEqual(data);
      expect(again.branches).toHaveLength(records.size);
      run.branches.forEach(({ id, name, parent, fork, actions }, i) => {
        const branch = again.branches[i] as Branch;
        expect(branch).toMatchObject({ name, parent, fork, actions });
        const moments = records.get(id) ?? [];
        expect(fingerprint(branch.tip)).toBe(moments.at(-1)?.text);
        const event = Math.floor(random() * moments.length);
        expect(fingerprint(again.at(branch.id, event))).toBe(moments[event]?.text);
      });
    });
  });

  it('keeps all other branches intact when one is removed', async () => {
    await forAll(
      12,
      ({ run, records }, random) => {
        const { branches } = run;
        const removed = branches[1 + Math.floor(random() * (branches.length - 1))];
        if (removed === undefined) return;
        run.remove(removed.id);
        const remaining = branches.map(({ id }) => id).filter((id) => id !== removed.id);
        expect(new Set(run.branches.map(({ id }) => id))).toEqual(new Set(remaining));
        const again = SavedRunReplayer.of(run.toData()).run;
        for (const [position, { id }] of run.branches.entries()) {
          const moments = records.get(id) ?? [];
          for (let i = 0; i < 5; i++) {
            const event = Math.floor(random() * moments.length);
            expect(fingerprint(run.at(id, event))).toBe(moments[event]?.text);
            expect(fingerprint(again.at(again.branches[position]?.id ?? 0, event))).toBe(
              moments[event]?.text,
            );
          }
        }
        expect(() => run.branch(removed.id)).toThrow(RangeError);
        expect(SavedRunReplayer.of(run.toData()).run.branches).toHaveLength(remaining.length);
      },
      play,
    );
  });
});

/** A run of 40 events and a command, with a branch from event 10, and one from event 15 of that. */
function runWithBranches() {
  const run = new Run({ seed: 1 });
  const grow = (id: number, events: number) => {
    while (run.branch(id).tip.world.events < events) run.next(id, run.branch(id).tip);
  };
  const at = (id: number, event: number, command: SimulationCommand) => {
    const moment = run.at(id, event);
    return run.addAction(id, moment, { at: moment.world.time, command }).id;
  };
  grow(0, 40);
  at(0, 40, { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
  const child = at(0, 10, { do: 'kill', node: 'S1' });
  grow(child, 20);
  const grandchild = at(child, 15, { do: 'restart', node: 'S1' });
  return { run, child, grandchild };
}

describe('the branches', () => {
  it('have their parent, their fork and the actions that they inherit', () => {
    const { run, child, grandchild } = runWithBranches();
    expect(run.branch(0)).toMatchObject({ name: null, parent: null, fork: 0 });
    expect(run.branch(child)).toMatchObject({ parent: 0, fork: 10 });
    expect(run.branch(grandchild)).toMatchObject({ parent: child, fork: 15 });
    const done = run.branch(grandchild).actions;
    expect(done.map(({ after, timed }) => [after, timed.command.do])).toEqual([
      [10, 'kill'],
      [15, 'restart'],
    ]);
  });

  it('fork from the ancestor that owns the moment, not from the viewed branch', () => {
    const { run, grandchild } = runWithBranches();
    const moment = run.at(grandchild, 4);
    const timed = { at: moment.world.time, command: { do: 'kill', node: 'S2' } } as const;
    expect(run.addAction(grandchild, moment, timed)).toMatchObject({ parent: 0, fork: 4 });
  });

  it('fork at the time of the command, not of the event before it', () => {
    const { run } = runWithBranches();
    const moment = run.at(0, 0);
    const timed = { at: moment.world.time + 7, command: { do: 'kill', node: 'S2' } } as const;
    expect(run.addAction(0, moment, timed).forkAt).toBe(moment.world.time + 7);
    expect(run.branch(0).forkAt).toBe(0);
  });

  it('fork at the last shared event when they have no action', () => {
    const { origin, branches } = runWithBranches().run.toData();
    const [first] = branches;
    if (first === undefined) throw new Error('every run has a branch');
    const withoutActions = { name: null, parent: 0, fork: 12, actions: [], events: 12 };
    const run = SavedRunReplayer.of({ origin, branches: [first, withoutActions] }).run;
    expect(run.branch(1).forkAt).toBe(run.at(0, 12).world.time);
  });

  it('keep their names, also in saved data', () => {
    const { run, child } = runWithBranches();
    run.rename(child, 'without S1');
    expect(run.branch(child).name).toBe('without S1');
    expect(SavedRunReplayer.of(run.toData()).run.branches.map(({ name }) => name)).toEqual([
      null,
      'without S1',
      null,
    ]);
    run.rename(child, null);
    expect(run.branch(child).name).toBeNull();
  });

  it('survive the removal of their parent, which the child with the latest fork replaces', () => {
    const { run, child, grandchild } = runWithBranches();
    const moment = run.at(child, 18);
    const timed = { at: moment.world.time, command: { do: 'kill', node: 'S2' } } as const;
    const later = run.addAction(child, moment, timed).id;
    const before = [10, 12, 15, 16].map((event) => run.at(grandchild, event));
    run.remove(child);
    expect(run.branches.map(({ id }) => id)).toEqual([0, later, grandchild]);
    expect(run.branch(later)).toMatchObject({ parent: 0, fork: 10 });
    expect(run.branch(grandchild)).toMatchObject({ parent: later, fork: 15 });
    expect([10, 12, 15, 16].map((event) => run.at(grandchild, event))).toEqual(before);
    expect(run.lastSharedMoment(grandchild, later).world.events).toBe(15);
    expect(run.toData().branches.map(({ parent }) => parent)).toEqual([null, 0, 1]);
  });

  it('diverge at the time of the first event that they do not share', () => {
    const { run, child, grandchild } = runWithBranches();
    const moment = run.at(0, 4);
    const at = moment.world.time + 2;
    const other = run.addAction(0, moment, { at, command: { do: 'kill', node: 'S2' } }).id;
    expect(run.divergenceTime(0, other)).toBe(at);
    expect(run.divergenceTime(grandchild, other)).toBe(at);
    expect(run.divergenceTime(child, 0)).toBe(run.branch(child).forkAt);
  });

  it('stay when their child is removed', () => {
    const { run, child, grandchild } = runWithBranches();
    run.remove(grandchild);
    expect(run.branches.map(({ id }) => id)).toEqual([0, child]);
  });

  it('never reuse the id of a removed branch', () => {
    const { run, grandchild } = runWithBranches();
    run.remove(grandchild);
    const moment = run.at(0, 3);
    const timed = { at: moment.world.time, command: { do: 'kill', node: 'S2' } } as const;
    expect(run.addAction(0, moment, timed).id).toBeGreaterThan(grandchild);
  });
});

/** The commands of a branch with their sources, from its first event on. */
const commandsOf = (run: Run, id: number) => {
  const { tip } = run.branch(id);
  return Array.from({ length: tip.world.events }, (_, i) => run.at(id, i + 1).world.event).flatMap(
    (event) => (event.kind === 'command' ? [[event.command.do, event.by]] : []),
  );
};

describe('a script', () => {
  const mistake: SimulationCommand = { do: 'mistake', mistake: 'vote-forgotten', node: null };
  const later: SimulationCommand = {
    do: 'request',
    to: CURRENT_LEADER_ALIAS,
    command: 'SET x = 1',
  };
  const kill: SimulationCommand = { do: 'kill', node: 'S1' };
  const origin: Origin = {
    seed: 1,
    agenda: [
      { at: 0, command: mistake },
      { at: 0, command: { do: 'meet' } },
      { at: 400, command: later },
    ],
  };
  const rootFields = { name: null, parent: null, fork: 0 } as const;
  const asScripted = [
    ['mistake', 'script'],
    ['meet', 'script'],
    ['kill', 'you'],
  ];

  it(
    'runs its commands for the current time before a user’s command, and drops the later ones',
    { tags: 'slow' },
    () => {
      const run = new Run(origin);
      run.addAction(0, run.at(0, 0), { at: 0, command: kill });
      while (run.branch(0).tip.world.time < 600) run.next(0, run.branch(0).tip);
      expect(commandsOf(run, 0)).toEqual(asScripted);
    },
  );

  it.each([0, 1, 2])(
    'runs its commands for the current time first on a branch that forks after event %d',
    (event) => {
      const run = new Run(origin);
      while (run.branch(0).tip.world.time < 300) run.next(0, run.branch(0).tip);
      const branch = run.addAction(0, run.at(0, event), { at: 0, command: kill });
      expect(branch).toMatchObject({ parent: 0, forkAt: 0 });
      expect(commandsOf(run, branch.id)).toEqual(asScripted);
      expect(branch.tip.world.oddities.mistakes).toHaveProperty('S3', 'vote-forgotten');
      expect(SavedRunReplayer.of(run.toData()).run.branch(branch.id).tip).toEqual(branch.tip);
    },
  );

  it('still runs first on a new branch when a saved branch had skipped it', () => {
    const actions = [{ after: 0, timed: { at: 0, command: kill } }];
    const run = SavedRunReplayer.of({
      origin,
      branches: [{ ...rootFields, actions, events: 20 }],
    }).run;
    expect(commandsOf(run, 0)).toEqual([['kill', 'you']]);
    const { id } = run.addAction(0, run.at(0, 0), { at: 0, command: kill });
    expect(commandsOf(run, id)).toEqual(asScripted);
  });

  it('is skipped when a command replaces it', () => {
    const run = new Run(origin);
    run.addActionInsteadOfScript(0, run.at(0, 0), { at: 0, command: kill });
    expect(commandsOf(run, 0)).toEqual([['kill', 'you']]);
  });
});

describe('a run with invalid arguments', () => {
  const { run, child } = runWithBranches();
  const data = run.toData();
  const [first, second] = data.branches;
  if (first === undefined || second === undefined) throw new Error('there are three branches');

  it.each([-1, 42, 0.5, NaN, Infinity])('throws for event %d of 41', (event) => {
    expect(() => run.at(0, event)).toThrow(RangeError);
  });

  it('throws for an unknown branch id', () => {
    const unknownId = 99;
    expect(() => run.branch(unknownId)).toThrow(RangeError);
    expect(() => run.at(unknownId, 0)).toThrow(RangeError);
    expect(() => run.atTime(unknownId, 0)).toThrow(RangeError);
    expect(() => run.next(unknownId, run.at(0, 0))).toThrow(RangeError);
    expect(() => run.rename(unknownId, 'x')).toThrow(RangeError);
    expect(() => run.remove(unknownId)).toThrow(RangeError);
  });

  it('throws when the first branch is to be removed', () => {
    expect(() => run.remove(0)).toThrow(RangeError);
    expect(run.branch(child).parent).toBe(0);
  });

  it('returns the newest moment for the time NaN', () => {
    expect(run.atTime(0, NaN)).toBe(run.branch(0).tip);
  });

  it.each([
    ['no branches', []],
    ['a first branch with a parent', [{ ...first, parent: 0 }]],
    ['two first branches', [first, { ...second, parent: null }]],
    ['a parent that comes later', [first, { ...second, parent: 2 }, second]],
  ])('throws when it replays data with %s', (_, branches) => {
    expect(() => SavedRunReplayer.of({ ...data, branches })).toThrow(RangeError);
  });
});

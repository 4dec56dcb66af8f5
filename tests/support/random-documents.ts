import * as fc from 'fast-check';
import type { RunWithSavedView } from '../../src/core/history/run-file-json.js';
import type { Moment } from '../../src/core/history/moment.js';
import type { ValidationResult } from '../../src/core/history/validation.js';
import type { ValidationProblem } from '../../src/core/history/validation-problem.js';
import { Run } from '../../src/core/history/run.js';
import { formatFileProblem, fileProblemWords } from '../../src/i18n/catalogs/file-problems.js';
import { parseKvCommand } from '../../src/core/kv/command.js';
import { ETCD_CAPABILITIES } from '../../src/core/raft/capabilities.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../src/core/simulation/command.js';
import type { SimulationSettings } from '../../src/core/simulation/settings.js';
import type { Origin } from '../../src/core/simulation/world.js';

const constant = fc.constant;

/** Settings that all differ from the defaults. */
const settings: fc.Arbitrary<Partial<SimulationSettings>> = fc.record(
  {
    heartbeatInterval: fc.constantFrom(10, 50, 10_000),
    electionTimeout: fc.constantFrom([10, 60_000] as const, [200, 200] as const),
    latency: fc.constantFrom([1, 500] as const, [5, 6] as const),
    loss: fc.constantFrom(0.05, 1 / 3, 0.9),
    snapshotAfter: fc.constantFrom(0, 3),
    entriesPerRequest: fc.constantFrom(1, 99),
  },
  { requiredKeys: [] },
);

function arbitraryCommand(nodes: number): fc.Arbitrary<SimulationCommand> {
  const node = fc.integer({ min: 1, max: nodes }).map((n) => `S${n}`);
  const exchange = fc.nat(60);
  const link = { from: node, to: node };
  return fc.oneof(
    fc.record({
      do: constant('request' as const),
      to: fc.oneof(constant(CURRENT_LEADER_ALIAS), node),
      command: fc.oneof(
        fc.constantFrom('SET x = 5', 'GET x', 'DEL x', ' set y 7 '),
        fc
          .string({ unit: 'binary', maxLength: 20 })
          .map((key) => `GET ${key}`)
          .filter((command) => parseKvCommand(command).ok),
      ),
    }),
    {
      weight: 7,
      arbitrary: fc.record({
        do: fc.constantFrom(
          'kill',
          'restart',
          'wipe',
          'freeze',
          'thaw',
          'time-out',
          'beat',
          'isolate',
        ),
        node,
      }),
    },
    fc.record({ do: constant('kill' as const), node, loses: fc.nat(3) }),
    fc.record({ do: constant('reconnect' as const), node, peers: fc.tuple(node) }),
    fc.record({ do: constant('send' as const), ...link, upTo: fc.integer({ min: 1, max: 3 }) }),
    fc.record({ do: constant('configure' as const), settings }),
    fc.record({ do: fc.constantFrom('cut', 'heal'), ...link }) as fc.Arbitrary<SimulationCommand>,
    fc.record({
      do: fc.constantFrom('cut', 'heal'),
      ...link,
      both: constant(true),
    }) as fc.Arbitrary<SimulationCommand>,
    fc.record({
      do: constant('partition' as const),
      groups: fc.array(fc.array(node, { maxLength: nodes }), { maxLength: nodes }),
    }),
    {
      weight: 3,
      arbitrary: fc.record({
        do: fc.constantFrom('meet', 'spread', 'heal-all'),
      }),
    },
    fc.record({
      do: constant('link' as const),
      ...link,
      latency: fc.constantFrom(null, [1, 500] as const),
      loss: fc.constantFrom(null, 0, 0.5),
    }),
    fc.record({ do: constant('set-latency' as const), ...link, ms: fc.constantFrom(1, 500) }),
    fc.record({ do: constant('set-timer' as const), node, ms: fc.constantFrom(1, 200, 600_000) }),
    fc.record({ do: constant('clock' as const), node, rate: fc.constantFrom(0.1, 1, 2.5) }),
    fc.record(
      { do: constant('compact' as const), node, index: constant(2) },
      { requiredKeys: ['do', 'node'] },
    ),
    fc.record(
      {
        do: constant('reconfigure' as const),
        voters: fc.array(node, { maxLength: nodes }),
        learners: fc.array(node, { maxLength: 1 }),
        catchUp: fc.boolean(),
        to: fc.oneof(constant(CURRENT_LEADER_ALIAS), node),
      },
      { requiredKeys: ['do', 'voters'] },
    ),
    fc.record({
      do: constant('request' as const),
      to: node,
      command: constant('ADD x 1'),
      client: fc.constantFrom('C1', 'S2', '客户'),
      sequence: fc.nat(3),
    }),
    fc.record({ do: constant('transfer' as const), to: node }),
    fc.record({
      do: constant('request' as const),
      to: node,
      command: constant('GET x'),
      read: fc.constantFrom('log', 'index', 'lease', 'local'),
    }),
    fc.record({
      do: constant('stream' as const),
      to: fc.oneof(constant(CURRENT_LEADER_ALIAS), node),
      every: fc.constantFrom(null, 40),
    }),
    fc.record({
      do: constant('cluster' as const),
      nodes: fc.integer({ min: 1, max: nodes }),
      preset: fc.constantFrom('figure-2' as const, 'memory-only' as const),
    }),
    fc.record({ do: constant('weather' as const), strength: fc.constantFrom(0, 0.1, 1) }),
    fc.record({
      do: constant('edit' as const),
      edits: fc.constantFrom({}, { vote: 'true' }, { majority: 'n', success: 'true' }),
    }),
    fc.record({
      do: constant('mistake' as const),
      mistake: fc.constantFrom(null, 'no-bounds-check' as const, 'votes-for-anyone' as const),
      node: fc.oneof(constant(null), node),
    }),
    {
      weight: 3,
      arbitrary: fc.record({
        do: fc.constantFrom('drop', 'duplicate', 'deliver'),
        exchange,
      }),
    },
    fc.record({ do: constant('delay' as const), exchange, by: fc.nat(200) }),
  );
}

/** A user's next action: watching, moving, giving a command, or naming the branch. */
const arbitraryMove = (nodes: number) =>
  fc.oneof(
    fc.record({ do: constant('watch' as const), events: fc.integer({ min: 1, max: 15 }) }),
    {
      weight: 2,
      arbitrary: fc.record({
        do: constant('seek' as const),
        branch: fc.nat(9),
        event: fc.nat(999),
      }),
    },
    {
      weight: 3,
      arbitrary: fc.record({ do: constant('act' as const), command: arbitraryCommand(nodes) }),
    },
    fc.record({
      do: constant('rename' as const),
      name: fc.oneof(constant(null), fc.string({ unit: 'grapheme', maxLength: 20 })),
    }),
  );

type Move = ReturnType<typeof arbitraryMove> extends fc.Arbitrary<infer M> ? M : never;

/** A starting point without any default values. */
const arbitraryOrigin = (nodes: number): fc.Arbitrary<Origin> =>
  fc.record(
    {
      seed: fc.oneof(fc.nat(), fc.maxSafeInteger()),
      ...(nodes === 3 ? {} : { nodes: constant(nodes) }),
      preset: constant('memory-only' as const),
      capabilities: constant(ETCD_CAPABILITIES),
      members: constant(['S1']),
      disks: fc.array(
        fc.record({
          currentTerm: fc.nat(9),
          votedFor: fc.constantFrom(null, 'S1'),
          log: fc.array(
            fc.record({ term: fc.integer({ min: 1, max: 9 }), command: constant('SET x = 1') }),
            { maxLength: 4 },
          ),
        }),
        { minLength: 1, maxLength: nodes },
      ),
      settings: settings.filter((some) => Object.keys(some).length > 0),
      agenda: fc.array(
        fc.record({
          at: fc.nat(2000),
          command: arbitraryCommand(nodes),
        }) as fc.Arbitrary<TimedCommand>,
        { minLength: 1, maxLength: 4 },
      ),
    },
    { requiredKeys: nodes === 3 ? ['seed'] : ['seed', 'nodes'] },
  );

function playMoves(origin: Origin, moves: readonly Move[], fraction: number): RunWithSavedView {
  const run = new Run(origin);
  let id = 0;
  let moment: Moment = run.at(0, 0);
  for (const move of moves) {
    if (move.do === 'watch') for (let i = 0; i < move.events; i++) moment = run.next(id, moment);
    else if (move.do === 'seek') {
      ({ id } = run.branches[move.branch % run.branches.length]!);
      moment = run.at(id, move.event % (run.branch(id).tip.world.events + 1));
    } else if (move.do === 'act') {
      ({ id, tip: moment } = run.addAction(id, moment, {
        at: moment.world.time,
        command: move.command,
      }));
    } else run.rename(id, move.name);
  }
  return {
    run: run.toData(),
    view: {
      branch: run.branches.findIndex((branch) => branch.id === id),
      events: moment.world.events,
      time: Math.floor((moment.world.time + fraction) * 1000) / 1000,
      speed: fraction > 0.5 ? 1 / 50 : 1 / 5,
      selected: fraction > 0.3 ? 'S1' : null,
    },
  };
}

/** Runs with several branches and every kind of command, with their views. */
export const arbitraryDocument: fc.Arbitrary<RunWithSavedView> = fc
  .integer({ min: 1, max: 9 })
  .chain((nodes) =>
    fc
      .tuple(
        arbitraryOrigin(nodes),
        fc.array(arbitraryMove(nodes), { maxLength: 24, size: 'max' }),
        fc.integer({ min: 0, max: 999 }).map((n) => n / 1000),
      )
      .map(([origin, moves, fraction]) => playMoves(origin, moves, fraction)),
  );

/** A fixed sample, and one of its members: for tests that try many changes to a document. */
export const sampleDocuments = await fc.sample(arbitraryDocument, { seed: 1, numRuns: 40 });
export const arbitrarySampleDocument = fc.constantFrom(...sampleDocuments);

/** Throws if a problem has no well-formed sentence. */
export function readOutcome(result: ValidationResult<unknown>): 'run' | 'problem' {
  if (result.ok) return 'run';
  result.problems.forEach(problemInAllLanguages);
  return 'problem';
}

/** The text of a problem in both languages. Throws if a word is missing. */
export function problemInAllLanguages(problem: ValidationProblem): readonly string[] {
  return Object.values(fileProblemWords).map((words) => {
    const sentence = formatFileProblem(problem, words);
    if (!/^\S.*[.。?？]$/.test(sentence) || /undefined|NaN|null[^,，]/.test(sentence)) {
      throw new Error(`malformed sentence: ${sentence}`);
    }
    return sentence;
  });
}

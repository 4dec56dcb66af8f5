import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  RUN_FILE_VERSION,
  toRunFileJson,
  type RunWithSavedView,
  type SavedPlaybackPosition,
} from '../../../src/core/history/run-file-json.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import { RUN_FILE_LIMITS } from '../../../src/core/history/run-file-limits.js';
import type { ValidationProblem } from '../../../src/core/history/validation-problem.js';
import { formatFileWarnings, fileProblemWords } from '../../../src/i18n/catalogs/file-problems.js';
import { MAX_KV_COMMAND_LENGTH } from '../../../src/core/kv/command.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { Run, type RunData } from '../../../src/core/history/run.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import {
  DEFAULT_PLAYBACK_SPEED,
  PLAYBACK_SPEEDS,
} from '../../../src/app/store/state/playback-speeds.js';
import { COMMAND_EXAMPLES } from '../../support/command-examples.js';
import {
  arbitraryDocument,
  readOutcome,
  problemInAllLanguages,
  arbitrarySampleDocument,
} from '../../support/random-documents.js';
import { words } from '../../support/words.js';

const DEFAULT_VIEW: SavedPlaybackPosition = RUN_FILE_DEFAULTS.view;

/** Reads a value as a run; throws if it is not one. */
function read(value: unknown): RunWithSavedView {
  const result = parseScenario(value);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

function problemsIn(value: unknown): readonly ValidationProblem[] {
  const result = parseScenario(value);
  if (result.ok) throw new Error('nothing is wrong with it');
  return result.problems;
}

/** The only problem of a value. */
function problemIn(value: unknown): ValidationProblem {
  const problems = problemsIn(value);
  expect(problems).toHaveLength(1);
  return problems[0]!;
}

const viaJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('A run file', () => {
  it('is read back as the run and the view that were written', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(arbitraryDocument, (document) => {
        expect(read(viaJson(toRunFileJson(document.run, document.view)))).toEqual(document);
      }),
    );
  });

  it('replays to the same worlds after it is written and read', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(arbitraryDocument, ({ run, view }) => {
        const opened = SavedRunReplayer.of(read(toRunFileJson(run, view)).run).run;
        expect(opened.toData()).toEqual(run);
        expect(opened.branches.map(({ tip }) => tip.world)).toEqual(
          SavedRunReplayer.of(run).run.branches.map(({ tip }) => tip.world),
        );
      }),
      { numRuns: 20 },
    );
  });

  it('contains only the version and the seed when everything else is a default', () => {
    const { run, view } = { run: new Run({ seed: 5 }).toData(), view: DEFAULT_VIEW };
    expect(toRunFileJson(run, view)).toEqual({ raftarium: RUN_FILE_VERSION, seed: 5 });
    expect(read({ raftarium: RUN_FILE_VERSION, seed: 5 })).toEqual({ run, view });
  });

  it('leaves out values that equal the defaults, and still starts the same world', () => {
    const origin = {
      seed: 5,
      nodes: 3,
      preset: 'figure-2',
      settings: DEFAULT_SETTINGS,
      agenda: [],
    } as const;
    const document = toRunFileJson(new Run(origin).toData(), DEFAULT_VIEW);
    expect(document).toEqual({ raftarium: RUN_FILE_VERSION, seed: 5 });
    expect(createWorld(read(document).run.origin)).toEqual(createWorld(origin));
  });

  it('writes an action as one flat object with its time and command', () => {
    const run: RunData = {
      origin: { seed: 1, nodes: 5 },
      branches: [
        {
          name: 'mine',
          parent: null,
          fork: 0,
          events: 30,
          actions: [{ after: 12, timed: { at: 340, command: { do: 'kill', node: 'S2' } } }],
        },
      ],
    };
    expect(toRunFileJson(run, { ...DEFAULT_VIEW, events: 30 })).toEqual({
      raftarium: RUN_FILE_VERSION,
      seed: 1,
      cluster: { nodes: 5 },
      branches: [
        { name: 'mine', events: 30, actions: [{ after: 12, at: 340, do: 'kill', node: 'S2' }] },
      ],
      view: { events: 30 },
    });
  });

  it('rounds the time of the view down to 0.001 ms, and not again when it is saved twice', async () => {
    const { run } = read({ raftarium: RUN_FILE_VERSION, seed: 1 });
    const savedTime = (time: number) =>
      read(toRunFileJson(run, { ...DEFAULT_VIEW, time })).view.time;
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 1e7, noNaN: true }), (time) => {
        expect(time - savedTime(time)).toBeLessThan(0.001_01);
        expect(savedTime(time)).toBeGreaterThanOrEqual(Math.floor(time));
      }),
    );
    await fc.assert(
      fc.property(fc.nat(10_000_000), (thousandths) => {
        expect(savedTime(thousandths / 1000)).toBe(thousandths / 1000);
      }),
    );
  });

  it('has the same defaults as in version 1', () => {
    expect(DEFAULT_SETTINGS).toEqual({
      heartbeatInterval: 100,
      electionTimeout: [150, 300],
      latency: [10, 25],
      loss: 0,
    });
    expect(createWorld({ seed: 1 })).toMatchObject({ preset: 'figure-2' });
    expect(createWorld({ seed: 1 }).servers).toHaveLength(3);
    expect(RUN_FILE_DEFAULTS.view.speed).toBe(DEFAULT_PLAYBACK_SPEED);
    expect(RUN_FILE_LIMITS.speed).toEqual([PLAYBACK_SPEEDS[0], PLAYBACK_SPEEDS.at(-1)]);
  });
});

describe('docs/reference/run-file.md', () => {
  const page = readFileSync('docs/reference/run-file.md', 'utf8');
  const example: unknown = JSON.parse(/```json\n([\s\S]*?)```/.exec(page)?.[1] ?? '');

  it('has an example that opens at its saved view', () => {
    const { run, view } = read(example);
    const replay = SavedRunReplayer.of(run);
    expect(replay.run.branches.map(({ name, fork }) => [name, fork])).toEqual([
      [null, 0],
      ['S1 stays down', 88],
    ]);
    expect(view).toEqual({ branch: 1, events: 118, time: 712.5, speed: 0.02, selected: 'S1' });
    expect(runGeneratorToEnd(replay.findViewMoment(view)).world.time).toBeLessThanOrEqual(
      view.time,
    );
    expect(replay.difference).toBeNull();
  });

  it('lists every kind of command', () => {
    const kinds = [...page.matchAll(/^\| `"([a-z-]+)"`/gm)].map(([, kind = '']) => kind);
    expect(kinds.toSorted()).toEqual(Object.keys(COMMAND_EXAMPLES).toSorted());
  });

  it('lists only commands that a run file accepts', () => {
    const commands = Object.values(COMMAND_EXAMPLES);
    const agenda = commands.map((command) => ({ ...command, at: 1 }));
    const { run } = read({ raftarium: 6, seed: 1, agenda });
    expect(run.origin.agenda?.map(({ command }) => command)).toEqual(commands);
  });
});

/** A document with one action. */
const withAction = (action: object) => ({
  raftarium: RUN_FILE_VERSION,
  seed: 1,
  branches: [{ events: 9, actions: [{ after: 1, at: 1, ...action }] }],
});
const withBranches = (...branches: object[]) => ({
  raftarium: RUN_FILE_VERSION,
  seed: 1,
  branches,
});
const withView = (view: object) => ({
  raftarium: RUN_FILE_VERSION,
  seed: 1,
  branches: [{ events: 9 }],
  view,
});
const withCluster = (cluster: unknown) => ({ raftarium: RUN_FILE_VERSION, seed: 1, cluster });
const withRequest = (command: string) => withAction({ do: 'request', to: 'leader', command });
const withBranchCount = (count: number) =>
  withBranches({}, ...Array.from({ length: count - 1 }, () => ({ parent: 0 })));
const killActions = (count: number, first = 0) =>
  Array.from({ length: count }, (_, i) => ({ after: first + i, at: 0, do: 'kill', node: 'S1' }));

const wrongType = (path: string, expected: string) => ({ kind: 'wrong', path, expected });
const withSuggestion = (problem: object, nearest: string) => ({ ...problem, nearest });
const outOfRange = (path: string, least: number, most: number) => ({
  kind: 'out-of-range',
  path,
  least,
  most,
});
const actionPath = (field: string) => `branches[0].actions[0].${field}`;

describe('An invalid run file', () => {
  it.each([
    null,
    true,
    7,
    'raftarium',
    [],
    {},
    { raftarium: 0, seed: 1 },
    { raftarium: '1', seed: 1 },
  ])('is reported as not-a-run: %j', (value) => {
    expect(problemIn(value)).toEqual({ kind: 'not-a-run' });
  });

  it('is reported as newer when its version is unknown', () => {
    expect(problemIn({ raftarium: RUN_FILE_VERSION + 1 })).toEqual({
      kind: 'newer',
      version: RUN_FILE_VERSION + 1,
    });
  });

  it.each<readonly [unknown, object]>([
    [{ raftarium: RUN_FILE_VERSION }, wrongType('seed', 'whole-number')],
    [{ raftarium: RUN_FILE_VERSION, seed: 1.5 }, wrongType('seed', 'whole-number')],
    [withCluster([]), wrongType('cluster', 'object')],
    [withCluster({ preset: 'toString' }), wrongType('cluster.preset', 'preset')],
    [withCluster({ settings: 1 }), wrongType('cluster.settings', 'object')],
    [withCluster({ settings: { loss: '0' } }), wrongType('cluster.settings.loss', 'number')],
    [withCluster({ settings: { latency: [1] } }), wrongType('cluster.settings.latency', 'pair')],
    [
      withCluster({ settings: { latency: [1, '2'] } }),
      wrongType('cluster.settings.latency[1]', 'number'),
    ],
    [{ raftarium: RUN_FILE_VERSION, seed: 1, agenda: {} }, wrongType('agenda', 'list')],
    [{ raftarium: RUN_FILE_VERSION, seed: 1, agenda: [1] }, wrongType('agenda[0]', 'object')],
    [
      { raftarium: RUN_FILE_VERSION, seed: 1, agenda: [{ at: 1 }] },
      wrongType('agenda[0].do', 'action'),
    ],
    [withAction({ do: 'constructor' }), wrongType(actionPath('do'), 'action')],
    [
      withAction({ do: 'healall' }),
      withSuggestion(wrongType(actionPath('do'), 'action'), 'heal-all'),
    ],
    [withAction({ do: 'kill', node: 'S4' }), wrongType(actionPath('node'), 'node')],
    [withAction({ do: 'kill', node: 'leader' }), wrongType(actionPath('node'), 'node')],
    [withAction({ do: 'restart' }), wrongType(actionPath('node'), 'node')],
    [withAction({ do: 'time-out', node: 1 }), wrongType(actionPath('node'), 'node')],
    [
      withAction({ do: 'request', to: 'leader', command: 5 }),
      wrongType(actionPath('command'), 'command'),
    ],
    [
      withAction({ do: 'request', to: 'S9', command: 'GET x' }),
      wrongType(actionPath('to'), 'node-or-leader'),
    ],
    [withAction({ do: 'cut', from: 'S1', to: 'leader' }), wrongType(actionPath('to'), 'node')],
    [withAction({ do: 'heal', from: 'S0', to: 'S1' }), wrongType(actionPath('from'), 'node')],
    [withAction({ do: 'configure' }), wrongType(actionPath('settings'), 'object')],
    [withAction({ do: 'drop', exchange: '1' }), wrongType(actionPath('exchange'), 'whole-number')],
    [
      withAction({ do: 'duplicate', exchange: 0.5 }),
      wrongType(actionPath('exchange'), 'whole-number'),
    ],
    [withAction({ do: 'delay', exchange: 1 }), wrongType(actionPath('by'), 'whole-number')],
    [withAction({ do: 'kill', node: 'S1', at: 1.5 }), wrongType(actionPath('at'), 'whole-number')],
    [
      withAction({ do: 'kill', node: 'S1', after: null }),
      wrongType(actionPath('after'), 'whole-number'),
    ],
    [{ raftarium: RUN_FILE_VERSION, seed: 1, branches: {} }, wrongType('branches', 'list')],
    [withBranches(), wrongType('branches', 'branch')],
    [withBranches({ name: 1 }), wrongType('branches[0].name', 'text')],
    [withBranches({ events: '1' }), wrongType('branches[0].events', 'whole-number')],
    [withBranches({ parent: 0 }), wrongType('branches[0].parent', 'nothing')],
    [withView({ time: '1' }), wrongType('view.time', 'number')],
    [withView({ selected: 'S7' }), wrongType('view.selected', 'node')],
    [{ raftarium: RUN_FILE_VERSION, seed: 1, view: null }, wrongType('view', 'object')],
  ])('is reported with the path of a value of the wrong type: %j', (value, problem) => {
    expect(problemIn(value)).toEqual(problem);
  });

  it.each<readonly [unknown, object]>([
    [withCluster({ nodes: 0 }), outOfRange('cluster.nodes', 1, 9)],
    [withCluster({ nodes: 10 }), outOfRange('cluster.nodes', 1, 9)],
    [withAction({ do: 'kill', node: 'S1', at: -1 }), outOfRange(actionPath('at'), 0, 1e11)],
    [withAction({ do: 'kill', node: 'S1', at: 1e11 + 1 }), outOfRange(actionPath('at'), 0, 1e11)],
    [withAction({ do: 'delay', exchange: 1, by: -1 }), outOfRange(actionPath('by'), 0, 1e11)],
    [withAction({ do: 'drop', exchange: 1e9 + 1 }), outOfRange(actionPath('exchange'), 0, 1e9)],
    [
      withAction({ do: 'kill', node: 'S1', after: -1 }),
      outOfRange(actionPath('after'), 0, 10_000_000),
    ],
    [
      withAction({ do: 'kill', node: 'S1', after: 9 }),
      outOfRange('branches[0].events', 10, 10_000_000),
    ],
    [
      withBranches({ events: 9, actions: killActions(1, 4).concat(killActions(1, 4)) }),
      outOfRange('branches[0].actions[1].after', 5, 10_000_000),
    ],
    [withBranches({ fork: 1, events: 9 }), outOfRange('branches[0].fork', 0, 0)],
    [withBranches({}, {}), outOfRange('branches[1].parent', 0, 0)],
    [withBranches({}, { parent: 1 }, {}), outOfRange('branches[1].parent', 0, 0)],
    [
      withBranches({ events: 9 }, { parent: 0, fork: 10, events: 12 }),
      outOfRange('branches[1].fork', 0, 9),
    ],
    [
      withBranches({ events: 9 }, { parent: 0, fork: 5, events: 4 }),
      outOfRange('branches[1].events', 5, 10_000_000),
    ],
    [
      withBranches({ events: 9 }, { parent: 0, fork: 5, events: 9, actions: killActions(1, 4) }),
      outOfRange('branches[1].actions[0].after', 5, 10_000_000),
    ],
    [withView({ branch: 1 }), outOfRange('view.branch', 0, 0)],
    [withView({ events: 10 }), outOfRange('view.events', 0, 9)],
    [withView({ time: -0.5 }), outOfRange('view.time', 0, 1e11)],
    [withView({ speed: 0 }), outOfRange('view.speed', 0.001, 20)],
    [withView({ speed: 21 }), outOfRange('view.speed', 0.001, 20)],
  ])('is reported with the path of a value out of range: %j', (value, problem) => {
    expect(problemIn(value)).toEqual(problem);
  });

  it.each<readonly [object, object]>([
    [{ heartbeatInterval: 9 }, { setting: 'heartbeatInterval', least: 10, most: 10_000 }],
    [{ electionTimeout: [300, 150] }, { setting: 'electionTimeout', least: 10, most: 60_000 }],
    [{ latency: [1, 2.5] }, { setting: 'latency', least: 1, most: 500 }],
    [{ loss: 1 }, { setting: 'loss', least: 0, most: 0.9 }],
  ])(
    'is reported with the path of an invalid setting, in a cluster or an action: %j',
    (settings, problem) => {
      const [setting] = Object.keys(settings);
      for (const [value, path] of [
        [withCluster({ settings }), `cluster.settings.${setting}`],
        [withAction({ do: 'configure', settings }), actionPath(`settings.${setting}`)],
      ] as const) {
        expect(problemIn(value)).toEqual({ kind: 'setting', path, ...problem });
      }
    },
  );
});

const unknownField = (path: string, nearest: string | null) => ({ path, nearest });

describe('An unknown field', () => {
  it.each<readonly [unknown, object]>([
    [{ raftarium: RUN_FILE_VERSION, seed: 1, agendas: [] }, unknownField('agendas', 'agenda')],
    [withCluster({ node: 5 }), unknownField('cluster.node', 'nodes')],
    [
      withCluster({ settings: { heartbeat: 50 } }),
      unknownField('cluster.settings.heartbeat', 'heartbeatInterval'),
    ],
    [withCluster({ disks: [{ term: 3 }] }), unknownField('cluster.disks[0].term', 'currentTerm')],
    [withBranches({ events: 9, title: 'mine' }), unknownField('branches[0].title', null)],
    [withView({ sped: 1 }), unknownField('view.sped', 'speed')],
    [
      withAction({ do: 'request', node: 'S2', command: 'GET x' }),
      unknownField(actionPath('node'), 'to'),
    ],
    [
      withAction({ do: 'restart', node: 'S1', colour: 'red' }),
      unknownField(actionPath('colour'), null),
    ],
    [withAction({ do: 'meet', node: 'S1' }), unknownField(actionPath('node'), null)],
    [
      withAction({ do: 'cut', from: 'S1', to: 'S2', bothWays: true }),
      unknownField(actionPath('bothWays'), 'both'),
    ],
    [
      withAction({ do: 'configure', settings: { Loss: 0.5 } }),
      unknownField(actionPath('settings.Loss'), 'loss'),
    ],
    [
      { raftarium: RUN_FILE_VERSION, seed: 1, ['__proto__']: { a: 1 } },
      unknownField('__proto__', null),
    ],
  ])('is ignored and reported with a suggestion: %j', (value, ignored) => {
    expect(parseScenario(value)).toMatchObject({ ok: true, ignored: [ignored] });
  });

  it('is reported together with the other problems', () => {
    expect(problemsIn(withAction({ do: 'kill', nodes: 'S1' }))).toEqual([
      wrongType(actionPath('node'), 'node'),
      { kind: 'unknown', ...unknownField(actionPath('nodes'), 'node') },
    ]);
  });

  it('is not reported when the command itself is unknown', () => {
    expect(problemsIn(withAction({ do: 'fly', node: 'S1', to: 'S2' }))).toEqual([
      wrongType(actionPath('do'), 'action'),
    ]);
  });

  it('is reported with a shortened name without control characters', () => {
    const paths = ['a\nb\u009b1m', 'x'.repeat(1_000_000), ''].map((name) => {
      const result = parseScenario({ raftarium: RUN_FILE_VERSION, seed: 1, [name]: 1 });
      return result.ok && result.ignored?.[0]?.path;
    });
    expect(paths).toEqual(['"a b 1m"', `"${'x'.repeat(40)}…"`, '""']);
  });
});

it('The notes about ignored fields and a differing replay are shortened, and translated into both languages', () => {
  const ignored = Array.from('abcdefghijklmno', (path) => ({ path, nearest: null }));
  const difference = { time: 1806, events: 45, saved: 55 };
  const [en, zh] = [fileProblemWords.en, fileProblemWords.zh].map((words) =>
    formatFileWarnings(
      { ignored: [{ path: 'view.sped', nearest: 'speed' }, ...ignored], difference },
      words,
    ),
  );
  expect(en).toEqual([
    expect.stringMatching(/view\.sped \(did you mean "speed"\?\), a, b.*, k, and 4 more\.$/),
    fileProblemWords.en.differs('1,806', '45', '55'),
  ]);
  expect(zh).toHaveLength(2);
  expect(zh?.join('').replaceAll(/Raftarium|view\.sped|speed| ms/g, '')).not.toMatch(/[a-z]{2}/i);
  expect(formatFileWarnings({ ignored: [], difference: null }, fileProblemWords.en)).toEqual([]);
});

describe('A client’s command', () => {
  it.each(['MUL x 2', '', 'SET x', 'GET x y'])(
    'is rejected in actions, the agenda and disks if it is %j',
    (command) => {
      const request = { at: 1, do: 'request', command };
      expect(problemIn(withRequest(command))).toEqual(wrongType(actionPath('command'), 'command'));
      expect(problemIn({ raftarium: RUN_FILE_VERSION, seed: 1, agenda: [request] })).toEqual(
        wrongType('agenda[0].command', 'command'),
      );
      expect(problemIn(withCluster({ disks: [{ log: [{ term: 1, command }] }] }))).toEqual(
        wrongType('cluster.disks[0].log[0].command', 'command'),
      );
    },
  );

  it('keeps the author’s spelling', () => {
    expect(read(withRequest(' set x 5')).run.branches[0]?.actions[0]?.timed.command).toMatchObject({
      command: ' set x 5',
    });
  });

  it.each(['x = 5', 'SET x ＝ 5'])(
    'is normalized if the first releases could not parse it: %s',
    (written) => {
      expect(read(withRequest(written)).run.branches[0]?.actions[0]?.timed.command).toMatchObject({
        command: 'SET x = 5',
      });
    },
  );
});

describe('The initial disks', () => {
  const log = [
    { term: 1, command: 'SET a = 1' },
    { term: 2, command: 'SET b = 2' },
  ];

  it('accept a count of committed entries and terms up to 2^48', () => {
    const disks = [{ currentTerm: 2 ** 48, votedFor: null, log, committed: 2 }, { log }];
    const { run, view } = read(withCluster({ disks }));
    expect(run.origin.disks).toEqual([disks[0], { currentTerm: 0, votedFor: null, log }]);
    expect(read(viaJson(toRunFileJson(run, view)))).toEqual({ run, view });
    expect(problemIn(withCluster({ disks: [{ currentTerm: 2 ** 48 + 1 }] }))).toEqual(
      outOfRange('cluster.disks[0].currentTerm', 0, 2 ** 48),
    );
  });

  it('are rejected if committed entries are missing or differ between disks', () => {
    const other = [
      { term: 1, command: 'SET a = 1' },
      { term: 1, command: 'SET c = 3' },
    ];
    const problem = (committed: number) =>
      parseScenario(
        withCluster({
          disks: [
            { log, committed: 2 },
            { log: other, committed },
          ],
        }),
      );
    expect(problem(1).ok).toBe(true);
    expect(problem(2)).toMatchObject({
      problems: [wrongType('cluster.disks[1].committed', 'agreement')],
    });
    expect(problem(3)).toMatchObject({
      problems: [outOfRange('cluster.disks[1].committed', 0, 2)],
    });
  });
});

describe('Several problems', () => {
  it('are reported together, in the order of the file', () => {
    const agenda = [{ do: 'kill', node: 'S9' }, { at: 5, do: 'fly' }, 7];
    const value = {
      raftarium: RUN_FILE_VERSION,
      cluster: { nodes: 3, preset: 'x', settings: { loss: 2 } },
      agenda,
    };
    expect(problemsIn(value)).toEqual([
      wrongType('seed', 'whole-number'),
      wrongType('cluster.preset', 'preset'),
      { kind: 'setting', path: 'cluster.settings.loss', setting: 'loss', least: 0, most: 0.9 },
      wrongType('agenda[0].at', 'whole-number'),
      wrongType('agenda[0].node', 'node'),
      wrongType('agenda[1].do', 'action'),
      wrongType('agenda[2]', 'object'),
    ]);
  });

  it('are limited to the first 20', () => {
    const agenda = Array.from({ length: 10_000 }, () => 1);
    expect(problemsIn({ raftarium: RUN_FILE_VERSION, seed: 1, agenda })).toHaveLength(20);
  });
});

describe('A run file is rejected', () => {
  it('if a name has more than 200 characters', () => {
    const most = RUN_FILE_LIMITS.characters;
    const line = 'a'.repeat(most);
    const tooLong = { kind: 'too-many', of: 'characters', count: most + 1, most };
    expect(parseScenario(withBranches({ name: line })).ok).toBe(true);
    expect(problemIn(withBranches({ name: `${line}a` }))).toEqual({
      ...tooLong,
      path: 'branches[0].name',
    });
  });

  it('if a command has more than 40 characters', () => {
    const key = 'k'.repeat(MAX_KV_COMMAND_LENGTH - 'GET '.length);
    expect(parseScenario(withRequest(`GET ${key}`)).ok).toBe(true);
    expect(problemIn(withRequest(`GET ${key}k`))).toEqual({
      kind: 'too-many',
      of: 'characters',
      path: actionPath('command'),
      count: MAX_KV_COMMAND_LENGTH + 1,
      most: MAX_KV_COMMAND_LENGTH,
    });
  });

  it('if it has more than 200 branches', () => {
    const most = RUN_FILE_LIMITS.branches;
    expect(parseScenario(withBranchCount(most)).ok).toBe(true);
    const problem = { kind: 'too-many', path: 'branches', of: 'items', count: most + 1, most };
    expect(problemIn(withBranchCount(most + 1))).toEqual(problem);
  });

  it('if it has more than 10,000 actions, in one branch or in all', { tags: 'slow' }, () => {
    const most = RUN_FILE_LIMITS.actions;
    const problem = { kind: 'too-many', count: most + 1, most };
    const full = { events: most, actions: killActions(most) };
    expect(parseScenario(withBranches(full)).ok).toBe(true);
    expect(problemIn(withBranches({ actions: killActions(most + 1) }))).toEqual({
      ...problem,
      path: 'branches[0].actions',
      of: 'items',
    });
    expect(
      problemIn(withBranches(full, { parent: 0, events: 1, actions: killActions(1) })),
    ).toEqual({
      ...problem,
      path: 'branches',
      of: 'actions',
    });
    expect(
      problemIn({ raftarium: RUN_FILE_VERSION, seed: 1, agenda: killActions(most + 1) }),
    ).toEqual({
      ...problem,
      path: 'agenda',
      of: 'items',
    });
  });

  it('if it has more than 10,000,000 events, with shared events counted once', () => {
    const most = RUN_FILE_LIMITS.events;
    expect(parseScenario(withBranches({ events: most })).ok).toBe(true);
    expect(problemIn(withBranches({ events: most + 1 }))).toEqual({
      kind: 'too-long',
      events: most + 1,
      most,
    });
    const half = most / 2;
    const second = (events: number) =>
      withBranches({ events: half }, { parent: 0, fork: 9, events });
    expect(parseScenario(second(half + 9)).ok).toBe(true);
    expect(problemIn(second(half + 10))).toEqual({ kind: 'too-long', events: most + 1, most });
  });
});

/** Every place in a JSON value. */
function pathsIn(value: unknown, place: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [place];
  return [place, ...Object.entries(value).flatMap(([key, v]) => pathsIn(v, [...place, key]))];
}

/** Replaces the value at a place; undefined removes it. */
function replaceAt(value: unknown, [key, ...rest]: readonly string[], by: unknown): unknown {
  if (key === undefined) return by;
  const copy = (Array.isArray(value) ? [...value] : { ...(value as object) }) as Record<
    string,
    unknown
  >;
  copy[key] = replaceAt(copy[key], rest, by);
  return copy;
}

/** The result of reading a value. If it is a run, it must survive another round. */
function outcomeOf(value: unknown): string {
  const result = parseScenario(value);
  if (!result.ok) return readOutcome(result);
  const { run, view } = result.value;
  const again = read(viaJson(toRunFileJson(run, view)));
  return isDeepStrictEqual(again, read(toRunFileJson(run, view))) ? 'run' : 'another run';
}

const OUTCOMES = ['run', 'problem'];

describe('Reading a run file', () => {
  it('never throws for any JSON', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(OUTCOMES).toContain(outcomeOf(value));
      }),
    );
    await fc.assert(
      fc.property(
        fc.dictionary(fc.constantFrom<string[]>('seed', 'branches', 'view'), fc.jsonValue()),
        (rest) => {
          expect(OUTCOMES).toContain(outcomeOf({ raftarium: RUN_FILE_VERSION, seed: 1, ...rest }));
        },
      ),
    );
  });

  it('never throws when one value of a valid file is replaced', { tags: 'slow' }, async () => {
    const other = fc.oneof(
      fc.jsonValue(),
      fc.constantFrom(undefined, null, -1, 0.5, 1e15, Number.NaN, '', 'S9', 'toString', [], {}),
    );
    await fc.assert(
      fc.property(arbitrarySampleDocument, fc.nat(), other, ({ run, view }, where, by) => {
        const value = viaJson(toRunFileJson(run, view));
        const paths = pathsIn(value);
        const other = replaceAt(value, paths[where % paths.length]!, by);
        expect(OUTCOMES).toContain(outcomeOf(other));
      }),
      { numRuns: 200 },
    );
  });

  it('does not overflow the stack on deeply nested JSON', () => {
    let deep: unknown = 1;
    for (let i = 0; i < 100_000; i++) deep = [deep];
    expect(problemIn({ raftarium: RUN_FILE_VERSION, seed: 1, agenda: deep })).toEqual(
      wrongType('agenda[0]', 'object'),
    );
  });
});

describe('The message for a problem', () => {
  const { fileProblems } = words;

  it.each<readonly [ValidationProblem, string]>([
    [{ kind: 'not-a-run' }, fileProblems['not-a-run']],
    [{ kind: 'damaged' }, fileProblems.damaged],
    [{ kind: 'no-json', line: 3, column: 5 }, fileProblems.noJson(3, 5)],
    [{ kind: 'newer', version: 2 }, fileProblems.newer(2)],
    [{ kind: 'too-large', most: 5e6 }, fileProblems.tooLarge('5 MB')],
    [{ kind: 'too-large', most: 8e3 }, fileProblems.tooLarge('8 kB')],
    [
      { kind: 'wrong', path: 'agenda[3].command', expected: 'command' },
      fileProblems.wrong('agenda[3].command', fileProblems.expected.command),
    ],
    [
      { kind: 'unknown', path: 'agenda[0].node', nearest: 'to' },
      fileProblems.unknown('agenda[0].node', 'to'),
    ],
    [{ kind: 'unknown', path: 'colour', nearest: null }, fileProblems.unknown('colour', null)],
    [
      { kind: 'out-of-range', path: 'branches[0].events', least: 12, most: 1e6 },
      fileProblems.outOfRange('branches[0].events', '12', '1,000,000'),
    ],
    [
      { kind: 'out-of-range', path: 'view.branch', least: 0, most: 0 },
      fileProblems.wrong('view.branch', '0'),
    ],
    [
      { kind: 'setting', path: 'cluster.settings.loss', setting: 'loss', least: 0, most: 0.9 },
      fileProblems.wrong('cluster.settings.loss', fileProblems.settings.loss(0, 0.9)),
    ],
    [
      { kind: 'too-many', path: 'branches', of: 'actions', count: 10_001, most: 10_000 },
      fileProblems.tooMany.actions('branches', '10,001', '10,000'),
    ],
    [
      { kind: 'too-long', events: 1_000_001, most: 1e6 },
      fileProblems.tooLong('1,000,001', '1,000,000'),
    ],
  ])('includes its path and values: %j', (problem, sentence) => {
    expect(problemInAllLanguages(problem)[0]).toBe(sentence);
  });

  it('has no English words in Chinese, apart from names in the file', () => {
    const path = 'cluster';
    const all: ValidationProblem[] = [
      { kind: 'newer', version: 2 },
      { kind: 'damaged' },
      { kind: 'too-many', path, of: 'items', count: 2, most: 1 },
      { kind: 'setting', path, setting: 'latency', least: 1, most: 500 },
      { kind: 'wrong', path, expected: 'object' },
      { kind: 'unknown', path, nearest: null },
    ];
    for (const problem of all) {
      expect(problemInAllLanguages(problem)[1]?.replace(/cluster|Raftarium/, '')).not.toMatch(
        /[a-z]{2}/i,
      );
    }
  });
});

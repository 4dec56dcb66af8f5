import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  readDocument,
  toDocument,
  FIRST_VERSION,
  VERSION,
  type RunDocument,
  type View,
} from '../../../src/core/history/run-file.js';
import { bounds, usual } from '../../../src/core/history/run-schema.js';
import type { Problem } from '../../../src/core/history/schema.js';
import { notesSentences, problemWords } from '../../../src/i18n/catalogs/problems.js';
import { MAX_COMMAND_LENGTH } from '../../../src/core/kv/command.js';
import { Replay } from '../../../src/core/history/replay.js';
import { Run, type RunData } from '../../../src/core/history/run.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { defaultSettings } from '../../../src/core/simulation/settings.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { DEFAULT_SPEED, SPEEDS } from '../../../src/app/store/speeds.js';
import { examples } from '../../support/commands.js';
import { documents, ending, said, someDocument } from '../../support/documents.js';
import { words } from '../../support/words.js';

const atBeginning: View = usual.view;

/** Reads a value as a run; throws if it is not one. */
function read(value: unknown): RunDocument {
  const result = readDocument(value);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

function problemsIn(value: unknown): readonly Problem[] {
  const result = readDocument(value);
  if (result.ok) throw new Error('nothing is wrong with it');
  return result.problems;
}

/** The only problem of a value. */
function problemIn(value: unknown): Problem {
  const problems = problemsIn(value);
  expect(problems).toHaveLength(1);
  return problems[0]!;
}

const json = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('A run file', () => {
  it('is read back as the run and the view that were written', () => {
    fc.assert(
      fc.property(documents, (document) => {
        expect(read(json(toDocument(document.run, document.view)))).toEqual(document);
      }),
    );
  });

  it('replays to the same worlds after it is written and read', () => {
    fc.assert(
      fc.property(documents, ({ run, view }) => {
        const opened = Replay.of(read(toDocument(run, view)).run).run;
        expect(opened.data()).toEqual(run);
        expect(opened.branches.map(({ tip }) => tip.world)).toEqual(
          Replay.of(run).run.branches.map(({ tip }) => tip.world),
        );
      }),
      { numRuns: 20 },
    );
  });

  it('contains only the version and the seed when everything else is a default', () => {
    const { run, view } = { run: new Run({ seed: 5 }).data(), view: atBeginning };
    expect(toDocument(run, view)).toEqual({ raftarium: 1, seed: 5 });
    expect(read({ raftarium: 1, seed: 5 })).toEqual({ run, view });
  });

  it('leaves out values that equal the defaults, and still starts the same world', () => {
    const origin = {
      seed: 5,
      nodes: 3,
      preset: 'figure-2',
      settings: defaultSettings,
      agenda: [],
    } as const;
    const document = toDocument(new Run(origin).data(), atBeginning);
    expect(document).toEqual({ raftarium: 1, seed: 5 });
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
    expect(toDocument(run, { ...atBeginning, events: 30 })).toEqual({
      raftarium: 1,
      seed: 1,
      cluster: { nodes: 5 },
      branches: [
        { name: 'mine', events: 30, actions: [{ after: 12, at: 340, do: 'kill', node: 'S2' }] },
      ],
      view: { events: 30 },
    });
  });

  it('rounds the time of the view down to 0.001 ms, and not again when it is saved twice', () => {
    const { run } = read({ raftarium: 1, seed: 1 });
    const kept = (time: number) => read(toDocument(run, { ...atBeginning, time })).view.time;
    fc.assert(
      fc.property(fc.double({ min: 0, max: 1e7, noNaN: true }), (time) => {
        expect(time - kept(time)).toBeLessThan(0.001_01);
        expect(kept(time)).toBeGreaterThanOrEqual(Math.floor(time));
      }),
    );
    fc.assert(
      fc.property(fc.nat(10_000_000), (thousandths) => {
        expect(kept(thousandths / 1000)).toBe(thousandths / 1000);
      }),
    );
  });

  it('has the same defaults as in version 1', () => {
    expect(FIRST_VERSION).toBe(1);
    expect(defaultSettings).toEqual({
      heartbeatInterval: 100,
      electionTimeout: [150, 300],
      latency: [10, 25],
      loss: 0,
    });
    expect(createWorld({ seed: 1 })).toMatchObject({ preset: 'figure-2' });
    expect(createWorld({ seed: 1 }).servers).toHaveLength(3);
    expect(usual.view.speed).toBe(DEFAULT_SPEED);
    expect(bounds.speed).toEqual([SPEEDS[0], SPEEDS.at(-1)]);
  });
});

describe('docs/run-file.md', () => {
  const page = readFileSync('docs/run-file.md', 'utf8');
  const example: unknown = JSON.parse(/```json\n([\s\S]*?)```/.exec(page)?.[1] ?? '');

  it('has an example that opens at its saved view', () => {
    const { run, view } = read(example);
    const replay = Replay.of(run);
    expect(replay.run.branches.map(({ name, fork }) => [name, fork])).toEqual([
      [null, 0],
      ['S1 stays down', 88],
    ]);
    expect(view).toEqual({ branch: 1, events: 118, time: 712.5, speed: 0.02, selected: 'S1' });
    expect(atOnce(replay.look(view)).world.time).toBeLessThanOrEqual(view.time);
    expect(replay.difference).toBeNull();
  });

  it('lists every kind of command', () => {
    const kinds = [...page.matchAll(/^\| `"([a-z-]+)"`/gm)].map(([, kind = '']) => kind);
    expect(kinds.toSorted()).toEqual(Object.keys(examples).toSorted());
  });

  it('lists only commands that a run file accepts', () => {
    const commands = Object.values(examples);
    const agenda = commands.map((command) => ({ ...command, at: 1 }));
    const { run } = read({ raftarium: 1, seed: 1, agenda });
    expect(run.origin.agenda?.map(({ command }) => command)).toEqual(commands);
  });
});

/** A document with one action. */
const acting = (action: object) => ({
  raftarium: 1,
  seed: 1,
  branches: [{ events: 9, actions: [{ after: 1, at: 1, ...action }] }],
});
const course = (...branches: object[]) => ({ raftarium: 1, seed: 1, branches });
const looking = (view: object) => ({ raftarium: 1, seed: 1, branches: [{ events: 9 }], view });
const clustered = (cluster: unknown) => ({ raftarium: 1, seed: 1, cluster });
const asked = (command: string) => acting({ do: 'request', to: 'leader', command });
const branched = (count: number) =>
  course({}, ...Array.from({ length: count - 1 }, () => ({ parent: 0 })));
const deeds = (count: number, first = 0) =>
  Array.from({ length: count }, (_, i) => ({ after: first + i, at: 0, do: 'kill', node: 'S1' }));

const wrong = (path: string, expected: string) => ({ kind: 'wrong', path, expected });
const meant = (problem: object, nearest: string) => ({ ...problem, nearest });
const outside = (path: string, least: number, most: number) => ({
  kind: 'out-of-range',
  path,
  least,
  most,
});
const deed = (field: string) => `branches[0].actions[0].${field}`;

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
    expect(problemIn({ raftarium: VERSION + 1 })).toEqual({ kind: 'newer', version: VERSION + 1 });
  });

  it.each<readonly [unknown, object]>([
    [{ raftarium: 1 }, wrong('seed', 'whole-number')],
    [{ raftarium: 1, seed: 1.5 }, wrong('seed', 'whole-number')],
    [clustered([]), wrong('cluster', 'object')],
    [clustered({ preset: 'toString' }), wrong('cluster.preset', 'preset')],
    [clustered({ settings: 1 }), wrong('cluster.settings', 'object')],
    [clustered({ settings: { loss: '0' } }), wrong('cluster.settings.loss', 'number')],
    [clustered({ settings: { latency: [1] } }), wrong('cluster.settings.latency', 'pair')],
    [
      clustered({ settings: { latency: [1, '2'] } }),
      wrong('cluster.settings.latency[1]', 'number'),
    ],
    [{ raftarium: 1, seed: 1, agenda: {} }, wrong('agenda', 'list')],
    [{ raftarium: 1, seed: 1, agenda: [1] }, wrong('agenda[0]', 'object')],
    [{ raftarium: 1, seed: 1, agenda: [{ at: 1 }] }, wrong('agenda[0].do', 'deed')],
    [acting({ do: 'constructor' }), meant(wrong(deed('do'), 'deed'), 'configure')],
    [acting({ do: 'pauseall' }), meant(wrong(deed('do'), 'deed'), 'heal-all')],
    [acting({ do: 'kill', node: 'S4' }), wrong(deed('node'), 'node')],
    [acting({ do: 'kill', node: 'leader' }), wrong(deed('node'), 'node')],
    [acting({ do: 'restart' }), wrong(deed('node'), 'node')],
    [acting({ do: 'time-out', node: 1 }), wrong(deed('node'), 'node')],
    [acting({ do: 'request', to: 'leader', command: 5 }), wrong(deed('command'), 'command')],
    [acting({ do: 'request', to: 'S9', command: 'GET x' }), wrong(deed('to'), 'node-or-leader')],
    [acting({ do: 'cut', from: 'S1', to: 'leader' }), wrong(deed('to'), 'node')],
    [acting({ do: 'heal', from: 'S0', to: 'S1' }), wrong(deed('from'), 'node')],
    [acting({ do: 'configure' }), wrong(deed('settings'), 'object')],
    [acting({ do: 'drop', exchange: '1' }), wrong(deed('exchange'), 'whole-number')],
    [acting({ do: 'duplicate', exchange: 0.5 }), wrong(deed('exchange'), 'whole-number')],
    [acting({ do: 'delay', exchange: 1 }), wrong(deed('by'), 'whole-number')],
    [acting({ do: 'kill', node: 'S1', at: 1.5 }), wrong(deed('at'), 'whole-number')],
    [acting({ do: 'kill', node: 'S1', after: null }), wrong(deed('after'), 'whole-number')],
    [{ raftarium: 1, seed: 1, branches: {} }, wrong('branches', 'list')],
    [course(), wrong('branches', 'branch')],
    [course({ name: 1 }), wrong('branches[0].name', 'text')],
    [course({ events: '1' }), wrong('branches[0].events', 'whole-number')],
    [course({ parent: 0 }), wrong('branches[0].parent', 'nothing')],
    [looking({ time: '1' }), wrong('view.time', 'number')],
    [looking({ selected: 'S7' }), wrong('view.selected', 'node')],
    [{ raftarium: 1, seed: 1, view: null }, wrong('view', 'object')],
  ])('is reported with the path of a value of the wrong type: %j', (value, problem) => {
    expect(problemIn(value)).toEqual(problem);
  });

  it.each<readonly [unknown, object]>([
    [clustered({ nodes: 0 }), outside('cluster.nodes', 1, 9)],
    [clustered({ nodes: 10 }), outside('cluster.nodes', 1, 9)],
    [acting({ do: 'kill', node: 'S1', at: -1 }), outside(deed('at'), 0, 1e11)],
    [acting({ do: 'kill', node: 'S1', at: 1e11 + 1 }), outside(deed('at'), 0, 1e11)],
    [acting({ do: 'delay', exchange: 1, by: -1 }), outside(deed('by'), 0, 1e11)],
    [acting({ do: 'drop', exchange: 1e9 + 1 }), outside(deed('exchange'), 0, 1e9)],
    [acting({ do: 'kill', node: 'S1', after: -1 }), outside(deed('after'), 0, 10_000_000)],
    [acting({ do: 'kill', node: 'S1', after: 9 }), outside('branches[0].events', 10, 10_000_000)],
    [
      course({ events: 9, actions: deeds(1, 4).concat(deeds(1, 4)) }),
      outside('branches[0].actions[1].after', 5, 10_000_000),
    ],
    [course({ fork: 1, events: 9 }), outside('branches[0].fork', 0, 0)],
    [course({}, {}), outside('branches[1].parent', 0, 0)],
    [course({}, { parent: 1 }, {}), outside('branches[1].parent', 0, 0)],
    [course({ events: 9 }, { parent: 0, fork: 10, events: 12 }), outside('branches[1].fork', 0, 9)],
    [
      course({ events: 9 }, { parent: 0, fork: 5, events: 4 }),
      outside('branches[1].events', 5, 10_000_000),
    ],
    [
      course({ events: 9 }, { parent: 0, fork: 5, events: 9, actions: deeds(1, 4) }),
      outside('branches[1].actions[0].after', 5, 10_000_000),
    ],
    [looking({ branch: 1 }), outside('view.branch', 0, 0)],
    [looking({ events: 10 }), outside('view.events', 0, 9)],
    [looking({ time: -0.5 }), outside('view.time', 0, 1e11)],
    [looking({ speed: 0 }), outside('view.speed', 0.001, 20)],
    [looking({ speed: 21 }), outside('view.speed', 0.001, 20)],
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
        [clustered({ settings }), `cluster.settings.${setting}`],
        [acting({ do: 'configure', settings }), deed(`settings.${setting}`)],
      ] as const) {
        expect(problemIn(value)).toEqual({ kind: 'setting', path, ...problem });
      }
    },
  );
});

const unknown = (path: string, nearest: string | null) => ({ path, nearest });

describe('An unknown field', () => {
  it.each<readonly [unknown, object]>([
    [{ raftarium: 1, seed: 1, agendas: [] }, unknown('agendas', 'agenda')],
    [clustered({ node: 5 }), unknown('cluster.node', 'nodes')],
    [
      clustered({ settings: { heartbeat: 50 } }),
      unknown('cluster.settings.heartbeat', 'heartbeatInterval'),
    ],
    [clustered({ disks: [{ term: 3 }] }), unknown('cluster.disks[0].term', 'currentTerm')],
    [course({ events: 9, title: 'mine' }), unknown('branches[0].title', null)],
    [looking({ sped: 1 }), unknown('view.sped', 'speed')],
    [acting({ do: 'request', node: 'S2', command: 'GET x' }), unknown(deed('node'), 'to')],
    [acting({ do: 'restart', node: 'S1', colour: 'red' }), unknown(deed('colour'), null)],
    [acting({ do: 'meet', node: 'S1' }), unknown(deed('node'), null)],
    [
      acting({ do: 'cut', from: 'S1', to: 'S2', bothWays: true }),
      unknown(deed('bothWays'), 'both'),
    ],
    [acting({ do: 'configure', settings: { Loss: 0.5 } }), unknown(deed('settings.Loss'), 'loss')],
    [{ raftarium: 1, seed: 1, ['__proto__']: { a: 1 } }, unknown('__proto__', null)],
  ])('is ignored and reported with a suggestion: %j', (value, ignored) => {
    expect(readDocument(value)).toMatchObject({ ok: true, ignored: [ignored] });
  });

  it('is reported together with the other problems', () => {
    expect(problemsIn(acting({ do: 'kill', nodes: 'S1' }))).toEqual([
      wrong(deed('node'), 'node'),
      { kind: 'unknown', ...unknown(deed('nodes'), 'node') },
    ]);
  });

  it('is not reported when the command itself is unknown', () => {
    expect(problemsIn(acting({ do: 'fly', node: 'S1', to: 'S2' }))).toEqual([
      wrong(deed('do'), 'deed'),
    ]);
  });

  it('is reported with a shortened name without control characters', () => {
    const paths = ['a\nb\u009b1m', 'x'.repeat(1_000_000), ''].map((name) => {
      const result = readDocument({ raftarium: 1, seed: 1, [name]: 1 });
      return result.ok && result.ignored?.[0]?.path;
    });
    expect(paths).toEqual(['"a b 1m"', `"${'x'.repeat(40)}…"`, '""']);
  });
});

it('The notes about ignored fields and a differing replay are shortened, and translated into both languages', () => {
  const ignored = Array.from('abcdefghijklmno', (path) => ({ path, nearest: null }));
  const difference = { time: 1806, events: 45, saved: 55 };
  const [en, zh] = [problemWords.en, problemWords.zh].map((words) =>
    notesSentences(
      { ignored: [{ path: 'view.sped', nearest: 'speed' }, ...ignored], difference },
      words,
    ),
  );
  expect(en).toEqual([
    expect.stringMatching(/view\.sped \(did you mean "speed"\?\), a, b.*, k, and 4 more\.$/),
    problemWords.en.differs('1,806', '45', '55'),
  ]);
  expect(zh).toHaveLength(2);
  expect(zh?.join('').replaceAll(/Raftarium|view\.sped|speed| ms/g, '')).not.toMatch(/[a-z]{2}/i);
  expect(notesSentences({ ignored: [], difference: null }, problemWords.en)).toEqual([]);
});

describe('A client’s command', () => {
  it.each(['MUL x 2', '', 'SET x', 'GET x y'])(
    'is rejected in actions, the agenda and disks if it is %j',
    (command) => {
      const request = { at: 1, do: 'request', command };
      expect(problemIn(asked(command))).toEqual(wrong(deed('command'), 'command'));
      expect(problemIn({ raftarium: 1, seed: 1, agenda: [request] })).toEqual(
        wrong('agenda[0].command', 'command'),
      );
      expect(problemIn(clustered({ disks: [{ log: [{ term: 1, command }] }] }))).toEqual(
        wrong('cluster.disks[0].log[0].command', 'command'),
      );
    },
  );

  it('keeps the author’s spelling', () => {
    expect(read(asked(' set x 5')).run.branches[0]?.actions[0]?.timed.command).toMatchObject({
      command: ' set x 5',
    });
  });

  it.each(['x = 5', 'SET x ＝ 5'])(
    'is normalized if the first releases could not parse it: %s',
    (written) => {
      expect(read(asked(written)).run.branches[0]?.actions[0]?.timed.command).toMatchObject({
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
    const { run, view } = read(clustered({ disks }));
    expect(run.origin.disks).toEqual([disks[0], { currentTerm: 0, votedFor: null, log }]);
    expect(read(json(toDocument(run, view)))).toEqual({ run, view });
    expect(problemIn(clustered({ disks: [{ currentTerm: 2 ** 48 + 1 }] }))).toEqual(
      outside('cluster.disks[0].currentTerm', 0, 2 ** 48),
    );
  });

  it('are rejected if committed entries are missing or differ between disks', () => {
    const other = [
      { term: 1, command: 'SET a = 1' },
      { term: 1, command: 'SET c = 3' },
    ];
    const problem = (committed: number) =>
      readDocument(
        clustered({
          disks: [
            { log, committed: 2 },
            { log: other, committed },
          ],
        }),
      );
    expect(problem(1).ok).toBe(true);
    expect(problem(2)).toMatchObject({
      problems: [wrong('cluster.disks[1].committed', 'agreement')],
    });
    expect(problem(3)).toMatchObject({ problems: [outside('cluster.disks[1].committed', 0, 2)] });
  });
});

describe('Several problems', () => {
  it('are reported together, in the order of the file', () => {
    const agenda = [{ do: 'kill', node: 'S9' }, { at: 5, do: 'fly' }, 7];
    const value = {
      raftarium: 1,
      cluster: { nodes: 3, preset: 'x', settings: { loss: 2 } },
      agenda,
    };
    expect(problemsIn(value)).toEqual([
      wrong('seed', 'whole-number'),
      wrong('cluster.preset', 'preset'),
      { kind: 'setting', path: 'cluster.settings.loss', setting: 'loss', least: 0, most: 0.9 },
      wrong('agenda[0].at', 'whole-number'),
      wrong('agenda[0].node', 'node'),
      wrong('agenda[1].do', 'deed'),
      wrong('agenda[2]', 'object'),
    ]);
  });

  it('are limited to the first 20', () => {
    const agenda = Array.from({ length: 10_000 }, () => 1);
    expect(problemsIn({ raftarium: 1, seed: 1, agenda })).toHaveLength(20);
  });
});

describe('A run file is rejected', () => {
  it('if a name has more than 200 characters', () => {
    const most = bounds.characters;
    const line = 'a'.repeat(most);
    const tooLong = { kind: 'too-many', of: 'characters', count: most + 1, most };
    expect(readDocument(course({ name: line })).ok).toBe(true);
    expect(problemIn(course({ name: `${line}a` }))).toEqual({
      ...tooLong,
      path: 'branches[0].name',
    });
  });

  it('if a command has more than 40 characters', () => {
    const key = 'k'.repeat(MAX_COMMAND_LENGTH - 'GET '.length);
    expect(readDocument(asked(`GET ${key}`)).ok).toBe(true);
    expect(problemIn(asked(`GET ${key}k`))).toEqual({
      kind: 'too-many',
      of: 'characters',
      path: deed('command'),
      count: MAX_COMMAND_LENGTH + 1,
      most: MAX_COMMAND_LENGTH,
    });
  });

  it('if it has more than 200 branches', () => {
    const most = bounds.branches;
    expect(readDocument(branched(most)).ok).toBe(true);
    const problem = { kind: 'too-many', path: 'branches', of: 'items', count: most + 1, most };
    expect(problemIn(branched(most + 1))).toEqual(problem);
  });

  it('if it has more than 10,000 actions, in one branch or in all', () => {
    const most = bounds.actions;
    const problem = { kind: 'too-many', count: most + 1, most };
    const full = { events: most, actions: deeds(most) };
    expect(readDocument(course(full)).ok).toBe(true);
    expect(problemIn(course({ actions: deeds(most + 1) }))).toEqual({
      ...problem,
      path: 'branches[0].actions',
      of: 'items',
    });
    expect(problemIn(course(full, { parent: 0, events: 1, actions: deeds(1) }))).toEqual({
      ...problem,
      path: 'branches',
      of: 'actions',
    });
    expect(problemIn({ raftarium: 1, seed: 1, agenda: deeds(most + 1) })).toEqual({
      ...problem,
      path: 'agenda',
      of: 'items',
    });
  });

  it('if it has more than 10,000,000 events, with shared events counted once', () => {
    const most = bounds.events;
    expect(readDocument(course({ events: most })).ok).toBe(true);
    expect(problemIn(course({ events: most + 1 }))).toEqual({
      kind: 'too-long',
      events: most + 1,
      most,
    });
    const half = most / 2;
    const second = (events: number) => course({ events: half }, { parent: 0, fork: 9, events });
    expect(readDocument(second(half + 9)).ok).toBe(true);
    expect(problemIn(second(half + 10))).toEqual({ kind: 'too-long', events: most + 1, most });
  });
});

/** Every place in a JSON value. */
function placesIn(value: unknown, place: readonly string[] = []): (readonly string[])[] {
  if (typeof value !== 'object' || value === null) return [place];
  return [place, ...Object.entries(value).flatMap(([key, v]) => placesIn(v, [...place, key]))];
}

/** Replaces the value at a place; undefined removes it. */
function replaced(value: unknown, [key, ...rest]: readonly string[], by: unknown): unknown {
  if (key === undefined) return by;
  const copy = (Array.isArray(value) ? [...value] : { ...(value as object) }) as Record<
    string,
    unknown
  >;
  copy[key] = replaced(copy[key], rest, by);
  return copy;
}

/** The result of reading a value. If it is a run, it must survive another round. */
function endingOf(value: unknown): string {
  const result = readDocument(value);
  if (!result.ok) return ending(result);
  const { run, view } = result.value;
  const again = read(json(toDocument(run, view)));
  return isDeepStrictEqual(again, read(toDocument(run, view))) ? 'run' : 'another run';
}

const ENDINGS = ['run', 'problem'];

describe('Reading a run file', () => {
  it('never throws for any JSON', () => {
    fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(ENDINGS).toContain(endingOf(value));
      }),
    );
    fc.assert(
      fc.property(
        fc.dictionary(fc.constantFrom('seed', 'branches', 'view'), fc.jsonValue()),
        (rest) => {
          expect(ENDINGS).toContain(endingOf({ raftarium: 1, seed: 1, ...rest }));
        },
      ),
    );
  });

  it('never throws when one value of a valid file is replaced', () => {
    const other = fc.oneof(
      fc.jsonValue(),
      fc.constantFrom(undefined, null, -1, 0.5, 1e15, Number.NaN, '', 'S9', 'toString', [], {}),
    );
    fc.assert(
      fc.property(someDocument, fc.nat(), other, ({ run, view }, where, by) => {
        const value = json(toDocument(run, view));
        const places = placesIn(value);
        const other = replaced(value, places[where % places.length]!, by);
        expect(ENDINGS).toContain(endingOf(other));
      }),
      { numRuns: 200 },
    );
  });

  it('does not overflow the stack on deeply nested JSON', () => {
    let deep: unknown = 1;
    for (let i = 0; i < 100_000; i++) deep = [deep];
    expect(problemIn({ raftarium: 1, seed: 1, agenda: deep })).toEqual(
      wrong('agenda[0]', 'object'),
    );
  });
});

describe('The message for a problem', () => {
  const { problems } = words;

  it.each<readonly [Problem, string]>([
    [{ kind: 'not-a-run' }, problems['not-a-run']],
    [{ kind: 'damaged' }, problems.damaged],
    [{ kind: 'no-json', line: 3, column: 5 }, problems.noJson(3, 5)],
    [{ kind: 'newer', version: 2 }, problems.newer(2)],
    [{ kind: 'too-large', most: 5e6 }, problems.tooLarge('5 MB')],
    [{ kind: 'too-large', most: 8e3 }, problems.tooLarge('8 kB')],
    [
      { kind: 'wrong', path: 'agenda[3].command', expected: 'command' },
      problems.wrong('agenda[3].command', problems.expected.command),
    ],
    [
      { kind: 'unknown', path: 'agenda[0].node', nearest: 'to' },
      problems.unknown('agenda[0].node', 'to'),
    ],
    [{ kind: 'unknown', path: 'colour', nearest: null }, problems.unknown('colour', null)],
    [
      { kind: 'out-of-range', path: 'branches[0].events', least: 12, most: 1e6 },
      problems.outOfRange('branches[0].events', '12', '1,000,000'),
    ],
    [
      { kind: 'out-of-range', path: 'view.branch', least: 0, most: 0 },
      problems.wrong('view.branch', '0'),
    ],
    [
      { kind: 'setting', path: 'cluster.settings.loss', setting: 'loss', least: 0, most: 0.9 },
      problems.wrong('cluster.settings.loss', problems.settings.loss(0, 0.9)),
    ],
    [
      { kind: 'too-many', path: 'branches', of: 'actions', count: 10_001, most: 10_000 },
      problems.tooMany.actions('branches', '10,001', '10,000'),
    ],
    [
      { kind: 'too-long', events: 1_000_001, most: 1e6 },
      problems.tooLong('1,000,001', '1,000,000'),
    ],
  ])('includes its path and values: %j', (problem, sentence) => {
    expect(said(problem)[0]).toBe(sentence);
  });

  it('has no English words in Chinese, apart from names in the file', () => {
    const path = 'cluster';
    const all: Problem[] = [
      { kind: 'newer', version: 2 },
      { kind: 'damaged' },
      { kind: 'too-many', path, of: 'items', count: 2, most: 1 },
      { kind: 'setting', path, setting: 'latency', least: 1, most: 500 },
      { kind: 'wrong', path, expected: 'object' },
      { kind: 'unknown', path, nearest: null },
    ];
    for (const problem of all) {
      expect(said(problem)[1]?.replace(/cluster|Raftarium/, '')).not.toMatch(/[a-z]{2}/i);
    }
  });
});

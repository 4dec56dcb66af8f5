// @module-tag slow
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { runScenarioCommand } from '../../../src/node/cli/scenario-command.js';
import { LESSON_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { SCENARIO_NAMES } from '../../../src/teaching/scenarios/scenario-names.js';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { formatRunFile } from '../../../src/formats/run-file.js';
import { openScenario } from '../../../src/app/features/course/scenarios/open-scenario.js';
import { CHALLENGE_SOLUTIONS, type Solution } from '../../support/challenge-solutions.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { words } from '../../support/words.js';

const { wrong, expected, noJson } = words.fileProblems;

const page = readFileSync('docs/reference/scenarios.md', 'utf8');
const [example = '', printed = ''] = [...page.matchAll(/```json\n([\s\S]*?)```/g)].map(
  ([, text]) => text ?? '',
);

const folder = mkdtempSync(join(tmpdir(), 'raftarium-scenario-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a file and returns its name. */
function file(content: unknown, name = 'leader-crash.json'): string {
  const path = join(folder, name);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

/** The program's output and exit code. */
async function run(...args: string[]) {
  const lines: string[] = [];
  const errors: string[] = [];
  const code = await runScenarioCommand(args, {
    out: (line) => lines.push(line),
    err: (line) => errors.push(line),
  });
  return { code, lines, errors };
}

/** The same through npm, in a separate process. */
const npm = (...args: string[]) =>
  promisify(execFile)('npm', ['run', '-s', 'scenario', '--', ...args]);

const parsed = (lines: readonly string[]) =>
  lines.map((line) => JSON.parse(line) as Record<string, unknown>);

describe('npm run scenario', () => {
  it('plays the documented example, and prints what is documented', async () => {
    const { code, lines, errors } = await run(file(example));
    expect(code).toBe(0);
    expect(errors[0]).toMatch(/: 4 of 4 expectations met, in \d+ events up to 1000 ms\.$/);
    expect(lines).toEqual(expect.arrayContaining(printed.trim().split('\n')));
  });

  it('prints every event in order, then every expectation, one per line', async () => {
    const lines = parsed((await run('leader-crash')).lines);
    const events = lines.filter((line) => 'kind' in line);
    expect(events.map(({ event }) => event)).toEqual(events.map((_, i) => i));
    const times = events.map(({ at }) => at as number);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    const kinds = new Set(events.map(({ kind }) => kind));
    expect(kinds).toEqual(new Set(['start', 'timer', 'message', 'command']));
    const outcomes = lines.slice(events.length);
    expect(outcomes).toHaveLength(5);
    expect(outcomes.every(({ outcome }) => outcome === 'met')).toBe(true);
    expect(lines.find(({ kind }) => kind === 'message')).toMatchObject({
      message: { from: 'S3', path: '/request_vote', leg: 'request' },
    });
    expect(lines.findLast(({ kind }) => kind === 'command')).toMatchObject({
      by: 'script',
      command: { do: 'restart', node: 'S3' },
    });
  });

  it('exits with 1 and names the expectation when one is missed', async () => {
    const expectation = { at: 100, leader: 'S1' };
    const { code, lines, errors } = await run(
      file({ raftarium: 1, seed: 1, expect: [expectation] }),
    );
    expect(code).toBe(1);
    expect(parsed(lines).at(-1)).toMatchObject({ expect: expectation, outcome: 'missed' });
    expect(errors[0]).toMatch(/: 0 of 1 expectation met/);
  });

  it('plays up to the time given by --until', async () => {
    const until = await run(file({ raftarium: 1, seed: 1 }), '--until', '1500');
    expect(until.code).toBe(0);
    expect(parsed(until.lines).at(-1)?.['at']).toBeGreaterThan(1400);
    expect((await run(file({ raftarium: 1, seed: 1 }))).lines).toHaveLength(1);
  });

  it('reports every problem in a file with its path', async () => {
    const path = file({
      raftarium: 1,
      seed: 1,
      agenda: [{ at: 1, do: 'kill', node: 'S4' }],
      expect: [{ by: 900, leader: 'S2', term: 'two' }, { committed: 'SET x = 5' }],
    });
    const { code, lines, errors } = await run(path);
    expect([code, lines]).toEqual([2, []]);
    expect(errors).toEqual([
      `${path}: ${wrong('agenda[0].node', expected.node)}`,
      `${path}: ${wrong('expect[0].term', expected.amount)}`,
      `${path}: ${wrong('expect[1]', expected.when)}`,
    ]);
  });

  it('reports the line and column of a JSON error', async () => {
    const path = file('{\n  "raftarium": 1\n  "seed": 1\n}\n');
    expect(await run(path)).toMatchObject({
      code: 2,
      errors: [`${path}: ${noJson(3, 3, 'missing-comma')}`],
    });
  });

  it.each([
    [['nowhere.json'], /^nowhere\.json: there is no file or scenario with this name/],
    [[], /^Which scenario\?/],
    [['figure-7', 'figure-8'], /^Which scenario\?/],
    [['figure-7', '--until', 'noon'], /^--until must be a whole number of ms, at most 600000\.$/],
    [['--fast'], /--fast/],
  ])('exits with 2 and explains the invalid arguments %j', async (args, sentence) => {
    const { code, lines, errors } = await run(...args);
    expect([code, lines]).toEqual([2, []]);
    expect(errors.join('\n')).toMatch(sentence);
  });

  it('says where a run differs from what was saved', async () => {
    const actions = [{ after: 0, at: 0, do: 'kill', node: 'S1' }];
    const { code, errors } = await run(
      file({ raftarium: 1, seed: 1, cluster: { nodes: 1 }, branches: [{ events: 900, actions }] }),
    );
    expect(code).toBe(0);
    expect(errors[0]).toContain(words.fileProblems.differs('0', '1', '900'));
  });

  it.each([
    [
      { agendas: [], cluster: { colour: 'red' } },
      'cluster.colour, agendas (did you mean "agenda"?).',
    ],
    [{ expects: [{ by: 5, leader: 'any' }] }, 'expects (did you mean "expect"?)'],
    [{ expect: [{ by: 900, leader: 'any', trem: 9 }] }, 'expect[0].trem (did you mean "term"?)'],
    [{ cluster: { leader: 'S9' } }, 'ignores them: cluster.leader'],
    [{ title: 'A \uFFFD B' }, 'Save the file as UTF-8'],
  ])('plays nothing and exits with 2 if it cannot use all of %j', async (fields, sentence) => {
    expect(await run(file({ raftarium: 1, seed: 1, ...fields }))).toMatchObject({
      code: 2,
      errors: [expect.stringContaining(sentence), expect.stringContaining('nothing was checked')],
    });
  });

  it('refuses a field that appears twice in one object, but not one in a text or another object', async () => {
    const start = String.raw`{"raftarium":16,"seed":1,"title":"\"seed\": } \\","expect":[{"at":5,"leader":null},{"at":6,"leader":null}]`;
    expect((await run(file(`${start}}`))).code).toBe(0);
    expect(await run(file(`${start},\n"expect" : []}`))).toMatchObject({
      code: 2,
      errors: [expect.stringContaining('Line 2: "expect" appears twice')],
    });
  });

  it('plays a run with impossible disks, and warns with the problem’s location', async () => {
    const disks = [{ log: [1, 3, 2] }, { currentTerm: 3 }];
    const { code, errors } = await run(file({ raftarium: 1, seed: 1, cluster: { disks } }));
    expect(code).toBe(0);
    expect(errors[1]).toContain(
      words.fileProblems.disks.fallingTerm('cluster.disks[0].log[2]', 'S1', 3, 2),
    );
  });

  it('prints help with --help', async () => {
    expect(await run('--help')).toMatchObject({ code: 0, errors: [] });
  });

  it('lists the library with --list', async () => {
    expect((await run('--list')).lines.join('\n').split('\n')).toEqual([...SCENARIO_NAMES]);
  });

  it('gives the same output and exit codes through npm', async () => {
    const { stdout, stderr } = await npm(file(example));
    expect(stdout.trim().split('\n')).toEqual((await run(file(example))).lines);
    expect(stderr).toMatch(/4 of 4 expectations met/);
    await expect(npm('nowhere.json')).rejects.toMatchObject({ code: 2 });
  }, 120_000);
});

describe('The stops in docs/reference/scenarios.md', () => {
  const stops = /```json\n(\{\s*"stops"[\s\S]*?)```/.exec(page)?.[1] ?? '';
  const plain = JSON.parse(example) as object;
  const scenario = { ...plain, ...(JSON.parse(stops) as object) };

  it('meet their expectations, and do not change the JSON output', async () => {
    const { code, lines } = await run(file(scenario));
    expect({ code, lines }).toEqual({ code: 0, lines: (await run(file(plain))).lines });
  });

  it('are reported when an expectation fails', async () => {
    const end = { at: 5000, title: 'S3 leads.', expect: [{ leader: 'S3' }] };
    const { code, lines, errors } = await run(file({ ...scenario, end }));
    expect({ code, lines }).toEqual({ code: 1, lines: (await run(file(plain))).lines });
    expect(errors.at(-1)).toContain('{"at":5000,"leader":"S3"}');
  });
});

describe('The check of a lesson’s buttons', () => {
  const { faults, faultAt } = words.fileProblems;
  const actions = [
    { after: 4, at: 210, do: 'request', to: 'leader', command: 'SET x = 5' },
    { after: 5, at: 210, do: 'kill', node: 'S3' },
    { after: 14, at: 441, do: 'restart', node: 'S3' },
  ];
  const check = (steps: readonly object[]) =>
    run(file({ raftarium: 1, seed: 138035, branches: [{ events: 19, actions }], steps }));

  it.each([
    ['more-actions', { do: 'Send SET x = 5', until: { at: 210 } }],
    ['other-action', { do: 'Restart S3' }],
    ['other-action', { do: '重启 S3', until: { at: 473 } }],
  ] as const)('warns of %s in %j, and exits with 0', async (fault, step) => {
    const { code, errors } = await check([step]);
    expect(errors.at(-2)).toContain(faultAt(null, 1, faults[fault]));
    expect(errors.at(-1)).toContain('1 step, 1 warning.');
    expect(code).toBe(0);
  });

  it('accepts custom labels', async () => {
    const { errors } = await check([{ do: 'Write' }, { do: 'Crash S3' }, { do: 'Bring it back' }]);
    expect(errors.at(-1)).toContain('no problems');
  });

  it.each(Object.keys(LESSON_LOADERS))('accepts the lesson %s', async (name) => {
    const { errors } = await run(`src/teaching/scenarios/lessons/${name}.json`);
    expect(errors.join('\n')).toContain('no problems');
  });
});

const { steps: SOLUTION, by: SOLVED_BY } = CHALLENGE_SOLUTIONS['two-leaders'];

it.each<[string, Solution['steps'], number]>([
  ['is solved', SOLUTION, 0],
  ['is not solved', [], 1],
  [
    'does not count, because it edits a rule',
    [...SOLUTION, [0, { do: 'edit', edits: { vote: 'true' } }]],
    1,
  ],
])('says when a built-in challenge %s, as the page does', async (sentence, steps, exitCode) => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(page, 'two-leaders');
  for (const [at, command] of steps) {
    page.seekBy(Math.max(0, at - page.playhead().time));
    page.dispatch(command);
  }
  page.seekBy(SOLVED_BY - page.playhead().time);
  const { code, errors } = await run(file(formatRunFile(toRunDocument(page))));
  expect(errors.at(-1)).toContain(sentence);
  expect(code).toBe(exitCode);
});

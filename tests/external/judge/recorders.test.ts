// @module-tag slow
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformWithOxc } from 'vite';
import { describe, expect, it } from 'vitest';
import { judgeTrace } from '../../../src/external/judge/judge-trace.js';
import { judgeTexts, parseTraceTexts, summarizeFindings } from '../../support/traces.js';

/*
 * Tries the recorders in `docs`. Programs in `recorders` use them to tell the same story: S3 votes for
 * two candidates, then stores entries from one of them. Languages that are not installed are skipped.
 */

/** The commands for each language. The first also shows whether it is installed. */
const LANGUAGES = {
  'recorder.py': ['python3 story.py'],
  'recorder.ts': ['node raft.js'],
  'recorder.rs': ['rustc --edition 2021 story.rs', './story'],
  'Recorder.java': ['javac -encoding UTF-8 Recorder.java Story.java', 'java Story'],
} as const;

/** The commands that build the tests of `suite.ts` in each language, and the one that runs them. */
const SUITES = {
  'recorder.py': { build: [], run: 'python3 suite.py' },
  'recorder.ts': { build: [], run: 'node suite.js' },
  'recorder.rs': { build: ['rustc --edition 2021 suite.rs'], run: './suite' },
  'Recorder.java': {
    build: ['javac -encoding UTF-8 Recorder.java Story.java Suite.java'],
    run: 'java Suite',
  },
} as const;

/** A text with every character that is special in JSON or in a language's output. */
const TEXT = '"\\ \n\t\0\u001B[31m é 服 \u2028 \' {a: 1}, (b)';

/** Commands that are not plain text, as in the programs called `awkward`, with their expected form. */
const UNUSUAL_VALUES = {
  'recorder.py': {
    programs: ['python3 awkward.py'],
    commands: [
      TEXT,
      TEXT,
      String.raw`\xff`,
      { kind: 'PUT', key: TEXT, value: [1, 2] },
      { GET: 'inf' },
    ],
  },
  'recorder.ts': {
    programs: ['node awkward.js'],
    commands: [TEXT, { key: TEXT, value: '1' }, [1, 2], { a: 1 }],
  },
  'recorder.rs': {
    programs: ['rustc --edition 2021 awkward.rs', './awkward'],
    commands: [
      { Put: { key: TEXT, value: -1 } },
      { Append: [TEXT, [1, 2]] },
      { Get: TEXT },
      { Wait: 'inf' },
      'Stop',
    ],
  },
  'Recorder.java': {
    programs: ['javac -encoding UTF-8 Recorder.java Story.java Awkward.java', 'java Awkward'],
    commands: [TEXT, { kind: 'PUT', key: TEXT, value: [1, 2] }, [1], 'NaN'],
  },
} as const;

/** Runs the programs one after the other, and returns their common recording. */
async function record(name: string, programs: readonly string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-recorder-'));
  try {
    cpSync('tests/external/judge/recorders', folder, { recursive: true });
    cpSync(join('docs', name), join(folder, name));
    if (name.endsWith('.ts')) {
      writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
      for (const file of ['raft', 'recorder', 'awkward', 'suite']) {
        const text = readFileSync(join(folder, `${file}.ts`), 'utf8');
        writeFileSync(
          join(folder, `${file}.js`),
          (await transformWithOxc(text, `${file}.ts`)).code,
        );
      }
    }
    for (const program of programs) {
      const [command = '', ...args] = program.split(' ');
      execFileSync(command, args, { cwd: folder });
    }
    return readFileSync(join(folder, 'run.ndjson'), 'utf8');
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const canRun = ([first = '']: readonly string[]): boolean =>
  spawnSync(first.split(' ')[0] ?? '', ['--version']).status === 0;

describe.each(Object.entries(LANGUAGES))('%s', (file, programs) => {
  const isInstalled = canRun(programs);

  it.runIf(isInstalled)(
    'writes two clusters, in each of which the judge finds the double vote',
    async () => {
      const text = await record(file, [...programs, programs.at(-1)!]);
      expect(summarizeFindings(judgeTexts(text))).toEqual([
        '7 S3 request-vote-2',
        '17 S3 request-vote-2',
      ]);
      expect(parseTraceTexts(text).recordings).toHaveLength(2);
      const last = parseTraceTexts(text).recordings[0]?.steps.at(-1);
      expect(last).toMatchObject({ node: 'S3', peer: 'S2', reply: { success: true } });
      const { role, votedFor, commitIndex, log } = last!.state;
      expect([role, votedFor, commitIndex, ...log!]).toEqual([
        'follower',
        'S1',
        0,
        { term: 1, command: 'say "x"' },
      ]);
    },
  );

  it.runIf(isInstalled)(
    'accuses only a forgetful server in tests with late replies, in sequence and in parallel',
    async () => {
      const { build, run } = SUITES[file as keyof typeof SUITES];
      const correct = [run, `${run} parallel`];
      const text = await record(file, [...build, ...correct, `${run} parallel forgetful`]);
      const trace = parseTraceTexts(text);
      const { recordings } = trace;
      expect(recordings.map(({ steps }) => steps.length)).toEqual(
        Array.from({ length: 4 * correct.length + 4 }, () => 18),
      );
      const { findings, unchecked } = judgeTrace(trace);
      const kinds = recordings.map(
        ({ steps }) => findings.findLast(({ step }) => steps.includes(step))?.divergence.kind,
      );
      expect([unchecked, kinds]).toEqual([
        [],
        recordings.map((_, i) => (i < 4 * correct.length ? undefined : 'vote-forgotten')),
      ]);
    },
  );

  it.runIf(isInstalled)(
    'writes valid JSON for unusual commands, and keeps their field names',
    async () => {
      const { programs: awkward, commands } = UNUSUAL_VALUES[file as keyof typeof UNUSUAL_VALUES];
      const text = await record(file, awkward);
      const lines = text
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as { ev: string; req: unknown });
      expect(lines.flatMap(({ ev, req }) => (ev === 'command' ? [req] : []))).toEqual(commands);
      const { unread, recordings } = parseTraceTexts(text);
      expect(unread).toEqual([]);
      const last = recordings[0]?.steps.findLast(({ event }) => event === 'command');
      expect(last).toMatchObject({
        node: 'S1',
        state: { role: 'leader', currentTerm: 1, votedFor: 'S1' },
      });
      expect(last?.state.log).toHaveLength(commands.length);
      // The program in TypeScript records copies of its server.
      expect(last?.incarnation).toBe(recordings[0]?.steps[0]?.incarnation);
    },
  );
});

it.runIf(canRun(LANGUAGES['recorder.rs']))(
  'A Rust server that moves after its start gets no verdict, and is not accused',
  async () => {
    const { build, run } = SUITES['recorder.rs'];
    for (const options of ['moved', 'moved parallel']) {
      const text = await record('recorder.rs', [...build, `${run} ${options}`]);
      expect(judgeTrace(parseTraceTexts(text)).outcome).toBe('undecided');
    }
  },
);

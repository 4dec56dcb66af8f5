// @module-tag slow
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runJudgeCommand } from '../../../src/node/cli/judge-command.js';
import { judgeTexts, parseTraceTexts, summarizeFindings } from '../../support/traces.js';

/*
 * Tries `docs/recorder.go` with the small Raft in `go`, whose time and randomness come from a seed. Without Go, the
 * saved results in `samples` are judged instead; `npx vitest run tests/external/judge -u` updates them.
 */

/** The saved runs: arguments, first wrong step, and broken properties by line. */
const SAMPLES = {
  right: { args: '-nodes 5 -seed 4 -for 1200ms', first: undefined, harms: [] },
  half: {
    args: '-nodes 5 -seed 17 -for 200ms -mistake half',
    first: '25 S0 candidates-2',
    harms: ['26 election-safety'],
  },
  'always-truncates': {
    args: '-seed 5 -for 900ms -mistake always-truncates',
    first: '52 S0 append-entries-3',
    harms: ['80 leader-completeness', '91 state-machine-safety'],
  },
  'any-log': {
    args: '-seed 8 -for 1050ms -mistake any-log',
    first: '107 S0 request-vote-2',
    harms: ['108 leader-completeness'],
  },
  'vote-forgotten': {
    args: '-seed 4 -for 1500ms -mistake vote-forgotten',
    first: '95 S2 persistent-state',
    harms: [],
  },
} as const;

/** Possible bugs, each with a run that shows it and the rule that breaks first. */
const BUGS = [
  ['always-truncates', '-seed 13', 'append-entries-3'],
  ['any-answer', '-seed 8', 'leaders-3'],
  ['any-log', '-seed 1', 'request-vote-2'],
  ['any-timer', '-seed 5', 'followers-2'],
  ['any-vote', '-seed 17', 'request-vote-2'],
  ['appends', '-seed 19', 'append-entries-4'],
  ['blind-commit', '-seed 11', 'append-entries-5'],
  ['candidate-goes-on', '-seed 2', 'candidates-3'],
  ['few-copies', '-seed 19', 'leaders-4'],
  ['few-heartbeats', '-seed 1 -calm', 'leaders-1'],
  ['half', '-seed 6 -nodes 5', 'candidates-2'],
  ['heartbeat-unchecked', '-seed 8', 'append-entries-2'],
  ['last-term', '-seed 6', 'request-vote-2'],
  ['late-vote', '-seed 3 -nodes 5', 'stale-reply'],
  ['log-forgotten', '-seed 20', 'persistent-state'],
  ['match-kept', '-seed 5', 'leaders-3'],
  ['match-last', '-seed 19', 'leaders-3'],
  ['never-back', '-seed 10', 'leaders-3'],
  ['no-timer', '-seed 12', 'followers-2'],
  ['old-commit', '-seed 9', 'leaders-4'],
  ['old-leader', '-seed 9', 'append-entries-1'],
  ['old-timer', '-seed 9', 'followers-2'],
  ['own-last-commit', '-seed 11', 'append-entries-5'],
  ['reply-term', '-seed 16', 'all-servers-2'],
  ['role-kept', '-seed 7', 'all-servers-2'],
  ['tail-kept', '-seed 9', 'append-entries-3'],
  ['term-reused', '-seed 7', 'followers-2'],
  ['vote-forgotten', '-seed 20', 'persistent-state'],
  ['vote-kept', '-seed 7', 'all-servers-2'],
  ['vote-no-timer', '-seed 12', 'followers-2'],
  ['vote-unnoted', '-seed 6', 'request-vote-2'],
] as const;

describe.each(Object.entries(SAMPLES))('the saved sample %s', (name, { first, harms }) => {
  it('has the expected first finding and violations', () => {
    const verdict = judgeTexts(readFileSync(`tests/external/judge/samples/${name}.ndjson`, 'utf8'));
    expect(summarizeFindings(verdict)[0]).toBe(first);
    expect(
      verdict.violations.map(({ step, property }) => `${step.place.line} ${property}`),
    ).toEqual(harms);
  });
});

const hasGo = spawnSync('go', ['version']).status === 0;

describe.runIf(hasGo)('the recorder for Go', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-go-'));
  const program = join(folder, 'ownraft');
  const tests = join(folder, 'raft.test');
  const trace = join(folder, 'run.ndjson');
  afterAll(() => rmSync(folder, { recursive: true }));

  // With an empty cache, Go also compiles its standard library.
  beforeAll(() => {
    cpSync('tests/external/judge/go', folder, { recursive: true });
    cpSync('docs/recorder.go', join(folder, 'raft', 'recorder.go'));
    execFileSync('go', ['build', '-o', program, '.'], { cwd: folder });
    execFileSync('go', ['test', '-c', '-o', tests, './raft'], { cwd: folder });
  }, 600_000);

  /** The recording of a run. */
  function record(args: string, file = program): string {
    rmSync(trace, { force: true });
    execFileSync(file, args.split(' '), { env: { RAFT_TRACE: trace } });
    return readFileSync(trace, 'utf8');
  }

  it.each(Object.entries(SAMPLES))('reproduces the saved sample %s', async (name, { args }) => {
    await expect(record(args)).toMatchFileSnapshot(`samples/${name}.ndjson`);
  });

  it.each(BUGS)('records enough to find the rule broken by the bug %s', (bug, args, rule) => {
    const { findings } = judgeTexts(record(`${args} -mistake ${bug}`));
    expect(findings[0]?.rule).toBe(rule);
  });

  it.each([
    ['processes', 3],
    ['processes.ndjson', 1],
  ])('keeps the lines of several processes and restarts in %s', async (name, fileCount) => {
    const parent = mkdtempSync(join(folder, 'run-'));
    const path = join(parent, name);
    for (const args of ['-alone 0 -candidate 2', '-alone 1 -candidate 2', '-alone 0 -candidate 1'])
      execFileSync(program, args.split(' '), { env: { RAFT_TRACE: path } });
    const files = readdirSync(parent, { recursive: true, encoding: 'utf8' });
    expect(files.filter((file) => file.endsWith('.ndjson'))).toHaveLength(fileCount);
    const lines: string[] = [];
    const print = (line: string) => lines.push(line);
    await runJudgeCommand([path, '--json'], { out: print, err: print });
    // S0 votes once in each of its two lives.
    expect(JSON.parse(lines.join(''))).toMatchObject({
      steps: 6,
      unread: 0,
      wrong: [{ node: 'S0', rule: 'request-vote-2' }],
    });
  });

  it.each([
    ['-test.run First|TwoClusters', 3, 'right'],
    ['-test.run First -test.count 2', 2, 'right'],
    ['-test.run First|LostState', 2, 'undecided'],
  ])('marks each new cluster, but no restart, in the tests %s', (args, clusters, outcome) => {
    const text = record(args, tests);
    expect(parseTraceTexts(text).recordings).toHaveLength(clusters);
    expect(judgeTexts(text).outcome).toBe(outcome);
  });

  it.each([
    ['in sequence', '-test.run Suite'],
    ['in parallel', '-test.run Suite -together -test.parallel 4'],
  ])('accuses only a forgetful server in tests with late replies that run %s', (_, args) => {
    const text = record(args, tests);
    expect(parseTraceTexts(text).recordings).toHaveLength(4);
    expect(judgeTexts(text)).toMatchObject({ outcome: 'right', findings: [] });
    const { findings } = judgeTexts(record(`${args} -forgetful`, tests));
    expect(findings[0]?.divergence.kind).toBe('vote-forgotten');
  });

  it('marks the step in which a handler panics', () => {
    const { findings } = judgeTexts(record('-alone 0'));
    expect(findings.map(({ divergence }) => divergence.kind)).toEqual(['panicked']);
  });

  it('records a correct run that loses most heartbeats without findings', () => {
    expect(summarizeFindings(judgeTexts(record('-calm -loss 0.6 -for 10s')))).toEqual([]);
  });

  it.each([1, 2, 3, 4, 5])('records a correct run without findings (seed %i)', (seed) => {
    expect(summarizeFindings(judgeTexts(record(`-nodes 5 -seed ${seed}`)))).toEqual([]);
  });
});

// @module-tag slow
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { checkTexts } from '../../../src/node/check/check-texts.js';
import { runCheckCommand } from '../../../src/node/cli/check-command.js';
import { runWatchCommand } from '../../../src/node/cli/watch-command.js';
import { buildCli } from '../../support/real-processes.js';
import { editedExampleCommand, nodeCommand } from '../check/example-node.js';
import { createTempFolder } from '../http/in-process-cluster.js';

// The stories outlast the command.
beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
  vi.stubEnv('TMPDIR', folder);
  return () => rmSync(folder, { recursive: true });
});

/** The cases about logs and leaders are then left out. */
const NO_APPEND_ROUTE = ["['/append_entries', handleAppendEntries],", ''] as const;

const QUICK_RETRIES = [
  '(1 + Math.random())',
  "(1 + Math.random()) / (role === 'candidate' ? 2 : 1)",
] as const;

const allChecks = new AbortController();
afterAll(() => allChecks.abort());

/**
 * Runs the command in a process of its own. Starting a node blocks a large test worker for so long that the checker
 * would count a stall and repeat its cases, one at a time.
 */
async function check(...args: readonly string[]) {
  const cli = spawn(process.execPath, [await buildCli(), 'check', ...args], {
    signal: allChecks.signal,
  });
  const [out, err] = await Promise.all([
    readText(cli.stdout),
    readText(cli.stderr),
    once(cli, 'close'),
  ]);
  return { code: cli.exitCode, out, err };
}

describe.concurrent('raftarium check (slow tests with a real node)', () => {
  it('finds no broken rule in the example node', async () => {
    const command = nodeCommand('examples/node.mjs');
    // The other tests keep the machine busy, which can leave a case undecided.
    const options = ['--no-strict', '--submit', '/submit', '--durable'];
    const { code, out } = await check(...options, '--', ...command);
    expect(out).toContain('No rule is broken');
    expect(code).toBe(0);
    // The check starts about 200 processes, beside the other tests.
  }, 400_000);

  it('reports a double vote first, with the node’s own field names and a scenario', async () => {
    const command = editedExampleCommand(
      NO_APPEND_ROUTE,
      QUICK_RETRIES,
      ['votedFor === null || votedFor === candidateId', 'true'],
      ['candidateId', 'candidate_id'],
      ['voteGranted', 'vote_granted'],
      ['lastLogIndex', 'last_log_index'],
      ['lastLogTerm', 'last_log_term'],
      ['prevLogIndex', 'prev_log_index'],
      ['prevLogTerm', 'prev_log_term'],
      ['leaderId', 'leader_id'],
      ['leaderCommit', 'leader_commit'],
    );
    const { code, out } = await check('--only', 'one-vote', '--', ...command);
    expect(out).toMatch(/^First failure: .*RequestVote 2/);
    expect(out).toMatch(/S3 → S1 .*"candidate_id":2.*\n.*"vote_granted":true/);
    expect(existsSync(/Story: (.*)/.exec(out)?.[1] ?? '')).toBe(true);
    expect(code).toBe(1);
  });

  it('never reports a run with --only as a full pass', async () => {
    const args = ['--only', 'ONE CANDIDATE', '--', ...editedExampleCommand(NO_APPEND_ROUTE)];
    const [text, json] = await Promise.all([check(...args), check('--json', '--strict', ...args)]);
    expect(text.out).toContain('This is not a full check: only 2 of');
    expect(text.out).not.toContain('No rule is broken');
    expect(JSON.parse(json.out)).toMatchObject({
      verdict: 'partial',
      complete: false,
      cases: [{ name: 'starts-elections' }, { name: 'one-vote', verdict: 'passed' }],
      notRun: expect.arrayContaining(['grants-vote']),
    });
    expect([text.code, json.code]).toEqual([0, 0]);
  });

  it.for([
    ['nonsense', 'No case matches'],
    ['', 'No case matches'],
    ['disk', 'None of the chosen cases was decided'],
  ] as const)('exits with 2 if --only %j decides nothing', async ([text, sentence]) => {
    const { code, out, err } = await check(
      '--only',
      text,
      '--',
      ...editedExampleCommand(NO_APPEND_ROUTE, QUICK_RETRIES),
    );
    expect(out + err).toContain(sentence);
    expect(code).toBe(2);
  });

  it('stops at the first broken case with --fail-fast', async () => {
    const command = editedExampleCommand(NO_APPEND_ROUTE, [
      'votedFor === null || votedFor === candidateId',
      'true',
    ]);
    const { code, out } = await check('--fail-fast', '--json', '--', ...command);
    const { cases, ...report } = JSON.parse(out) as { cases: readonly object[] };
    expect(cases.at(-1)).toMatchObject({ name: 'one-vote', verdict: 'broken' });
    expect(report).toMatchObject({ verdict: 'broken', complete: false });
    expect(code).toBe(1);
  });

  it('exits with 2 for a partly implemented node', async () => {
    const command = editedExampleCommand(NO_APPEND_ROUTE, QUICK_RETRIES);
    const { code, out } = await check('--json', '--', ...command);
    expect(JSON.parse(out)).toMatchObject({
      verdict: 'unchecked',
      complete: false,
      problem: expect.stringContaining('has not passed'),
    });
    expect(code).toBe(2);
  });

  it('reports a program that calls its peers but listens on the wrong address', async () => {
    const { code, out } = await check('--', ...editedExampleCommand(['Number(port)', '0']));
    expect(out).toContain('does not listen at 127.0.0.1:');
    expect(code).toBe(2);
  });
});

describe('raftarium check', () => {
  it.each([
    [['./node'], checkTexts.noCommand],
    [['--'], checkTexts.noCommand],
    [['--submit', 'submit', '--', './node'], '--submit needs a route'],
    [['--vote-route', 'vote', '--', './node'], '--vote-route needs a route'],
    [['--entry', 'x', '--', './node'], checkTexts.badEntry],
    [['--strict', '--no-strict', '--', './node'], checkTexts.bothStrictnesses],
    [['--fast', '--', './node'], '--fast'],
  ])('exits with 2 for the arguments %j', async (args, sentence) => {
    expect(await check(...args)).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(sentence),
    });
  });

  it('reports a program that does not exist', async () => {
    const { code, out } = await check('--', './no-such-node');
    expect(out).toContain('"./no-such-node" was not found');
    expect(code).toBe(2);
  });

  it.each([
    [['node examples/node.mjs'], 'without quotes'],
    [['./README.md'], 'is not executable'],
    [['sh', '-c', 'sleep 600 &'], 'use "exec"'],
  ])('says how to correct the command %j', async (command, advice) => {
    expect(await check('--', ...command)).toMatchObject({
      code: 2,
      out: expect.stringContaining(advice),
    });
  });

  it('fails on Windows before starting anything, as does raftarium cluster', async () => {
    const started = join(createTempFolder(), 'started');
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
    onTestFinished(() => platform.mockRestore());
    const err = vi.fn<(text: string) => void>();
    await runCheckCommand(['--', 'touch', started], { out: () => undefined, err });
    expect(err).toHaveBeenCalledWith(expect.stringContaining('WSL'));
    await expect(runWatchCommand([], ['touch', started])).rejects.toThrow('WSL');
    expect(existsSync(started)).toBe(false);
  });

  it('shows the exit code and the sanitized end of the output when the program does not start', async () => {
    const script = String.raw`printf '\033[31mid {id}=%s\033[0m\r!\n' "$RAFT_ID"; exit 3`;
    const { code, out } = await check('--', 'sh', '-c', script);
    expect(out).toContain('exited with code 3');
    expect(out).toContain(String.raw`| id 0=0\u000d!`);
    expect(code).toBe(2);
  });

  it('names the missing field when the program sends something unreadable', async () => {
    const command = editedExampleCommand(['lastLogIndex: lastIndex()', 'last: lastIndex()']);
    const { code, out } = await check('--', ...command);
    expect(out).toContain('has no field "lastLogIndex"');
    expect(code).toBe(2);
  });

  it.each(['SIGINT', 'SIGKILL'] as const)(
    'terminates a wrapper’s child process after %s',
    async (signal) => {
      const folder = createTempFolder();
      // The pipe stays open as long as the wrapper's child lives. Unlike a pid, it does not count zombies.
      const pipe = join(folder, 'pipe');
      const started = join(folder, 'started');
      // The watchdog starts just after the program. This output blocks until the command reads it, which is later.
      const wrapper = `head -c 2000000 /dev/zero; (touch "${started}"; exec sleep 600) > "${pipe}" & wait`;
      const reader = spawn('sh', ['-c', `mkfifo "${pipe}" && exec cat "${pipe}"`]);
      onTestFinished(() => void reader.kill());
      await expect.poll(() => existsSync(pipe)).toBe(true);
      const cli = spawn(process.execPath, [await buildCli(), 'check', '--', 'sh', '-c', wrapper]);
      onTestFinished(() => void cli.kill());
      await expect.poll(() => existsSync(started)).toBe(true);
      expect(reader.exitCode).toBeNull();
      cli.kill(signal);
      await expect.poll(() => reader.exitCode).toBe(0);
    },
  );
});

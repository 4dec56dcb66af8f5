/*
 * Checks correct servers as real processes on a busy machine, and fails if the checker accuses one. It needs Go 1.21.
 *
 *     node scripts/program.mjs tests/node/check/load/soak.ts [CHECKS] [AT_ONCE]
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { argv, env, execPath } from 'node:process';
import { json } from 'node:stream/consumers';
import type { CaseResult } from '../../../../src/node/check/case-result.js';
import { deleteFolderOnExit } from '../../../../src/node/processes/delete-folder-on-exit.js';
import { printLine } from '../../../../src/node/terminal/terminal-output.js';
import { buildCli } from '../../../support/real-processes.js';

// Each check runs six servers, so the checks themselves overload the machine.
const [checks = 30, atOnce = 3 * availableParallelism()] = argv.slice(2).map(Number);

const folder = mkdtempSync(join(tmpdir(), 'raftarium-soak-'));
deleteFolderOnExit(folder);
const threaded = join(folder, 'threaded-node');
execFileSync('go', ['build', '-o', threaded, 'tests/node/check/load/threaded-node.go'], {
  env: { ...env, CGO_ENABLED: '0' },
});
const cli = await buildCli();

/** Every second check is of the compiled server, which restarts fastest. */
const SERVERS = [
  [threaded],
  [execPath, 'examples/node.mjs'],
  [threaded],
  [execPath, 'tests/node/check/mutants/student-node.mjs'],
];

async function check(command: readonly string[]): Promise<boolean> {
  const args = [cli, 'check', '--submit', '/submit', '--durable', '--json', '--', ...command];
  const { stdout } = spawn(execPath, args, { stdio: ['ignore', 'pipe', 'ignore'] });
  const { verdict, problem, cases } = (await json(stdout)) as {
    verdict: string;
    problem: string | null;
    cases: CaseResult[];
  };
  const others = cases.filter((one) => one.verdict !== 'passed');
  printLine(
    `${verdict}\t${command.at(-1)}\t${cases.length - others.length} of ${cases.length} cases passed\tload ${loadavg()[0]}\t${problem ?? ''}`,
  );
  for (const one of others)
    printLine(
      `  ${one.name}: ${one.verdict === 'broken' ? `${one.observed} ${JSON.stringify(one.exchanges)}` : one.reason}`,
    );
  return verdict === 'passed';
}

const waiting = Array.from({ length: checks }, (_, i) => SERVERS[i % SERVERS.length]!).values();
let passed = 0;
await Promise.all(
  Array.from({ length: atOnce }, async () => {
    for (const command of waiting) if (await check(command)) passed++;
  }),
);
printLine(`${passed} of ${checks} checks passed.`);
process.exitCode = passed === checks ? 0 : 1;

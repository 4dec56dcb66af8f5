// @module-tag slow
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatRunFile } from '../../src/formats/run-file.js';
import { runJudgeCommand } from '../../src/node/cli/judge-command.js';
import { runLogsCommand } from '../../src/node/cli/logs-command.js';
import type { CliOutput } from '../../src/node/cli/output.js';
import { runScenarioCommand } from '../../src/node/cli/scenario-command.js';
import { runModelCheckCommand } from '../../src/node/cli/model-check-command.js';
import { LESSON_NAMES } from '../../src/teaching/scenarios/lesson-names.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { identityRecord, putRecord, stateRecord, writeWal } from '../node/etcd/wal-writer.js';
import { createTempFolder } from '../node/http/in-process-cluster.js';
import { crash, timeOut, write } from '../support/short-runs.js';
import { playStagedMoves } from '../support/staged-run.js';
import { listFieldPaths } from './field-paths.js';

/* Other programs read this JSON. A field may be added to a snapshot, but never renamed or removed. */

type Command = (args: readonly string[], output: CliOutput) => number | Promise<number>;

/** Runs a command once for each list of arguments, and parses each line of standard output. */
async function collectJson(command: Command, runs: readonly string[][]): Promise<unknown[]> {
  const values: unknown[] = [];
  const output: CliOutput = { out: (line) => values.push(JSON.parse(line)), err: () => undefined };
  await Promise.all(runs.map(async (args) => command(args, output)));
  return values;
}

describe('raftarium scenario', () => {
  it('prints events, facts, expectations and lesson steps with the released fields', async () => {
    const runs = [...SCENARIO_NAMES, ...LESSON_NAMES].map((name) => [name]);
    const lines = await collectJson(runScenarioCommand, runs);
    await expect(listFieldPaths(lines)).toMatchFileSnapshot('fields/scenario.txt');
  });

  it('prints a trace with the released fields when given --trace', async () => {
    const runs = SCENARIO_NAMES.map((name) => [name, '--trace']);
    const lines = await collectJson(runScenarioCommand, runs);
    await expect(listFieldPaths(lines)).toMatchFileSnapshot('fields/scenario-trace.txt');
  });

  it('prints a line with the released fields for each item of a class', async () => {
    const file = 'tests/compat/stored-aa3d412d/class-version-12.json';
    const lines = (await collectJson(runScenarioCommand, [[file]])) as object[];
    expect(lines.filter((line) => 'item' in line)).toMatchObject([
      { item: 1, kind: 'run', title: 'Catching up (part 1/2)' },
      { item: 2, kind: 'logs', title: 'Who can win?' },
      { item: 3, kind: 'lesson', title: 'Homework, part 1' },
      { item: 4, kind: 'comparison' },
    ]);
  });

  // No built-in scenario has this field, so the snapshot of all fields lacks it.
  it('prints `fullRequests` when a request has no room for a new entry', async () => {
    const moves = [timeOut('S1'), 50, crash('S2'), write(1), 110, write(2)];
    const { document } = playStagedMoves(moves, { settings: { entriesPerRequest: 1 } });
    const file = join(createTempFolder(), 'run.json');
    writeFileSync(file, formatRunFile(document));
    const lines = (await collectJson(runScenarioCommand, [[file]])) as { facts: object[] }[];
    expect(lines.at(-1)?.facts.at(-1)).toMatchObject({ kind: 'entry-stored', fullRequests: 1 });
  });
});

describe('raftarium judge --json', () => {
  it('reports wrong steps in traces with the released fields', async () => {
    const folder = createTempFolder();
    const [first, second] = [join(folder, 'a.ndjson'), join(folder, 'b.ndjson')];
    const req = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };
    const initial = { role: 'follower', currentTerm: 2, votedFor: null, log: [] };
    const start = (node: string) => JSON.stringify({ t: 0, node, ev: 'start', state: initial });
    // S1 votes in an old term. Two steps on one line are told apart by `item`.
    const res = { term: 2, voteGranted: true };
    const wrongStep = { t: 1, node: 'S1', ev: 'request', peer: 'S2', req, res, state: initial };
    writeFileSync(first, `${start('S1')}${JSON.stringify(wrongStep)}\n`);
    writeFileSync(second, `${start('S2')}\n`);
    const reports = await collectJson(runJudgeCommand, [[first, second, '--json']]);
    await expect(listFieldPaths(reports)).toMatchFileSnapshot('fields/judge-traces.txt');
  });

  it('compares data directories of etcd with the released fields', async () => {
    const folder = createTempFolder();
    writeWal(join(folder, 'a'), [identityRecord(1), putRecord(1, 1, 'a'), stateRecord(1, 1)]);
    writeWal(join(folder, 'b'), [identityRecord(2), putRecord(1, 2, 'b'), stateRecord(2, 1)]);
    const reports = await collectJson(runJudgeCommand, [[folder, '--json']]);
    await expect(listFieldPaths(reports)).toMatchFileSnapshot('fields/judge-etcd.txt');
  });
});

describe('raftarium survives --json', () => {
  it('reports a counterexample with the released fields', async () => {
    const reports = await collectJson(runModelCheckCommand, [['majority=floor(n / 2)', '--json']]);
    // The actions depend on the search. They have the format of run files, which has its own tests.
    const fields = listFieldPaths(reports, ['actions', 'agenda', 'preset']);
    await expect(fields).toMatchFileSnapshot('fields/survives-broken.txt');
  });

  it('reports a safe edit with the released fields', async () => {
    const reports = await collectJson(runModelCheckCommand, [
      ['up-to-date=false', '--json', '--nodes=2'],
    ]);
    // This edit is safe because it elects nobody, so the report also has a stall.
    const fields = listFieldPaths(reports, ['actions', 'agenda', 'preset']);
    await expect(fields).toMatchFileSnapshot('fields/survives-safe.txt');
  });
});

describe('raftarium logs --json', () => {
  it('answers with the released fields', async () => {
    const runs = ['1 1 2 | 1 1 | 1 3', '1 | 2 | 3', 'S1 (our leader): 1 | S2: 1 | S3: 1'].map(
      (logs) => [logs, '--json'],
    );
    const answers = await collectJson(runLogsCommand, runs);
    // The run is a scenario file, whose format has its own tests.
    expect(listFieldPaths(answers, ['run'])).toBe(
      '$.safe[]: index term\n$: assumed electable possible reason run safe\n',
    );
  });
});

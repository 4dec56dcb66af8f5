import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { TestCaseRunner } from '../../../src/node/check/case-decider.js';
import { CASES } from '../../../src/node/check/cases.js';
import { NodeProcess } from '../../../src/node/check/node-process.js';
import { formatReport, toJsonReport } from '../../../src/node/check/report.js';
import { RpcBodyTranslator } from '../../../src/node/check/translator.js';
import { createTempFolder } from '../http/in-process-cluster.js';
import { simulatedNodes } from './simulated-node.js';

/** The first process sends a burst of requests and then creates a file. The second sends one request. */
const BURST = `
  const mark = process.argv[1];
  const send = (path) => new Promise((sent) =>
    http.request('http://' + process.env.RAFT_OTHERS + path).on('error', () => {}).end(sent));
  net.createServer().listen(process.env.RAFT_PORT, '127.0.0.1').once('connection', async () => {
    if (fs.existsSync(mark)) return send('/new');
    await Promise.all(Array.from({ length: 100 }, () => send('/old')));
    fs.writeFileSync(mark, '');
  });`;

const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);

it(
  'delivers no request of a killed process, even if it was not yet accepted',
  { tags: 'slow' },
  async () => {
    const folder = createTempFolder();
    const mark = join(folder, 'sent');
    const node = await NodeProcess.create([process.execPath, '-e', BURST, mark], 2, folder);
    onTestFinished(() => node.close());
    await node.start();
    // Block this process as a busy machine would, so that the connections pile up in the listener's queue.
    for (let i = 0; i < 4000 && !existsSync(mark); i++) stall();
    node.onRequest = stall;
    await node.kill();
    const paths: string[] = [];
    node.onRequest = ({ path }) => void paths.push(path);
    await node.start();
    await expect.poll(() => paths).toContain('/new');
    expect(paths).toEqual(['/new']);
  },
);

it.each([
  ['vote-forgotten', 'saves-vote'],
  ['log-forgotten', 'saves-log'],
  ['log-forgotten', 'saves-command'],
] as const)('marks the restart before the last request, for %s in %s', async (bug, name) => {
  const testCase = CASES.find((one) => one.name === name)!;
  const start = simulatedNodes({ rules: withBug(FIGURE_2_RULES, bug) });
  const outcome = await new TestCaseRunner(start, 1, [150, 300]).decide(testCase);
  const results = [{ ...testCase, ...outcome }];
  const report = { results, problem: null, notes: [], translator: new RpcBodyTranslator() };
  expect(formatReport(report, new Map())).toMatch(/←.*\n *S1 is killed.*\n.*→.*\n.*←[^→]*$/);
  const json = JSON.stringify(toJsonReport(report, new Map()));
  expect(json.match(/"afterRestart":true../g)).toEqual(['"afterRestart":true}]']);
});

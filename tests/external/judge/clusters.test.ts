import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import { traceFindingWords } from '../../../src/i18n/catalogs/trace-findings.js';
import { runJudgeCommand } from '../../../src/node/cli/judge-command.js';

const words = traceFindingWords.en;
const blank = { role: 'follower', currentTerm: 0, votedFor: -1, log: [], commitIndex: 0 };
const start = (...nodes: number[]) => nodes.map((node) => ({ node, ev: 'start', state: blank }));
const idle = (...nodes: number[]) => nodes.map((node) => ({ node, ev: 'other' }));
const stop = (...nodes: number[]) => nodes.map((node) => ({ node, ev: 'stop' }));

const vote = (node: number, peer: number, term: number, lastLog = 0) => ({
  node,
  ev: 'request',
  peer,
  req: { term, candidateId: peer, lastLogIndex: lastLog, lastLogTerm: lastLog },
  res: { term, voteGranted: true },
  state: { role: 'follower', currentTerm: term, votedFor: peer },
});

/** `leader` wins term 1 with the vote of `voter`, and the two commit a command at index 1. */
function electAndCommit(leader: number, voter: number, command: string): readonly object[] {
  const log = [[1, command]];
  const req = {
    term: 1,
    leaderId: leader,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: log,
    leaderCommit: 0,
  };
  const res = { term: 1, success: true };
  return [
    { node: leader, ev: 'timeout', state: { role: 'candidate', currentTerm: 1, votedFor: leader } },
    vote(voter, leader, 1),
    {
      ...vote(voter, leader, 1),
      node: leader,
      ev: 'reply',
      peer: voter,
      state: { role: 'leader' },
    },
    { node: leader, ev: 'command', req: command, state: { log } },
    { node: voter, ev: 'request', peer: leader, req, res, state: { log } },
    { node: leader, ev: 'reply', peer: voter, req, res, state: { commitIndex: 1 } },
  ];
}

/** S1 and S2 commit an entry, and S2 and S3 restart blank on lines 12 and 13, without `stop` lines. */
const afterBlankRestart = (...lines: readonly object[]) =>
  [...start(1, 2, 3), ...electAndCommit(1, 2, 'x=1'), ...idle(2, 3), ...start(2, 3), ...lines]
    .map((line) => JSON.stringify(line))
    .join('\n');

async function runJudge(text: string, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-clusters-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'run.ndjson');
  writeFileSync(file, text);
  const lines: string[] = [];
  const print = (line: string) => lines.push(line);
  return { status: await runJudgeCommand([file, ...flags], { out: print, err: print }), lines };
}

describe('a recording in which two servers restart with empty state', () => {
  const overwriting = afterBlankRestart(...electAndCommit(3, 2, 'x=2'));
  const warning = words.splits(['line 12']);

  it('names the split in the report, the JSON and the API', async () => {
    expect((await runJudge(overwriting)).lines).toContain(warning);
    const [json = ''] = (await runJudge(overwriting, '--json')).lines;
    expect(JSON.parse(json)).toMatchObject({ splits: [{ line: 12, warning }], wrong: [] });
    expect(judge(overwriting).splits).toMatchObject([{ line: 12, warning }]);
  });

  it('reports the lost state if splitting is turned off', async () => {
    const { status, lines } = await runJudge(overwriting, '--no-split');
    expect([status, lines.includes(warning)]).toEqual([1, false]);
    expect(judge(overwriting, { noSplit: true }).wrong[0]).toMatchObject({
      line: 12,
      rule: 'persistent-state',
    });
  });

  it.each([
    ['a restarted server hears from the old one', [vote(2, 1, 1)]],
    ['the old server hears from a restarted one', [vote(1, 2, 2, 1)]],
    [
      'the old server restarts from its disk and is heard',
      [
        {
          node: 1,
          ev: 'start',
          state: { ...blank, currentTerm: 1, votedFor: 1, log: [[1, 'x=1']] },
        },
        vote(2, 1, 1),
      ],
    ],
  ])('is not split if %s', (_, lines) => {
    const { splits, wrong } = judge(afterBlankRestart(...lines));
    expect([splits, wrong[0]?.line, wrong[0]?.rule]).toEqual([undefined, 12, 'persistent-state']);
  });

  it('is not split if they were stopped while the third server was left running', () => {
    const { splits, wrong } = judge(overwriting.replaceAll('"other"', '"stop"'));
    expect([splits, wrong[0]?.line, wrong[0]?.rule]).toEqual([undefined, 12, 'persistent-state']);
  });

  it('checks the later steps of an old server that talks to nobody', () => {
    const { splits, wrong } = judge(
      afterBlankRestart({ node: 1, ev: 'other', state: { currentTerm: 0 } }),
    );
    expect([splits?.length, wrong]).toMatchObject([1, [{ line: 14, rule: 'all-servers-2' }]]);
  });

  it('does not count the steps that a stopped server records as checked', async () => {
    const text = afterBlankRestart(...stop(1), { node: 1, ev: 'other' });
    const { lines } = await runJudge(text);
    expect(lines).toEqual(expect.arrayContaining([words.nothing(14), words.skipped(1, 'line 15')]));
    expect(judge(text)).toMatchObject({ steps: 15, skipped: 1 });
  });
});

describe('two runs in one file that use the same values for `boot`', () => {
  it('are checked as two clusters', () => {
    const preset = start(1, 2, 3).map((line) => ({ ...line, state: { ...blank, currentTerm: 3 } }));
    const run = [...preset, vote(2, 1, 4), ...stop(2)];
    const text = [...run, ...run].map((line) => JSON.stringify({ ...line, boot: 1 })).join('\n');
    const { skipped, splits, wrong } = judge(text);
    expect([skipped, splits?.[0]?.line, wrong]).toEqual([undefined, 6, []]);
  });
});

const etcd = (msg: string) =>
  JSON.stringify({ level: 'info', ts: '2026-01-01T00:00:00.000Z', caller: 'a.go:1', msg });
const hashicorp = (message: string) => `2026-01-01T00:00:00.000Z [INFO]  raft: ${message}`;

describe(
  'a server’s log whose first election follows thousands of other lines',
  { tags: 'slow' },
  () => {
    it.each([
      ['etcd', etcd('finished scheduled compaction'), etcd('a1 became leader at term 3')],
      [
        'hashicorp/raft',
        hashicorp('compacting logs: from=1 to=2'),
        hashicorp('entering leader state: leader="Node at a:1 [Leader]"'),
      ],
    ])('is read for %s', (_, other, election) => {
      expect(judge(`${other}\n`.repeat(4500) + election)).toMatchObject({
        checked: true,
        wrong: [],
      });
    });
  },
);

import { describe, expect, it } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import { traceFindingWords } from '../../../src/i18n/catalogs/trace-findings.js';
import { runJudgeOnText as runJudge } from '../../support/judge-command.js';
import {
  blank,
  electAndCommit,
  FIRST_TEST,
  idle,
  SECOND_TEST,
  start,
  stop,
  toRecording,
  vote,
  withFields,
} from '../../support/recording-lines.js';

const words = traceFindingWords.en;

/** S1 and S2 commit an entry, and S2 and S3 restart blank on lines 12 and 13, without `stop` lines. */
const afterBlankRestart = (...lines: readonly object[]) =>
  toRecording(...FIRST_TEST, ...idle(2, 3), ...start(2, 3), ...lines);

const marked = (cluster: unknown, lines: readonly object[]) => withFields({ cluster }, lines);

describe('a recording in which all servers start again with empty state', () => {
  const text = toRecording(...FIRST_TEST, ...SECOND_TEST);
  const question = { checked: false, wrong: [], unchecked: [{ line: 10, what: 'cluster' }] };

  it('gets no verdict, and the command names both flags', async () => {
    const { status, lines } = await runJudge(text);
    expect([status, lines[0]]).toEqual([2, words.undecided]);
    expect(lines.join()).toMatch(/--split .* --no-split/);
    const json = await runJudge(text, '--json');
    expect([json.status, JSON.parse(json.lines.join())]).toMatchObject([2, question]);
    expect(json.errors).toContain(words.suggestSplit);
    expect(judge(text)).toMatchObject(question);
    expect(judge(text).splits).toBeUndefined();
  });

  it('is right with --split and wrong with --no-split, and takes only one of them', async () => {
    const flags = [['--split'], ['--no-split'], ['--split', '--no-split']];
    const results = await Promise.all(flags.map((some) => runJudge(text, ...some)));
    expect(results.map(({ status }) => status)).toEqual([0, 1, 2]);
    expect(() => judge(text, { split: true, noSplit: true })).toThrow(TypeError);
  });

  it('is wrong only where both readings agree', () => {
    const { checked, wrong } = judge(toRecording(text, vote(3, 1, 1, 1)));
    expect([checked, [...new Set(wrong.map(({ line }) => line))]]).toEqual([true, [19]]);
  });

  it('is wrong if its second part has two leaders that no single step explains', () => {
    const usurper = {
      node: 1,
      boot: 9,
      ev: 'other',
      state: { ...blank, role: 'leader', currentTerm: 1 },
    };
    expect(judge(toRecording(text, usurper)).wrong).toMatchObject([{ line: 19 }]);
  });

  it('needs no answer if both readings are right', async () => {
    expect(await runJudge(text, '--no-disk')).toMatchObject({ status: 0 });
  });

  it('gets no verdict even for a lone server whose loss no check notices', () => {
    const lead = { node: 1, ev: 'timeout', state: { role: 'leader', currentTerm: 1, votedFor: 1 } };
    const alone = toRecording(...start(1), lead, ...start(1), lead);
    expect(judge(alone)).toMatchObject({ wrong: [], unchecked: [{ line: 3, what: 'cluster' }] });
  });

  it('is not accused if one server times out before the next one starts', () => {
    const [one, two, three, timeout, ...rest] = SECOND_TEST;
    const staggered = toRecording(...FIRST_TEST, two!, timeout!, one!, three!, ...rest);
    expect(judge(staggered)).toMatchObject(question);
  });
});

describe('the field `cluster`', () => {
  const right = { checked: true, wrong: [], splits: [{ line: 10 }] };

  it.each([
    ['is on every line', [...marked('a', FIRST_TEST), ...marked('b', SECOND_TEST)]],
    [
      'is only on the first start',
      [...FIRST_TEST, ...SECOND_TEST.with(0, marked(2, start(1))[0]!)],
    ],
    ['is only on the last start', [...FIRST_TEST, ...SECOND_TEST.with(2, marked(2, start(3))[0]!)]],
    [
      'names other servers',
      [...FIRST_TEST, ...marked(2, [...start(4, 5, 6), ...electAndCommit(4, 5, 'x=2')])],
    ],
  ])('begins a new cluster if its new value %s', (_, lines) => {
    expect(judge(toRecording(...lines))).toMatchObject(right);
    expect(judge(toRecording(...lines), { noSplit: true })).toMatchObject(right);
  });

  it('decides nothing if its value stays the same', () => {
    const text = toRecording(...marked('a', [...FIRST_TEST, ...SECOND_TEST]));
    expect(judge(text).checked).toBe(false);
  });

  it('is trusted if a test forges the messages of a server that it has not started', () => {
    const text = toRecording(...FIRST_TEST, ...marked(2, start(2)), vote(2, 3, 1));
    expect(judge(text)).toMatchObject({ wrong: [], unchecked: [{ line: 11, what: 'server' }] });
  });

  it('does not separate servers that talk to each other', () => {
    const starts = [1, 2, 3].flatMap((node) => marked(node, start(node)));
    const text = toRecording(
      ...starts,
      ...electAndCommit(1, 2, 'x=1'),
      ...marked(4, start(2)),
      vote(2, 3, 1),
      ...idle(3),
    );
    expect(judge(text).wrong[0]).toMatchObject({ line: 10, rule: 'persistent-state' });
  });
});

describe('two files that each show a whole cluster', () => {
  it('are not interleaved, although their times overlap', () => {
    const files = [FIRST_TEST, SECOND_TEST].map((lines, i) => ({
      name: `${i}`,
      text: toRecording(...lines.map((line, t) => ({ t, ...line }))),
    }));
    expect(judge(files)).toMatchObject({
      wrong: [],
      unchecked: [{ file: '1', line: 1, what: 'cluster' }],
    });
    expect(judge(files, { split: true })).toMatchObject({ checked: true, wrong: [] });
  });

  it('are checked separately if their formats differ', () => {
    const files = [
      { name: 'own', text: toRecording(...FIRST_TEST) },
      { name: 'course', text: '000100 LEAD S3 Won T1, converting to leader' },
    ];
    expect(judge(files)).toMatchObject({ checked: true, wrong: [], splits: [{ file: 'course' }] });
  });
});

describe('a recording in which two servers restart with empty state', () => {
  const overwriting = afterBlankRestart(...electAndCommit(3, 2, 'x=2'));
  const warning = words.splits(['line 12']);

  it('names the split in the report, the JSON and the API when told to split', async () => {
    expect((await runJudge(overwriting, '--split')).lines).toContain(warning);
    const [json = ''] = (await runJudge(overwriting, '--split', '--json')).lines;
    expect(JSON.parse(json)).toMatchObject({ splits: [{ line: 12, warning }], wrong: [] });
    expect(judge(overwriting, { split: true }).splits).toMatchObject([{ line: 12, warning }]);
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
      { split: true },
    );
    expect([splits?.length, wrong]).toMatchObject([1, [{ line: 14, rule: 'all-servers-2' }]]);
  });

  it('does not count the steps that a stopped server records as checked', async () => {
    const text = afterBlankRestart(...stop(1), { node: 1, ev: 'other' });
    const { lines } = await runJudge(text, '--split');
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
    expect(judge(text, { noSplit: true }).splits).toBeUndefined();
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
        steps: 1,
        wrong: [],
      });
    });
  },
);

const booted = (boot: number, lines: readonly object[]) => withFields({ boot }, lines);
const firstBoot = booted(1, FIRST_TEST);
const inTermOne = (node: number) => ({ node, ev: 'start', state: { ...blank, currentTerm: 1 } });
const perProcess = (prefix: string, lines: readonly object[]) =>
  lines.map((line) => ({ ...line, cluster: `${prefix}${(line as { node: number }).node}` }));

describe('a sign that does not prove a new cluster', () => {
  it.each([
    [
      'a repeated boot with the latest term',
      [...firstBoot, ...booted(1, [1, 2, 3].map(inTermOne))],
    ],
    [
      'a boot that only one server repeats',
      [...firstBoot, ...booted(2, start(3)), ...booted(2, idle(3)), ...booted(2, SECOND_TEST)],
    ],
    ['a mark for each process', [...perProcess('a', FIRST_TEST), ...perProcess('b', SECOND_TEST)]],
  ])('gets a question if it is %s', (_, lines) => {
    expect(judge(toRecording(...lines))).toMatchObject({
      checked: false,
      unchecked: [{ what: 'cluster' }],
    });
  });
});

const withLateLine = (role: string) =>
  judge(
    toRecording(
      ...marked('a', FIRST_TEST),
      ...marked('b', SECOND_TEST),
      ...marked('a', [{ node: 3, ev: 'timeout', state: { role, currentTerm: 1, votedFor: 3 } }]),
    ),
  );

it('checks a late line of an earlier cluster in that cluster', () => {
  expect(withLateLine('candidate')).toMatchObject({ checked: true, wrong: [] });
  expect(withLateLine('leader').wrong[0]).toMatchObject({ line: 19 });
});

import { describe, expect, it } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import { traceFindingWords } from '../../../src/i18n/catalogs/trace-findings.js';
import { runJudgeOnText } from '../../support/judge-command.js';
import {
  blank,
  electAndCommit,
  FIRST_TEST,
  SECOND_TEST,
  start,
  stop,
  toRecording,
  vote,
  withFields,
} from '../../support/recording-lines.js';

const RIGHT = { checked: true, wrong: [] };
const inDoubtAt = (line: number) => ({
  checked: false,
  wrong: [],
  unchecked: expect.arrayContaining([expect.objectContaining({ line, what: 'life' })]),
});
const judgeLines = (...lines: readonly object[]) => judge(toRecording(...lines));
const interleave = (a: readonly object[], b: readonly object[]) =>
  a.flatMap((line, i) => [line, b[i]!]);
const eventOf = (line: object) => (line as { ev: string }).ev;
const onlyRpcs = (lines: readonly object[]) =>
  lines.filter((line) => ['request', 'reply'].includes(eventOf(line)));

/** Gives each line its server's whole state, as our recorders do. */
function withWholeState(lines: readonly object[]): readonly object[] {
  const states = new Map<number, object>();
  return (lines as readonly { node: number; state?: object }[]).map((line) => {
    const state = { ...states.get(line.node), ...line.state };
    states.set(line.node, state);
    return { ...line, state };
  });
}

const [first, second] = [FIRST_TEST, SECOND_TEST].map(withWholeState) as [object[], object[]];
/** S1, which leads the first test, gets S2's acknowledgement again. */
const lateReply = first.at(-1)!;
const onDisk = { ...blank, currentTerm: 1, votedFor: 1, log: [[1, 'x=1']] };
const restart = (node: number, state: object = onDisk) => ({ node, ev: 'start', state });
const [a, b] = [{ cluster: 'a' }, { cluster: 'b' }];

const timed = (lines: readonly object[]) => lines.map((line, i) => ({ ...line, t: 200 * i }));

describe('lines that name their cluster', () => {
  const parallel = interleave(withFields(a, first), withFields(b, second));

  it('are checked cluster by cluster if tests run in parallel', () => {
    expect(judgeLines(...parallel)).toMatchObject({ ...RIGHT, splits: [{ line: 2 }] });
  });

  it('may use the same boot in each cluster, and leave out what is unchanged', () => {
    const lines = interleave(withFields(a, FIRST_TEST), withFields(b, SECOND_TEST));
    expect(judgeLines(...withFields({ boot: 1 }, lines))).toMatchObject(RIGHT);
  });

  it.each([
    ['a double vote', vote(2, 3, 1, 1), 'request-vote-2'],
    ['a forgotten vote', restart(2, { ...onDisk, votedFor: -1 }), 'persistent-state'],
    ['a lost disk', restart(2, blank), 'persistent-state'],
  ])('still show %s in the earlier of two parallel clusters', (_, line, rule) => {
    expect(judgeLines(...parallel, { ...line, ...a }).wrong[0]).toMatchObject({ line: 19, rule });
  });

  it('need no start', () => {
    const lines = [...withFields(a, onlyRpcs(first)), ...withFields(b, onlyRpcs(second))];
    expect(judgeLines(...lines)).toMatchObject({ ...RIGHT, splits: [{ line: 5 }] });
  });

  it('are kept apart if the clock of each cluster starts at 0', () => {
    const lines = [...withFields(a, timed(first)), ...withFields(b, timed(second))];
    expect(judgeLines(...lines, { ...vote(3, 1, 1, 1), ...b, t: 2000 }).wrong).toMatchObject([
      { line: 19 },
    ]);
  });

  it('begin another cluster if a suite is recorded twice with the same names', () => {
    const suite = [...withFields(a, first), ...withFields(b, second)];
    expect(judgeLines(...suite, ...suite)).toMatchObject({ ...RIGHT, splits: { length: 3 } });
  });

  it('stay in one cluster if a server restarts under a new name and is heard by the others', () => {
    const [timeout, request, reply] = electAndCommit(3, 2, 'x=2');
    const renamed = withFields(b, [...start(2), request!]);
    const lines = [...withFields(a, [...first, timeout!]), ...renamed, { ...reply, ...a }];
    expect(judgeLines(...lines).wrong[0]).toMatchObject({ line: 11, rule: 'persistent-state' });
  });
});

describe('a late reply to a server of the previous test', () => {
  const withLateReply = (fields: object, boots: readonly object[] = [{}, {}]) => [
    ...withFields({ ...a, ...boots[0] }, [...first, ...stop(1, 2, 3)]),
    ...withFields({ ...b, ...boots[1] }, second).toSpliced(3, 0, { ...lateReply, ...fields }),
  ];

  it.each([
    ['its cluster', withLateReply(a)],
    ['its boot', withLateReply({ boot: 1 }, [{ boot: 1 }, { boot: 2 }])],
    [
      'its boot and the newest cluster',
      withLateReply({ ...b, boot: 1 }, [{ boot: 1 }, { boot: 2 }]),
    ],
  ])('is skipped if the line has %s', (_, lines) => {
    expect(judgeLines(...lines)).toMatchObject({ ...RIGHT, skipped: 1 });
  });

  it('gets no verdict, and advice, if the line has only the newest cluster', async () => {
    const { status, lines } = await runJudgeOnText(toRecording(...withLateReply(b)));
    expect([status, lines[1]]).toEqual([2, traceFindingWords.en.unchecked.life(1, 'line 16')]);
  });

  it('gets no verdict if it is the first line of its server in the new cluster', () => {
    const late = withFields(b, [lateReply, ...onlyRpcs(second)]);
    expect(judgeLines(...withFields(a, onlyRpcs(first)), ...late)).toMatchObject(inDoubtAt(5));
  });

  it('does not excuse an error in another cluster', () => {
    const lines = withLateReply(b).toSpliced(9, 0, { ...vote(2, 3, 1, 1), ...a });
    expect(judgeLines(...lines).wrong).toMatchObject([{ line: 10 }]);
  });
});

const heartbeat = (leaderId: number, term: number) => ({
  ...vote(2, leaderId, term),
  req: { term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 },
  res: { term, success: true },
});

describe('a recording without boot', () => {
  it('gets no verdict if a leader handles a reply after its restart', () => {
    expect(judgeLines(...first, restart(1), lateReply)).toMatchObject(inDoubtAt(11));
  });

  it('gets no verdict if a late line looks right, and the server then seems to go back', () => {
    const lines = [
      ...withFields(a, [...start(1, 2, 3), vote(2, 1, 3)]),
      ...withFields(b, [...start(1, 2, 3), vote(2, 3, 1), heartbeat(1, 3), heartbeat(3, 1)]),
    ];
    expect(judgeLines(...lines)).toMatchObject(inDoubtAt(9));
  });

  it('gets no verdict if it has no start, and a server seems to have restarted', () => {
    const state = { ...onDisk, currentTerm: 2, votedFor: 2 };
    const afterRestart = { ...vote(1, 2, 2, 1), state };
    expect(judgeLines(...onlyRpcs(first), afterRestart)).toMatchObject(inDoubtAt(5));
  });

  it('gets no verdict if it has no start, and a server alternates between two states', () => {
    const lines = interleave(onlyRpcs(first), onlyRpcs(second));
    expect(judgeLines(...lines)).toMatchObject({ checked: false, wrong: [] });
  });

  it('still shows a vote that is forgotten before a late line', () => {
    const forgetful = restart(2, { ...onDisk, votedFor: -1 });
    expect(judgeLines(...first, forgetful, first.at(-2)!).wrong).toMatchObject([{ line: 10 }]);
  });

  it('still shows a double vote that the server of the previous test could have cast', () => {
    const votes = [...start(1, 2, 3), vote(3, 1, 1), vote(3, 2, 1)];
    const lines = [...withFields(a, first), ...withFields(b, votes)];
    expect(judgeLines(...lines).wrong).toMatchObject([{ line: 14 }]);
  });
});

describe('a recording without cluster', () => {
  const [one, two] = [withFields({ boot: 1 }, first), withFields({ boot: 2 }, second)];

  it('gets no verdict if parallel tests start their servers in turn', () => {
    const starts = [one[0]!, two[0]!, two[1]!, one[1]!, one[2]!, two[2]!];
    const { unchecked = [], wrong } = judgeLines(...starts, ...interleave(one, two).slice(6));
    expect([wrong, [...new Set(unchecked.map(({ what }) => what))]]).toEqual([[], ['life']]);
  });

  it('accuses nobody while a life that never stopped handles requests beside the next one', () => {
    const later = [
      { ...restart(2, blank), boot: 2 },
      { ...vote(2, 3, 1), boot: 2 },
    ];
    expect(judgeLines(...one, ...later).wrong[0]).toMatchObject({ line: 10 });
    expect(judgeLines(...one, ...later, one.at(-2)!)).toMatchObject(inDoubtAt(10));
  });

  it('gets no verdict if several servers begin again without a start', () => {
    expect(judgeLines(...onlyRpcs(one), ...onlyRpcs(two))).toMatchObject({
      checked: false,
      wrong: [],
    });
  });

  it('gets no verdict if two files show the same server at the same time', () => {
    const files = [1, 3].map((candidate) => {
      const lines = [...start(2), vote(2, candidate, 1), vote(2, candidate, 1)];
      return {
        name: `${candidate}`,
        text: toRecording(...lines.map((line, t) => ({ ...line, t }))),
      };
    });
    expect(judge(files)).toMatchObject({ checked: false, wrong: [] });
  });
});

it.each([
  [1, undefined],
  [2, [{ what: 'stopped' }]],
])('a stopped candidate from term 1 that leads term %i leaves unchecked: %j', (term, unchecked) => {
  const win = { ...first[5], state: { role: 'leader', currentTerm: term } };
  const report = judgeLines(...withFields({ boot: 1 }, [...first.slice(0, 5), ...stop(1), win]));
  expect(report.unchecked?.map(({ what }) => ({ what }))).toEqual(unchecked);
});

import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { possibleAnswer, questionOf, summarizeReading, unreadTextsOf } from '../ask.js';

const table = (...rows: readonly string[]): string => rows.join('\n');

describe('A cell with a role', () => {
  it.each(['Status', 'Notes'])(
    'counts under %s, although its neighbours are not understood',
    (title) => {
      const text = table(
        `Server | Log | ${title}`,
        'S1 | 1 1 2 3 | crashed',
        'S2 | 1 1 2 | up to date',
        'S3 | 1 1 | behind',
      );
      expect(summarizeReading(text)).toBe('1 1 2 3 | 1 1 2 | 1 1 | crashed: S1; unread');
      expect(possibleAnswer(text).elections.map(({ wins }) => wins)).toEqual([false, true, false]);
    },
  );

  it('does not count if it only mentions a role', () => {
    const text = table(
      'Server | Log | Notes',
      'S1 | 1 2 | not crashed',
      'S2 | 1 | old leader',
      'S3 | 1 | behind the leader',
    );
    expect(summarizeReading(text)).toBe('1 2 | 1 | 1; unread');
  });
});

describe('Two leaders', () => {
  it.each([
    table(
      'Server | Role | Term | Log',
      'S1 | leader | 3 | 1 1 3',
      'S2 | leader | 3 | 1 1 3',
      'S3 | follower | 3 | 1 1',
    ),
    table(
      'Server | Role | Log',
      'S1 | leader | 1 1 3',
      'S2 | leader | 1 1 3',
      'S3 | follower | 1 1',
      'currentTerm: 3',
    ),
    table(
      'S1 role=leader term=3 log=[1,1,3]',
      'S2 role=leader term=3 log=[1,1,3]',
      'S3 role=follower term=3 log=[1,1]',
    ),
    table('S1 (leader, term 3): 1 1 3', 'S2 (leader, term 3): 1 1 3', 'S3 (term 3): 1 1'),
  ])('of one term are refused in %j', (text) => {
    expect(summarizeReading(text)).toMatch(/^two-leaders/);
  });

  it('of different terms are left out, and a crash in their column still counts', () => {
    const text = table(
      'Server | Role | Term | Log',
      'S1 | leader | 2 | 1 1',
      'S2 | leader | 3 | 1 1 3',
      'S3 | crashed | 3 | 1 1',
    );
    expect(summarizeReading(text)).toBe(
      '1 1 | 1 1 3 | 1 1 | currentTerm: 2 3 3 | crashed: S3; unread',
    );
  });
});

it.each(['Role after the election', 'Role in term 2', 'Role (later)', 'Today'])(
  'The roles under %j are not used, because they may be those of another time',
  (title) => {
    const question = questionOf(
      table(`Server,Log,${title}`, 'S1,1 2,leader', 'S2,1,down', 'S3,1,'),
    );
    expect([question.leader, question.crashed]).toEqual([undefined, undefined]);
    expect(unreadTextsOf(question)).toEqual([`S1 ${title}: leader`, `S2 ${title}: down`]);
  },
);

describe('A program’s output', () => {
  it('is not read with a line number as a term', () => {
    const text = ['S0 term=2 log=[1 1 2]', 'S1 term=2 log=[1 1]', 'S2 term=1 log=[1]']
      .map((line) => `raft_test.go:88: ${line}`)
      .join('\n');
    expect(summarizeReading(text)).toBe('1 1 2 | 1 1 | 1 | currentTerm: 2 2 1; unread');
  });

  it('is refused if it may give only the lengths of the logs', () => {
    expect(summarizeReading('S1 term=3 log=3\nS2 term=3 log=3\nS3 term=3 log=2')).toBe(
      'log-as-number in line 1',
    );
  });
});

describe('A refusal', () => {
  it.each(['\t', ' | '])(
    'names the unknown title of a heading with the separator %j',
    (separator) => {
      const rows = [
        ['Process', 'Term', 1, 2, 3],
        ['P1', 3, 1, 1, 3],
        ['P2', 3, 1, 1],
        ['P3', 2, 1],
      ];
      expect(parseLogs(table(...rows.map((row) => row.join(separator))))).toMatchObject({
        problem: { kind: 'unknown-title', line: 1, text: 'Process' },
      });
    },
  );

  it('does not ask for a server’s name on an axis', () => {
    expect(summarizeReading('S1: 1 1\nS2: 1\nS3: 1 2\n----------> index')).toBe(
      '1 1 | 1 | 1 2; unread',
    );
  });
});

const readColumn = (title: string, ...cells: readonly string[]): string =>
  summarizeReading(table(`Server,Log,${title}`, ...cells.map((cell, i) => `S${i + 1},1,${cell}`)));

describe('A word that can mean other things', () => {
  it.each([
    ['Link to S1', 'n/a', 'down', 'slow'],
    ['Disk', 'ok', 'dead', 'ok'],
    ['Trend', 'up', 'down', 'up'],
    ['Grade', 'L', 'F', 'C'],
    ['Type', 'L', 'M', 'S'],
    ['链路', '正常', '故障', '正常'],
  ])('is not a role under %s', (...column) => {
    expect(readColumn(...column)).toBe('1 | 1 | 1; unread');
  });

  it('is not a role under a title about a link, even beside a clear role', () => {
    expect(readColumn('Link to leader', 'leader', 'down', 'up')).not.toContain('crashed');
  });

  it.each([
    ['State', 'L', 'stopped', 'F'],
    ['Type', 'L', 'down', 'F'],
    ['Notes', 'leader', 'down', 'behind'],
  ])('is a role under %s, where the title makes it clear', (...column) => {
    expect(readColumn(...column)).toMatch(/^1 \| 1 \| 1 \| leader: S1 \| crashed: S2/);
  });
});

it.each(['100', '3?', 'three'])('A column of terms is read without its odd cell %j', (cell) => {
  expect(
    parseLogs(table('Server,Term,Log', 'S1,1,1 2', `S2,${cell},1 2`, 'S3,2,1 2')),
  ).toMatchObject({
    question: { currentTerms: [1, null, 2], unread: [{ server: 1, column: 'Term', text: cell }] },
  });
});

it.each(['dead', 'offline', 'stopped', 'killed', '离线'])(
  '%j is a crash in every notation',
  (word) => {
    const texts = [
      `S1: 1\nS2 (${word}): 1`,
      `S1: 1\nS2: 1 <- ${word}`,
      `S1: 1\nS2: 1 (${word})`,
      `Server,Log,Status\nS1,1,up\nS2,1,${word}`,
    ];
    expect(texts.map((text) => questionOf(text).crashed)).toEqual([[1], [1], [1], [1]]);
  },
);

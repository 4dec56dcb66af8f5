import { describe, expect, it } from 'vitest';
import {
  createLogEditorState,
  findInputProblem,
  withLineSkipped,
  withPaste,
} from '../../../../src/app/features/explore/log-questions/log-input.js';
import { assumptionPhrases } from '../../../../src/i18n/describe/log-answers.js';
import { enLogAnswers } from '../../../../src/i18n/en/log-answers.js';
import { formatPhrases } from '../../../../src/i18n/phrases.js';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';
import { possibleAnswer, questionOf, summarizeReading } from '../ask.js';

const table = (...rows: readonly string[]): string => rows.join('\n');

describe('A cell with a role', () => {
  it.each([
    ['Status', 'cells-skipped'],
    ['Notes', 'cells-skipped; roles-guessed'],
  ])('counts under %s, although its neighbours are not understood', (title, note) => {
    const text = table(
      `Server | Log | ${title}`,
      'S1 | 1 1 2 3 | crashed',
      'S2 | 1 1 2 | up to date',
      'S3 | 1 1 | behind',
    );
    expect(summarizeReading(text)).toBe(`1 1 2 3 | 1 1 2 | 1 1 | crashed: S1; ${note}`);
    expect(possibleAnswer(text).elections.map(({ wins }) => wins)).toEqual([false, true, false]);
  });

  it('does not count if it only mentions a role', () => {
    const text = table(
      'Server | Log | Notes',
      'S1 | 1 2 | not crashed',
      'S2 | 1 | old leader',
      'S3 | 1 | behind the leader',
    );
    expect(summarizeReading(text)).toBe('1 2 | 1 | 1; columns-skipped');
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
      '1 1 | 1 1 3 | 1 1 | currentTerm: 2 3 3 | crashed: S3; cells-skipped',
    );
  });
});

describe.each(['Role after the election', 'Role in term 2', 'Role (later)'])(
  'The column "%s"',
  (title) => {
    const withLeader = (leader: number) =>
      table(
        `Server | Term | Log | ${title}`,
        ...['1 1 2 3', '1 1 2', '1 1'].map(
          (log, i) => `S${i + 1} | 3 | ${log} | ${i === leader ? 'leader' : 'follower'}`,
        ),
      );

    it('is read as a guess', () => {
      expect(summarizeReading(withLeader(0))).toMatch(/leader: S1; roles-guessed$/);
    });

    it('is left out if the logs can occur only without it', () => {
      expect(summarizeReading(withLeader(1))).toBe(
        '1 1 2 3 | 1 1 2 | 1 1 | currentTerm: 3 3 3; columns-skipped',
      );
    });
  },
);

describe('A program’s output', () => {
  it('is not read with a line number as a term', () => {
    const text = ['S0 term=2 log=[1 1 2]', 'S1 term=2 log=[1 1]', 'S2 term=1 log=[1]']
      .map((line) => `raft_test.go:88: ${line}`)
      .join('\n');
    expect(summarizeReading(text)).toBe('1 1 2 | 1 1 | 1 | currentTerm: 2 2 1; columns-skipped');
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

  it('does not ask for a server’s name on an axis, and offers to skip it', () => {
    const text = 'S1: 1 1\nS2: 1\nS3: 1 2\n----------> index';
    const input = withPaste(createLogEditorState({ logs: [[], [], []] }), text, null);
    expect(findInputProblem(withLineSkipped(input, findInputProblem(input)!)!)).toBeNull();
    expect(summarizeReading(text)).toBe('not-a-log in line 4');
  });
});

it.each([
  ['1 | 1 | 1', 'every server running and voting'],
  ['1 | 1 | 1 | crashed: S2', 'every server a voter and only S2 down'],
  ['Ann: 1 | Bo: 1 | Cy: 1 | crashed: Ann Cy', 'every server a voter and only Ann and Cy down'],
])('The assumption about %j is %s', (text, assumed) => {
  expect(formatPhrases(enLogAnswers, assumptionPhrases(questionOf(text), 'text'))).toContain(
    `The answers rest only on the logs shown, from index 1, with ${assumed}.`,
  );
});

const readColumn = (title: string, ...cells: readonly string[]): string =>
  summarizeReading(table(`Server,Log,${title}`, ...cells.map((cell, i) => `S${i + 1},1,${cell}`)));

describe('A word that can mean other things', () => {
  it.each([
    ['Link to S1', 'n/a', 'down', 'slow'],
    ['Disk', 'ok', 'dead', 'ok'],
    ['Trend', 'up', 'down', 'up'],
    ['Zone', 'L', 'F', 'C'],
    ['Type', 'L', 'M', 'S'],
    ['链路', '正常', '故障', '正常'],
  ])('is not a role under %s', (...column) => {
    expect(readColumn(...column)).toBe('1 | 1 | 1; columns-skipped');
  });

  it('is not a role under a title about a link, even beside a clear role', () => {
    expect(readColumn('Link to leader', 'leader', 'down', 'up')).not.toContain('crashed');
  });

  it.each([
    ['State', 'L', 'stopped', 'F'],
    ['Type', 'L', 'down', 'F'],
    ['Notes', 'leader', 'down', 'behind'],
    ['Today', 'leader', 'down', 'follower'],
  ])('is a role under %s, where the title or the other cells make it clear', (...column) => {
    expect(readColumn(...column)).toMatch(/^1 \| 1 \| 1 \| leader: S1 \| crashed: S2/);
  });
});

it.each(['100', '3?', 'three'])('A column of terms is read without its odd cell %j', (cell) => {
  expect(
    parseLogs(table('Server,Term,Log', 'S1,1,1 2', `S2,${cell},1 2`, 'S3,2,1 2')),
  ).toMatchObject({
    question: { currentTerms: [1, null, 2] },
    notes: [{ kind: 'cells-skipped', columns: ['Term'], cells: [cell] }],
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

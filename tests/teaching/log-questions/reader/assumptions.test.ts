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
    ['Notes', 'roles-guessed'],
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
  ['1 | 1 | 1', 'every server is running'],
  ['1 | 1 | 1 | crashed: S2', 'only S2 is down'],
  ['Ann: 1 | Bo: 1 | Cy: 1 | crashed: Ann Cy', 'only Ann and Cy are down'],
])('The assumption about %j is that %s', (text, assumed) => {
  expect(formatPhrases(enLogAnswers, assumptionPhrases(questionOf(text), 'text'))).toContain(
    `The answers assume that ${assumed}, and that each log starts at index 1.`,
  );
});

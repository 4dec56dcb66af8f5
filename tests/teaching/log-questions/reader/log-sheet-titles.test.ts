import { describe, expect, it } from 'vitest';
import { parseLogs } from '../../../../src/teaching/log-questions/reader/parse-logs.js';

const NUMBERED = 'S1,1,1,2\nS2,1,1,\nS3,1,3,';
const NAMED = 'Alice,1,1,2\nBob,1,1,\nCarol,1,3,';
const LOGS = [
  [1, 1, 2],
  [1, 1],
  [1, 3],
];

describe.each([',', ';'])('a CSV file with "%s" between its cells', (separator) => {
  const read = (text: string) => parseLogs(text.replaceAll(',', separator));

  it.each([
    'sep=,',
    '\uFEFF"sep=,"',
    'Report,,,',
    'Week 3,,,',
    '作业,,,',
    'sep=,\nReport,,,\nSpring course,,,\n,,,',
  ])('has the same logs after %j', { tags: 'slow' }, (top) => {
    for (const table of [
      NUMBERED,
      `Server,1,2,3\n${NAMED}`,
      `,1,2,3\n${NUMBERED}`,
      `,,,\n${NAMED}`,
      '1,1,2\n1,1,\n1,3,',
    ])
      expect(read(`${top}\n${table}`)).toMatchObject({ question: { logs: LOGS } });
  });

  it('says that the title was skipped', () => {
    expect(read(`Quiz,,,\n${NUMBERED}`)).toMatchObject({
      notes: [{ kind: 'line-skipped', text: 'Quiz' }],
    });
  });

  it.each(['S', 'host-', 'Node '])('keeps the empty log of %s0', (prefix) => {
    expect(read(`S0,,,\n${NUMBERED}`.replaceAll('S', prefix))).toMatchObject({
      question: { logs: [[], ...LOGS] },
    });
  });

  it.each(['', 'Report,,,\n,,,\n'])(
    'reports an ambiguous word that may be a name after %j',
    (top) => {
      expect(read(`${top}Dave,,,\n${NAMED}`)).toMatchObject({
        problem: { kind: 'unclear-empty-log' },
      });
    },
  );
});

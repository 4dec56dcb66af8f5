import { describe, expect, it } from 'vitest';
import type { CaseResult } from '../../src/node/check/case-result.js';
import { toJsonReport } from '../../src/node/check/report.js';
import { Translator } from '../../src/node/check/translator.js';
import { listFieldPaths } from './field-paths.js';

/* Grading scripts read this JSON. A field may be added, but never renamed or removed. */

const about = { name: 'one-vote', stage: 'votes', title: '', rule: '' } as const;
const request = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };
const passed: CaseResult = { ...about, verdict: 'passed' };
const undecided: CaseResult = { ...about, verdict: 'undecided', reason: '' };
const broken: CaseResult = {
  ...about,
  verdict: 'broken',
  observed: '',
  correct: '',
  exchanges: [{ from: 'S2', to: 'S1', path: '/request_vote', request, reply: null }],
};

const reportOf = (results: readonly CaseResult[], problem: string | null = null) =>
  toJsonReport({ results, problem, notes: [], translator: new Translator() }, new Map());

describe('raftarium check --json', () => {
  it('reports with the released fields', () => {
    // Requests are in the node's own spelling.
    expect(listFieldPaths([reportOf([passed, undecided, broken])], ['request'])).toBe(
      [
        '$.cases[].exchanges[]: from path reply request to\n',
        '$.cases[]: correct exchanges name observed reason rule stage story title verdict\n',
        '$: cases notes problem verdict\n',
      ].join(''),
    );
  });

  it('reports with the released verdicts', () => {
    expect([
      reportOf([passed, undecided]),
      reportOf([passed, broken]),
      reportOf([], 'It did not start.'),
    ]).toMatchObject([{ verdict: 'passed' }, { verdict: 'broken' }, { verdict: 'unchecked' }]);
  });
});

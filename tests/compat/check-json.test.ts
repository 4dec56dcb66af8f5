import { describe, expect, it } from 'vitest';
import type { CaseResult } from '../../src/node/check/case-result.js';
import { CASES } from '../../src/node/check/cases.js';
import { toJsonReport } from '../../src/node/check/report.js';
import { RpcBodyTranslator } from '../../src/node/check/translator.js';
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

const CASE_NAMES = `
  starts-elections grants-vote one-vote old-candidate adopts-reply-term majority repeated-vote
  late-vote lost-election refusal-keeps-timer random-timeouts accepts-heartbeat stores-entries gap
  wrong-previous-term late-request conflict old-leader yields heartbeat-resets-timer
  old-leader-keeps-timer shorter-log older-log up-to-date-log wins-election heartbeats steps-down
  follows-successor leads-again keeps-log repairs-follower learns-commit follower-commit
  old-term-commit commits minority-commit match-index match-index-reset late-acknowledgement
  saves-term saves-vote saves-log saves-own-vote saves-command vote-resets-timer follower-requests
  candidate-requests leader-requests reply-terms timer-resets commands-need-leader reply-orders
  saves-every-change keeps-commands repairs-conflict own-seed equal-commands commits-older-entries
  longer-follower next-index-reset silent-leader half-votes half-commit
`
  .trim()
  .split(/\s+/);

const reportOf = (results: readonly CaseResult[], problem: string | null = null) =>
  toJsonReport({ results, problem, notes: [], translator: new RpcBodyTranslator() }, new Map());

describe('raftarium check --json', () => {
  it('reports with the released fields', () => {
    // Requests are in the node's own spelling.
    expect(listFieldPaths([reportOf([passed, undecided, broken])], ['request'])).toBe(
      [
        '$.cases[].exchanges[]: from path reply request to\n',
        '$.cases[]: correct exchanges name observed reason rule stage story title verdict\n',
        '$: cases complete notes problem verdict\n',
      ].join(''),
    );
  });

  it('keeps the name of every case', () => {
    expect(CASES.map(({ name }) => name)).toEqual(expect.arrayContaining(CASE_NAMES));
  });

  it('is complete only if every case that the options allow was decided', () => {
    expect([
      reportOf([passed, broken, { ...undecided, isLeftOut: true }]),
      reportOf([passed, undecided]),
      reportOf([passed], 'It did not start again.'),
    ]).toMatchObject([{ complete: true }, { complete: false }, { complete: false }]);
  });

  it('reports with the released verdicts', () => {
    expect([
      reportOf([passed, undecided]),
      reportOf([passed, broken]),
      reportOf([], 'It did not start.'),
    ]).toMatchObject([{ verdict: 'passed' }, { verdict: 'broken' }, { verdict: 'unchecked' }]);
  });
});

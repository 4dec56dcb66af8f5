import { expect, it, onTestFinished, vi } from 'vitest';
import type { CaseResult } from '../../../src/node/check/case-result.js';
import { CASES } from '../../../src/node/check/cases.js';
import { STARTS_ELECTION_CASE } from '../../../src/node/check/cases/first-case.js';
import { CheckProgress } from '../../../src/node/check/progress.js';
import { formatReport } from '../../../src/node/check/report.js';
import { RpcBodyTranslator } from '../../../src/node/check/translator.js';

const reportOf = (results: readonly CaseResult[]) =>
  formatReport(
    { results, problem: null, notes: [], translator: new RpcBodyTranslator() },
    new Map(),
  );

const failure = { ...STARTS_ELECTION_CASE, verdict: 'broken', correct: '', exchanges: [] } as const;

it('shows the output of a later crash once, and does not report it as a rule violation', () => {
  const crash = { ...failure, rule: 'Leaders 9', isCrash: true } as const;
  const report = reportOf([
    { ...failure, observed: 'It voted twice.' },
    { ...crash, observed: 'It exited.\npanic 1' },
    { ...crash, observed: 'It exited.\npanic 2' },
  ]);
  expect(report.match(/panic \d/g)).toEqual(['panic 1']);
  expect(report).not.toContain('Leaders 9');
});

it('describes a mistake once, under its first case and with the rule that it breaks', () => {
  const brokenRule = { title: 'Leads only in a term that it has won', rule: 'Candidates 2' };
  const results = ['A', 'B', 'C'].map((title) => ({
    ...failure,
    title,
    brokenRule,
    observed: `It led in ${title}.`,
    correct: 'Win first.',
  }));
  const report = reportOf([...results, { ...failure, title: 'D', observed: 'It voted twice.' }]);
  expect(report).toMatch(/^First failure: A \(Candidates 2\)/);
  expect(report.match(/It led in \w/g)).toEqual(['It led in A']);
  expect(report).toContain('Also found in “B” and “C”.');
  expect(report).toContain('It voted twice.');
});

it('shows the output once for cases that are undecided for the same reason', () => {
  const undecided = { ...STARTS_ELECTION_CASE, verdict: 'undecided' } as const;
  const report = reportOf([1, 2].map((n) => ({ ...undecided, reason: `Silence.\npanic ${n}` })));
  expect(report.match(/panic \d/g)).toEqual(['panic 1']);
});

it('prints which case is pending, and afterwards why a case was inconclusive', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const progress = new CheckProgress((line) => void lines.push(line));
  vi.advanceTimersByTime(14_000);
  progress.show({ ...STARTS_ELECTION_CASE, verdict: 'undecided', reason: 'Quick.' });
  vi.advanceTimersByTime(14_000);
  expect(lines).toEqual(['Votes', `  undecided  ${STARTS_ELECTION_CASE.title}`]);
  vi.advanceTimersByTime(16_000);
  expect(lines.at(-1)).toContain(
    `Waiting for “${CASES[1]?.title}” (30 s, ${CASES.length - 1} cases left)`,
  );
  progress.show({ ...STARTS_ELECTION_CASE, verdict: 'passed' });
  progress.show({ ...STARTS_ELECTION_CASE, verdict: 'undecided', reason: 'Slow.\nOutput' });
  expect(lines.at(-1)?.trim()).toBe('Slow.');
  progress.stop();
  expect(vi.getTimerCount()).toBe(0);
});

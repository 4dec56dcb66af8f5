import { describe, expect, it } from 'vitest';
import type { ComparisonTrials } from '../../../src/teaching/comparison/comparison-trials.js';
import type { RunSummary } from '../../../src/teaching/comparison/run-summary.js';
import { judgeTrials } from '../../../src/teaching/comparison/trial-verdict.js';

const QUIET: RunSummary = {
  leaders: ['S1'],
  elections: 0,
  wonElections: 0,
  leaderlessMs: 0,
  isLeaderlessAtEnd: false,
  confirmed: 0,
  confirmedLost: 0,
  unconfirmedLost: 0,
  diskLoss: null,
  violation: null,
  cutOffLeaders: [],
  resigned: null,
  requests: 0,
  refused: 0,
  unanswered: 0,
  slowestAnswerMs: null,
  longestRepairMs: null,
};

type Group = readonly [count: number, without: Partial<RunSummary>, changed: Partial<RunSummary>];

const trialsWith = (...groups: Group[]): ComparisonTrials => ({
  results: groups.flatMap(([length, without, changed]) =>
    Array.from({ length }, (_, seed) => ({
      seed,
      without: { ...QUIET, ...without },
      with: { ...QUIET, ...changed },
    })),
  ),
  leftOut: [],
});

function verdictOf(...groups: Group[]): string {
  const verdict = judgeTrials(trialsWith(...groups));
  return 'main' in verdict ? `${verdict.kind} ${verdict.main.figure}` : verdict.kind;
}

const [FAST, SLOW] = [{ leaderlessMs: 100 }, { leaderlessMs: 300 }];

describe('The verdict of trials', () => {
  it('needs 37 of 50 differing trials to agree', () => {
    expect(verdictOf([37, FAST, SLOW], [13, SLOW, FAST])).toBe('worse leaderlessMs');
    expect(verdictOf([37, SLOW, FAST], [13, FAST, SLOW])).toBe('better leaderlessMs');
    expect(verdictOf([36, FAST, SLOW], [14, SLOW, FAST])).toBe('unclear leaderlessMs');
  });

  it('finds an effect that only 10 trials have, but not one of 9', () => {
    expect(verdictOf([10, {}, SLOW], [40, {}, {}])).toBe('worse leaderlessMs');
    expect(verdictOf([9, {}, SLOW], [41, {}, {}])).toBe('unclear leaderlessMs');
  });

  it('ignores a steady difference of less than a tenth', () => {
    expect(verdictOf([50, FAST, { leaderlessMs: 109 }])).toBe('unclear leaderlessMs');
    expect(verdictOf([50, FAST, { leaderlessMs: 111 }])).toBe('worse leaderlessMs');
  });

  it('does not take a steady gain of 1 ms and a few lucky trials for an effect', () => {
    expect(verdictOf([44, FAST, { leaderlessMs: 99 }], [6, SLOW, FAST])).toBe(
      'unclear leaderlessMs',
    );
  });

  it('shows a figure that the runs have if nothing differs', () => {
    const answered = { slowestAnswerMs: 40 };
    expect(verdictOf([50, answered, answered])).toBe('same slowestAnswerMs');
  });

  it.each([
    ['violation', { violation: 'election-safety' }],
    ['confirmedLost', { confirmedLost: 1 }],
  ] as const)('reports a single trial with %s before any gain, in either setup', (name, harm) => {
    expect(verdictOf([49, SLOW, FAST], [1, {}, harm])).toBe(`unsafe ${name}`);
    expect(verdictOf([3, {}, {}], [1, harm, {}])).toBe(`unsafe ${name}`);
  });

  it('names a cost that most trials have, and not one that few have', () => {
    const costly = { ...FAST, elections: 2 };
    expect(verdictOf([26, SLOW, costly], [24, SLOW, FAST])).toBe('mixed leaderlessMs');
    expect(verdictOf([25, SLOW, costly], [25, SLOW, FAST])).toBe('better leaderlessMs');
  });

  it('does not count the elections of a leader that has rightly stepped down', () => {
    const resigned = { resigned: 'S1', elections: 4 };
    expect(verdictOf([50, { cutOffLeaders: ['S1'] }, resigned])).toBe('better cutOffLeaders');
  });

  it('does not call answers faster if more requests fail', () => {
    const failing = { refused: 1, slowestAnswerMs: 30 };
    expect(verdictOf([50, { slowestAnswerMs: 300 }, failing])).toBe('worse failedRequests');
  });

  it('needs 25 trials, and otherwise names the most frequent obstacle', () => {
    const kill = { do: 'kill', node: 'S1' } as const;
    const leftOut = ['no-leader', kill, { ...kill }] as const;
    expect(judgeTrials({ ...trialsWith([24, FAST, SLOW]), leftOut })).toEqual({
      kind: 'too-few',
      obstacle: kill,
    });
    expect(verdictOf([25, FAST, SLOW])).toBe('worse leaderlessMs');
  });
});

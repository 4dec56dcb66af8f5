import { describe, expect, it } from 'vitest';
import { formatFinding } from '../../../src/i18n/catalogs/trace-findings.js';
import { judgeTexts } from '../../support/traces.js';

const judge = (...lines: readonly object[]) =>
  judgeTexts(lines.map((line) => JSON.stringify(line)).join('\n'));

const findingsOf = (...lines: readonly object[]) =>
  judge(...lines).findings.map(({ divergence, step }) => `${step.place.line} ${divergence.kind}`);

const start = (state: object = {}) => ({
  t: 0,
  node: 1,
  ev: 'start',
  state: { role: 'follower', currentTerm: 2, votedFor: -1, log: [1, 2], ...state },
});
const append = { term: 2, leaderId: 2, prevLogIndex: 2, prevLogTerm: 2, entries: [] };
const vote = { term: 3, candidateId: 2, lastLogIndex: 2, lastLogTerm: 2 };
const handles = (req: object, res: object, state?: object) => ({
  t: 200,
  node: 1,
  ev: 'request',
  peer: 2,
  req,
  res,
  state,
});

describe('the term in a reply', () => {
  const voted = { currentTerm: 3, votedFor: 2 };

  it.each([
    ['is reported if it is the one before the request', { term: 2 }, ['2 reply-term-outdated']],
    ['is right if it is the new one', { term: 3 }, []],
    ['is not checked if it is not recorded', {}, []],
  ])('%s', (_, term, expected) => {
    expect(findingsOf(start(), handles(vote, { ...term, voteGranted: true }, voted))).toEqual(
      expected,
    );
  });

  it('may stay low if the server ignores the candidate', () => {
    expect(findingsOf(start(), handles(vote, { term: 2, voteGranted: false }))).toEqual([]);
  });
});

describe('a handler that panics', () => {
  const beyondLog = handles({ ...append, prevLogIndex: 5 }, { term: 0, success: false });

  it('is recognized by its empty replies, even if there are no others', () => {
    const { findings, matchingBugs } = judge(
      start(),
      ...Array.from({ length: 12 }, () => beyondLog),
    );
    expect(findings[0]?.divergence).toEqual({ kind: 'reply-empty', term: 2, missingIndex: 5 });
    expect(matchingBugs).toEqual(['no-bounds-check']);
  });

  it('is not reported for the part of the step that it did not reach', () => {
    const unfinished = handles({ ...append, term: 3 }, { term: 0, success: false });
    expect(findingsOf(start(), { ...unfinished, panic: true })).toEqual(['2 panicked']);
  });
});

const leader = (nextIndex: number) =>
  start({ role: 'leader', votedFor: 1, nextIndex: { 2: nextIndex }, matchIndex: { 2: 0 } });
const success = (nextIndex: number) => ({
  ...handles(
    { ...append, leaderId: 1, prevLogIndex: 1, prevLogTerm: 1, entries: [2] },
    { term: 2, success: true },
    { nextIndex: { 2: nextIndex }, matchIndex: { 2: 2 } },
  ),
  ev: 'reply',
});

describe('nextIndex after a success', () => {
  it('must be above the confirmed entries', () => {
    expect(findingsOf(leader(2), success(2))).toEqual(['2 next-index-low']);
    expect(findingsOf(leader(2), success(3))).toEqual([]);
  });

  it('may stay low if the reply belongs to an earlier attempt', () => {
    expect(findingsOf(leader(1), success(1))).toEqual([]);
  });
});

it.each([
  ['blames a rejection for a new deadline while the timer runs', 300, ['3 timer-restarted']],
  ['does not blame a rejection for the reset of an expired timer', 100, []],
])('%s', (_, deadline, expected) => {
  const candidate = { role: 'candidate', currentTerm: 3, votedFor: 1, deadline };
  const timeout = { t: 100, node: 1, ev: 'timeout', state: candidate };
  const rejection = handles(vote, { term: 3, voteGranted: false }, { deadline: 400 });
  expect(findingsOf(start({ deadline: 100 }), timeout, rejection)).toEqual(expected);
});

it.each([
  [2, ['2 snapshot-behind-applied']],
  [1, []],
])(
  'adds a note about a snapshot up to index 1 only if more was applied (%i)',
  (lastApplied, expected) => {
    const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1 };
    const installs = handles(
      { term: 2, leaderId: 2, ...snapshot },
      { term: 2 },
      { ...snapshot, log: [2] },
    );
    expect(findingsOf(start({ commitIndex: 2, lastApplied }), installs)).toEqual(expected);
  },
);

const sentenceOf = (line: object) =>
  judge(start({ commitIndex: -1 }), line).findings.map((finding) =>
    formatFinding(finding, 'en', () => ''),
  )[0];

describe('a recording that counts entries from 0', () => {
  it('is described with its own indexes', () => {
    const accepted = handles({ ...append, prevLogIndex: 7 }, { term: 2, success: true });
    expect(sentenceOf(accepted)).toMatch(/after index 7\..* ends at index 1\./);
  });

  it('keeps its terms', () => {
    expect(sentenceOf(handles(append, { success: false }, { currentTerm: 1 }))).toContain(
      'from term 2 to term 1',
    );
  });
});

it('lists no voters for a leader that had given up its election', () => {
  const req = { ...vote, candidateId: 1 };
  const { findings } = judge(
    start(),
    { t: 150, node: 1, ev: 'timeout', state: { role: 'candidate', currentTerm: 3, votedFor: 1 } },
    handles({ ...append, term: 3 }, { term: 3, success: true }, { role: 'follower' }),
    {
      t: 300,
      node: 1,
      ev: 'reply',
      peer: 3,
      req,
      res: { term: 3, voteGranted: true },
      state: { role: 'leader' },
    },
  );
  const sentenceIn = (language: 'en' | 'zh') => formatFinding(findings[0]!, language, () => '');
  expect(sentenceIn('en')).toContain('S1 leads term 3 with 0 votes; it needs 2.');
  expect(sentenceIn('zh')).toContain('S1 凭 0 票成为任期 3 的领导者');
});

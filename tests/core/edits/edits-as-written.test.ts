import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import { validateEditedLine } from '../../../src/core/edits/validate-line.js';
import { enExpressionErrors } from '../../../src/i18n/en/expression-errors.js';
import { diskWithTerms } from '../../../src/teaching/bug-lab/repro-builders.js';
import { StillRun } from '../../support/still-run.js';
import { TestRun } from '../../support/test-run.js';

const write = (command: string) => ({ do: 'request', to: 'S1', command }) as const;
const termsOf = (run: StillRun, id: string) => [...run.node(id).log].map(({ term }) => term);

/** Delivers the oldest message between two servers. */
function deliver(run: StillRun, from: string, to: string) {
  const { id } = run.messages.find((message) => message.from === from && message.to === to)!;
  return run.do({ do: 'deliver', exchange: id });
}

describe('the commit rule', () => {
  it('is evaluated when the leader appends an entry', () => {
    const run = new StillRun([], { edits: { commit: 'log[N].term = currentTerm' } });
    run.do(write('SET x = 1'));
    expect(run.node('S1').commitIndex).toBe(1);
  });

  it('is evaluated again after it has raised commitIndex', () => {
    const commit = 'N = commitIndex + 1 and count(matchIndex[i] ≥ N) ≥ majority';
    const disk = diskWithTerms(1, 1, 1);
    const run = new StillRun([], { edits: { commit }, nodes: 2, disks: [disk, disk] });
    expect(run.node('S1').commitIndex).toBe(3);
  });

  it('is evaluated when a matchIndex rises only as far as commitIndex', () => {
    const run = new StillRun([], {
      edits: { commit: 'count(matchIndex[i] ≥ N - 1) = n' },
      nodes: 2,
    });
    run.do(write('SET x = 1'));
    run.do(write('SET x = 2'));
    expect(run.node('S1').commitIndex).toBe(1);
    deliver(run, 'S1', 'S2');
    deliver(run, 'S1', 'S2');
    expect(run.node('S1').commitIndex).toBe(2);
  });
});

it.each([[[]], [['snapshots']]] as const)(
  'applies no entry twice if commitIndex falls, with the capabilities %j',
  (capabilities) => {
    const edits = { 'follower-commit': 'min(leaderCommit, prevLogIndex + |entries|)' };
    const run = new StillRun(capabilities, { edits });
    run.request('S1', 'ADD x 1');
    run.do({ do: 'beat', node: 'S1' });
    deliver(run, 'S1', 'S3');
    run.do({ do: 'kill', node: 'S1' });
    for (const { id } of run.messages) run.do({ do: 'drop', exchange: id });
    run.timeOut('S2');
    expect(run.node('S3')).toMatchObject({ commitIndex: 0, lastApplied: 1 });
    run.do({ do: 'compact', node: 'S3' });
    run.request('S2', 'SET y = 1');
    run.do({ do: 'beat', node: 'S2' });
    run.deliverAll();
    expect(run.node('S3').lastApplied).toBe(2);
    expect(run.server('S3').machine.get('x')).toBe('1');
  },
);

describe('each line decides alone:', () => {
  it('a reply’s term is adopted although a request’s term would not be', () => {
    const disks = [diskWithTerms(), diskWithTerms(5)];
    const run = new StillRun([], { edits: { 'newer-request': 'false' }, nodes: 2, disks });
    expect(run.node('S1').currentTerm).toBe(5);
  });

  it('a reply’s lower term is adopted if its line says so', () => {
    const run = new StillRun([], { edits: { 'newer-reply': 'term ≠ currentTerm' } });
    run.do({ do: 'time-out', node: 'S2' });
    deliver(run, 'S2', 'S3');
    run.do({ do: 'time-out', node: 'S2' });
    deliver(run, 'S2', 'S3');
    deliver(run, 'S2', 'S3');
    expect(
      run
        .factsOfKind('term-adopted')
        .filter(({ node }) => node === 'S2')
        .at(-1),
    ).toMatchObject({ from: 3, to: 2 });
  });

  it('nextIndex follows a hint even if next-index is edited', () => {
    const disks = [diskWithTerms(1, 1, 1, 1, 1), diskWithTerms(1, 1)];
    const run = new StillRun(['fast-backup'], { edits: { 'next-index': '1' }, nodes: 2, disks });
    expect(run.factsOfKind('next-index-lowered')).toMatchObject([{ before: 6, nextIndex: 3 }]);
  });
});

it('takes lastLogIndex from the leader’s log after a rejection', () => {
  const disks = [diskWithTerms(1, 1, 1, 1), diskWithTerms()];
  const run = new StillRun([], {
    edits: { 'next-index': 'min(nextIndex - 1, lastLogIndex - 1)' },
    nodes: 2,
    disks,
  });
  expect(run.factsOfKind('next-index-lowered').map(({ nextIndex }) => nextIndex)).toEqual([
    3, 2, 1,
  ]);
});

it.each([
  ['1', 1],
  ['lastLogIndex', 3],
  ['nextIndex - 2', 2],
  ['commitIndex + oldMatchIndex', 0],
])('starts the first leader with the matchIndex %s', (text, matchIndex) => {
  const run = new TestRun({
    seed: 1,
    edits: { 'first-match': text },
    disks: [diskWithTerms(1, 1, 1)],
  });
  run.do({ do: 'time-out', node: 'S1' });
  expect(run.untilLeader().node('S1').leadership?.matchIndex).toEqual({
    S2: matchIndex,
    S3: matchIndex,
  });
});

it.each([
  ['i - 1', [1, 1, 1, 1]],
  ['i', [2, 1, 1, 1]],
  ['i + 1', [2, 1, 1]],
  ['lastLogIndex - 1', [2, 1]],
  ['lastLogIndex', [2]],
])('deletes exactly the entries from i to %s', (text, terms) => {
  const disks = [diskWithTerms(2), diskWithTerms(1, 1, 1, 1)];
  const run = new StillRun([], { edits: { 'delete-to': text }, nodes: 2, disks });
  expect(termsOf(run, 'S2')).toEqual(terms);
});

describe('the variables for well-known mistakes', () => {
  it('let a duplicated reply count twice', () => {
    const run = new StillRun([], { edits: { 'match-index': 'matchIndex + |entries|' } });
    run.do(write('SET x = 1'));
    run.do(write('SET x = 2'));
    deliver(run, 'S1', 'S2');
    run.do({ do: 'duplicate', exchange: run.messages.find(({ to }) => to === 'S2')!.id });
    for (const { id } of run.messages.filter(({ phase }) => phase === 'reply'))
      run.do({ do: 'deliver', exchange: id });
    expect(run.node('S1').leadership?.matchIndex['S2']).toBe(2);
    expect(run.node('S2').log.length).toBe(1);
  });

  it.each([
    ['(term, lastLogIndex) ≥ (myLastTerm, myLastIndex)', true],
    ['lastLogIndex ≥ commitIndex', true],
    ['lastLogTerm ≥ currentTerm - 1', true],
    ['lastLogTerm ≥ currentTerm', false],
  ])('let a voter decide by %s', (text, isElected) => {
    const disks = [diskWithTerms(1), diskWithTerms(1, 1)];
    const run = new StillRun([], { edits: { 'up-to-date': text }, nodes: 2, disks });
    expect(run.node('S1').leadership !== null).toBe(isElected);
  });

  it.each<[LineEdits, number]>([
    [
      {
        'vote-reply': 'term = currentTerm',
        'append-reply': 'term = currentTerm',
        success: 'success and term = currentTerm',
      },
      1,
    ],
    [{ 'vote-reply': 'term > currentTerm' }, 0],
    [{ 'append-reply': 'term > currentTerm' }, 0],
    [{ success: 'term > currentTerm' }, 0],
  ])('let a server test a reply’s term: %j', (edits, commitIndex) => {
    const run = new StillRun([], { edits });
    run.request('S1', 'SET x = 1');
    expect(run.node('S1').commitIndex).toBe(commitIndex);
  });
});

it('lists a line’s variables when it meets an unknown name', () => {
  const result = validateEditedLine('stale', 'votedFor = null');
  expect(!result.ok && enExpressionErrors(result.error.reason, null)).toContain(
    'term, currentTerm and n',
  );
});

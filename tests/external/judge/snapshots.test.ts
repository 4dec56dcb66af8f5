import { describe, expect, it } from 'vitest';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';

const toNdjson = (...lines: readonly object[]) =>
  lines.map((line) => JSON.stringify({ node: 1, ...line })).join('\n');
const kindsIn = (text: string) =>
  judgeTexts(text).findings.map(({ divergence }) => divergence.kind);

const initialState = {
  role: 'follower',
  currentTerm: 2,
  votedFor: -1,
  commitIndex: 1,
  log: [1, 1, 1],
};
const start = { ev: 'start', state: initialState };

const install = (index: number, term: number, log: readonly number[]) => ({
  ev: 'request',
  peer: 2,
  req: { Term: 2, LeaderId: 2, LastIncludedIndex: index, LastIncludedTerm: term },
  res: { Term: 2 },
  state: { lastIncludedIndex: index, commitIndex: index, log },
});

const withSnapshotUpTo = (req: number) =>
  toNdjson(start, install(1, 1, [1, 1]), { ev: 'snapshot', req });

describe('a recorded snapshot', () => {
  it.each([
    [1, [1], []],
    [1, [], ['snapshot-deletes']],
    [2, [], []],
    [2, [1], ['snapshot-keeps']],
  ])('from term %d that leaves the entries %j is judged as %j', (term, log, kinds) => {
    expect(kindsIn(toNdjson(start, install(2, term, log)))).toEqual(kinds);
  });

  it('is reported if it contains uncommitted entries', () => {
    expect([1, 2].map(withSnapshotUpTo).map(kindsIn)).toEqual([[], ['snapshot-uncommitted']]);
  });

  it('can be installed in a later step, at any index, and survives a restart', () => {
    const state = { lastIncludedIndex: 1e9, lastIncludedTerm: 2, lastApplied: 1e9, log: [] };
    const again = { ev: 'start', state: { ...initialState, ...state, commitIndex: 0 } };
    const text = toNdjson(
      start,
      { ...install(1e9, 2, []), state: {} },
      { ev: 'snapshot', state },
      again,
    );
    expect(kindsIn(text)).toEqual([]);
    expect(parseTraceTexts(text).recordings[0]?.steps.at(-1)?.state.log?.length).toBe(1e9);
  });

  it('leaves the logs unchecked if its index is never recorded, and the verdict asks for that index', () => {
    const becomesLeader = {
      ev: 'timeout',
      state: { ...initialState, role: 'leader', commitIndex: 3 },
    };
    const { findings, gaps } = judgeTexts(
      toNdjson(becomesLeader, { ev: 'other', state: { log: [1] } }),
    );
    expect(findings).toEqual([]);
    expect(gaps).toContainEqual({ aspect: 'logs', record: ['log', 'lastIncludedIndex'] });
  });
});

describe('an election with the votes of S1 and S2 among five servers', () => {
  const req = { term: 3, candidateId: 1, lastLogIndex: 3, lastLogTerm: 1 };
  const reply = (peer: number) => ({
    ev: 'reply',
    peer,
    req,
    res: { term: 3, voteGranted: peer === 2 },
  });

  it.each([
    [{}, false],
    [{ voters: [1, 2, 3], learners: [4, 5] }, true],
    [{ Members: { 1: true, 2: true, 3: true, 4: false } }, true],
    [{ voters: [1, 3, 4], learners: [2] }, false],
    [{ voters: { old: [1, 2, 3], new: [1, 2, 4] } }, true],
    [
      {
        voters: [
          [1, 2, 3],
          [1, 4, 5],
        ],
      },
      false,
    ],
  ])('with the members %j has a majority: %s', (members, isWon) => {
    const text = toNdjson(
      { ev: 'start', state: { ...initialState, ...members } },
      install(1, 1, [1, 1]),
      { ev: 'timeout', state: { role: 'candidate', currentTerm: 3, votedFor: 1 } },
      ...[3, 4, 5].map(reply),
      { ...reply(2), state: { role: 'leader' } },
    );
    expect(kindsIn(text)).toEqual(isWon ? [] : ['elected-by-few']);
  });
});

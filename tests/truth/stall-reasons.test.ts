import { describe, expect, it } from 'vitest';
import { type LineEdits } from '../../src/core/edits/editable-lines.js';
import { withRequiredCapabilities } from '../../src/core/raft/capabilities.js';
import type { TimedCommand } from '../../src/core/simulation/command.js';
import type { InitialDisk, Origin } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import {
  counterexampleSearchWords,
  listCounterexampleSteps,
} from '../../src/i18n/catalogs/counterexample-search.js';
import { ClusterSearch } from '../../src/teaching/model-check/cluster-search.js';
import type { Stall } from '../../src/teaching/model-check/confirm-stall.js';
import { findStallReason } from '../../src/teaching/model-check/stall-reason.js';
import { sampleSize } from '../support/sample-size.js';
import { mechanicalEdits } from '../teaching/model-check/mechanical-edits.js';
import { findFalseStallClaims, playToEnding } from './stall-claims.js';
import { capabilitiesNeededByEdits } from '../../src/core/edits/edit-requirements.js';

const BOTH_AT_LEAST = { 'up-to-date': 'lastLogTerm ≥ myLastTerm and lastLogIndex ≥ myLastIndex' };

const disk = (currentTerm: number, ...terms: number[]): InitialDisk => ({
  currentTerm,
  votedFor: null,
  log: terms.map((term) => ({ term, command: 'SET x = 1' })),
});

const crash = (node: string): TimedCommand => ({ at: 0, command: { do: 'kill', node } });

const isolate = (node: string): TimedCommand => ({ at: 0, command: { do: 'isolate', node } });

const timeOut = (node: string, at: number): TimedCommand => ({
  at,
  command: { do: 'time-out', node },
});

const WRITE: TimedCommand = { at: 0, command: { do: 'request', to: 'S1', command: 'SET x = 2' } };

/** S1 leads term 2 and gets a write. S2 lacks its first entry, and S3 is down. */
const writing = (termOfS2 = 2): Partial<Origin> => ({
  leader: 'S1',
  disks: [disk(2, 1), disk(termOfS2), disk(2)],
  agenda: [crash('S3'), WRITE],
});

const withoutS3: Partial<Origin> = { agenda: [crash('S3')] };

const timeouts = (least: number, most: number): Partial<Origin> => ({
  settings: { electionTimeout: [least, most], latency: [10, 10] },
});

/** No election starts by itself during the run. */
const patient = timeouts(7000, 8000);

const voting = (cause: string, more: object = {}): object => ({
  kind: 'no-winner',
  obstacles: expect.arrayContaining([expect.objectContaining({ cause, ...more })]),
});

const copying = (cause: string): object => ({
  kind: 'uncommitted-entry',
  leader: 'S1',
  index: 2,
  obstacles: [{ cause, followers: ['S2'] }],
});

const STAGED_MS = 6000;

describe('The reason for a stall', () => {
  it.each<[string, LineEdits, Partial<Origin>, object]>([
    ['no timer runs out', {}, patient, { kind: 'no-election', isDecidedByEdit: false }],
    [
      'a majority is too few',
      { majority: 'n' },
      withoutS3,
      { kind: 'too-few-votes', votes: 2, needed: 3, isDecidedByEdit: true },
    ],
    [
      'a majority of pre-votes is too few',
      { majority: 'n' },
      { ...withoutS3, capabilities: ['pre-vote'] },
      { kind: 'too-few-votes', isPreVote: true, votes: 2, needed: 3 },
    ],
    [
      'even four of five votes are too few',
      { majority: 'n' },
      { ...withoutS3, nodes: 5 },
      { kind: 'too-few-votes', isPreVote: false, votes: 4, needed: 5 },
    ],
    [
      'a shorter log is rightly refused',
      {},
      { ...patient, disks: [disk(1, 1), disk(1)], agenda: [crash('S3'), timeOut('S2', 5000)] },
      {
        obstacles: [{ cause: 'log-behind', voters: ['S1'], candidates: ['S2'] }],
        logs: [
          { nodes: ['S1'], index: 1, term: 1 },
          { nodes: ['S2'], index: 0, term: 0 },
        ],
        misjudged: null,
      },
    ],
    [
      'each voter refuses other candidates',
      { 'up-to-date': 'lastLogIndex > myLastIndex + 1' },
      { nodes: 5, agenda: ['S4', 'S5'].map(crash), disks: [disk(1, 1, 1), disk(1, 1), disk(1)] },
      { obstacles: [{ cause: 'log-behind', voters: ['S1', 'S2', 'S3'], candidates: null }] },
    ],
    [
      'logs differ in their last term or their length',
      { 'up-to-date': 'false' },
      { nodes: 4, disks: [disk(2, 1), disk(2, 1), disk(2, 2), disk(2, 2, 2)] },
      {
        logs: [
          { nodes: ['S1', 'S2'], index: 1, term: 1 },
          { nodes: ['S3'], index: 1, term: 2 },
          { nodes: ['S4'], index: 2, term: 2 },
        ],
      },
    ],
    [
      'two servers refuse each other, after the first leader has stepped down',
      BOTH_AT_LEAST,
      { leader: 'S1', disks: [disk(1, 1, 1), disk(2, 2), disk(2, 2)], agenda: [crash('S2')] },
      {
        ...voting('log-behind', { voters: ['S1', 'S3'], candidates: ['S1', 'S3'] }),
        misjudged: { voter: 'S1', candidate: 'S3' },
      },
    ],
    [
      'pre-votes are refused',
      { 'up-to-date': 'false' },
      { capabilities: ['pre-vote'] },
      { ...voting('log-behind', { isPreVote: true }), keepsTerm: false },
    ],
    [
      'votes are refused after the pre-vote',
      { vote: 'false' },
      { capabilities: ['pre-vote'] },
      { kind: 'no-winner', obstacles: [{ cause: 'vote-unused', isPreVote: false }] },
    ],
    [
      'elections keep their term',
      { 'election-term': 'currentTerm' },
      {
        ...withoutS3,
        disks: [
          { ...disk(1), votedFor: 'S1' },
          { ...disk(1), votedFor: 'S2' },
        ],
      },
      { ...voting('already-voted'), keepsTerm: true, isTimeoutTooShort: false },
    ],
    ['every term counts as outdated', { stale: 'true' }, {}, voting('term-not-stale')],
    ['no request is considered', { 'considers-vote': 'false' }, {}, voting('not-a-voter')],
    ['votes are not counted', { 'count-vote': 'false' }, {}, voting('not-counted')],
    ['a reply ends the candidacy', { 'newer-reply': 'true' }, {}, voting('ends-candidacy')],
    [
      'timers are faster than replies',
      {},
      { nodes: 2, ...timeouts(20, 20) },
      { kind: 'no-winner', keepsTerm: false, isTimeoutTooShort: true },
    ],
    [
      'timers are 1 ms slower than replies',
      { 'count-vote': 'false' },
      { nodes: 2, ...timeouts(21, 21) },
      { kind: 'no-winner', isTimeoutTooShort: false },
    ],
    [
      'timers are slower than the fastest replies',
      { 'count-vote': 'false' },
      { settings: { electionTimeout: [100, 120], latency: [10, 60] } },
      { kind: 'no-winner', isTimeoutTooShort: false },
    ],
    [
      'followers depose every leader',
      { 'append-resets-timer': 'false' },
      {},
      { kind: 'changing-leaders', cause: 'higher-term' },
    ],
    [
      'every leader misses its replies',
      { 'append-reply': 'false' },
      { capabilities: ['check-quorum'], ...timeouts(110, 200) },
      { kind: 'changing-leaders', cause: 'no-majority' },
    ],
    ['the leader has no entry', {}, { nodes: 1 }, { kind: 'no-entry', leader: 'S1', term: 1 }],
    [
      'the rule for committing fails',
      { commit: 'false' },
      writing(),
      { kind: 'uncommitted-entry', index: 2, entryTerm: 2, copies: 2, obstacles: [] },
    ],
    [
      'the leader has only an entry from an older term',
      {},
      { ...writing(), agenda: [] },
      { kind: 'uncommitted-entry', index: 1, entryTerm: 1, copies: 3, obstacles: [] },
    ],
    ['every entry is committed', {}, writing(), { kind: 'no-entry', leader: 'S1', term: 2 }],
    [
      'two writes wait',
      { commit: 'false' },
      { ...writing(), agenda: [WRITE, WRITE] },
      { kind: 'uncommitted-entry', index: 2, copies: 3 },
    ],
    [
      'the leader has two entries from an older term',
      {},
      { leader: 'S1', disks: [disk(2, 1, 1), disk(2), disk(2)] },
      { kind: 'uncommitted-entry', index: 2, entryTerm: 1 },
    ],
    [
      'a follower lacks the entry, but is not needed',
      { commit: 'false' },
      { ...writing(), ...patient, agenda: [isolate('S3'), WRITE] },
      { copies: 2, obstacles: [] },
    ],
    [
      'no request arrives, and a follower has another entry at that index',
      {},
      {
        ...patient,
        leader: 'S1',
        disks: [disk(2, 1), disk(2, 1, 1), disk(2)],
        agenda: [isolate('S1'), WRITE],
      },
      { index: 2, copies: 1, obstacles: [{ cause: 'not-sent', followers: ['S2', 'S3'] }] },
    ],
    [
      'each follower lacks the entry for its own reason',
      { 'next-index': 'nextIndex' },
      { ...writing(), ...patient, agenda: [isolate('S3'), WRITE] },
      {
        obstacles: [
          { cause: 'rejects-mismatch', followers: ['S2'] },
          { cause: 'not-sent', followers: ['S3'] },
        ],
      },
    ],
    ['a copy is not recorded', { 'match-index': '0' }, writing(), copying('not-recorded')],
    [
      'an entry is not stored',
      { append: 'false', 'match-index': '0' },
      writing(),
      copying('not-stored'),
    ],
    ['nextIndex stays', { 'next-index': 'nextIndex' }, writing(), copying('rejects-mismatch')],
    ['a match is rejected', { 'log-matches': 'false' }, writing(), copying('rejects-match')],
    ['the leader’s term is rejected', { stale: 'true' }, writing(), copying('term-not-stale')],
    [
      'the leader ignores a higher term',
      { 'newer-reply': 'false', 'append-resets-timer': 'true' },
      writing(3),
      copying('higher-term'),
    ],
  ])('is true at the end of a run in which %s', (_, edits, start, expected) => {
    const capabilities = withRequiredCapabilities(capabilitiesNeededByEdits(edits));
    const origin = { seed: 1, edits, capabilities, ...start };
    const reason = runGeneratorToEnd(findStallReason(origin, 0, STAGED_MS));
    expect(reason).toMatchObject(expected);
    expect(findFalseStallClaims(reason, playToEnding(origin, 0, STAGED_MS))).toEqual([]);
    for (const words of Object.values(counterexampleSearchWords))
      expect(words.stallReason(reason)).not.toMatch(/undefined|null|\[object/);
  });
});

// A leader steps down 10 ms after another server's timeout. The last quarter of the whole run begins at 4500 ms.
it.each<[string, readonly TimedCommand[], number, string]>([
  ['one steps down', [timeOut('S2', 5000)], 0, 'no-entry'],
  [
    'the second steps down as the last quarter begins',
    [timeOut('S2', 1000), timeOut('S3', 4490)],
    0,
    'changing-leaders',
  ],
  ['the second steps down 1 ms earlier', [timeOut('S2', 1000), timeOut('S3', 4489)], 0, 'no-entry'],
  [
    'the first steps down as the stall begins',
    [timeOut('S2', 1000), timeOut('S3', 5000)],
    1010,
    'changing-leaders',
  ],
  [
    'the first steps down before the stall',
    [timeOut('S2', 1000), timeOut('S3', 5000)],
    1011,
    'no-entry',
  ],
  ['the second crashes', [timeOut('S2', 1000), { ...crash('S2'), at: 5000 }], 0, 'no-election'],
])(
  'Leaders count as changing only if two step down in a stall, and one late: %s',
  (_, agenda, from, kind) => {
    const origin = { seed: 1, leader: 'S1', ...patient, agenda };
    expect(runGeneratorToEnd(findStallReason(origin, from, STAGED_MS)).kind).toBe(kind);
  },
);

/** Returns the stall that the search finds in runs of up to this many steps. */
function searchForStall(edits: LineEdits, steps: number): Stall | null {
  const search = new ClusterSearch(3, edits, []);
  for (let level = 1; level <= steps && search.stall === null; level++) {
    if (runGeneratorToEnd(search.searchLevel(level, true)) !== null) break;
  }
  return search.stall;
}

function falseClaimsOf({ origin, reason, seconds, hasFaults }: Stall): readonly string[] {
  const from = hasFaults ? 0 : origin.agenda!.at(-1)!.at;
  return findFalseStallClaims(reason, playToEnding(origin, from, from + 1000 * seconds)).map(
    (claim) => `${JSON.stringify(origin.edits)}: ${claim}`,
  );
}

describe('The steps of a stall', { tags: 'slow', timeout: 120_000 }, () => {
  it('end with the two servers that refuse each other’s votes', () => {
    const stall = searchForStall(BOTH_AT_LEAST, 5)!;
    const searched = { nodes: [3], steps: 0, randomRuns: 0 };
    const words = counterexampleSearchWords.en;
    expect(listCounterexampleSteps({ searched, broken: null, stall }, words).at(-1)).toEqual({
      text: 'In the end, no candidate wins. S1 and S3 keep refusing to vote for each other, because the candidate’s log does not count as up to date. S1’s log ends with entry 2 from term 1. S3’s log ends with entry 1 from term 2. With the original rules, S1 would find S3’s log up to date. Your edit changes the outcome here.',
      event: stall.reason.event,
    });
    expect(falseClaimsOf(stall)).toEqual([]);
  });

  it('end with a true reason for generated edits', () => {
    const stalls = mechanicalEdits()
      .slice(0, sampleSize(100, 400))
      .flatMap(({ line, text }) => searchForStall({ [line]: text }, 3) ?? []);
    expect(stalls.length).toBeGreaterThan(20);
    expect(stalls.flatMap(falseClaimsOf)).toEqual([]);
  });
});

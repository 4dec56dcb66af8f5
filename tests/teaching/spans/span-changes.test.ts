import { describe, expect, it } from 'vitest';
import { nextMoment } from '../../../src/core/history/moment.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import {
  hasLogChanged,
  isMajorChange,
  listSpanChanges,
} from '../../../src/teaching/spans/span-changes.js';
import { replaySpan } from '../../../src/teaching/spans/span-events.js';
import { summarizeSpan } from '../../../src/teaching/spans/summarize-span.js';
import { automatic } from '../../support/outage-runs.js';
import {
  cutOneWay,
  heal,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { originOfLogs } from '../../support/staged-run.js';

/** Returns the events of the `ms` after some moves. */
function eventsAfter(moves: readonly Move[], ms: number, origin?: Partial<Origin>) {
  const start = playMoves(moves, origin);
  const past = { at: () => start, peek: nextMoment };
  return replaySpan(past, start.world.events, playMoves([...moves, ms], origin));
}

const changesAfter = (...span: Parameters<typeof eventsAfter>) =>
  listSpanChanges(eventsAfter(...span)).map(({ fact, nodes }) => `${nodes.join()} ${fact.kind}`);

const LED = [timeOut('S1'), 50];

describe('A server’s new term', () => {
  it('goes without saying if a follower answers a candidate', () => {
    expect(changesAfter([timeOut('S1')], 10, originOfLogs('1/1/1,1'))).toEqual([
      'S2 vote-granted',
      'S3 vote-refused',
    ]);
  });

  it('is news if a leader answers a candidate', () => {
    expect(changesAfter([...LED, timeOut('S2')], 10)).toEqual([
      'S1 term-adopted',
      'S1,S3 vote-granted',
    ]);
  });

  it('is news if a follower learns it from a heartbeat', () => {
    expect(changesAfter([isolate('S3'), timeOut('S1'), 15, heal], 15)).toContain('S3 term-adopted');
  });
});

describe('Refusals to vote twice', () => {
  const RIVALS = [timeOut('S1'), timeOut('S2')];

  it.each([
    ['are joined if they go to several candidates', [], [['S1,S2', true]]],
    ['name their candidate if there is only one', [cutOneWay('S2', 'S1')], [['S2', false]]],
  ])('%s', (_, cuts, expected) => {
    const changes = listSpanChanges(eventsAfter([...cuts, ...RIVALS], 10, { nodes: 2 }));
    expect(changes.map((one) => [one.nodes.join(), one.refusesSecondVotes])).toEqual(expected);
  });
});

it('Following a new leader is major news only for a candidate', () => {
  const moves = [cutOneWay('S3', 'S2'), timeOut('S1'), timeOut('S3'), 25];
  const following = listSpanChanges(eventsAfter(moves, 5)).filter(
    ({ fact }) => fact.kind === 'leader-recognised',
  );
  expect(following.map((change) => [change.nodes.join(), isMajorChange(change)])).toEqual([
    ['S2', false],
    ['S3', true],
  ]);
});

const subjectAfter = (...span: Parameters<typeof eventsAfter>) =>
  summarizeSpan(eventsAfter(...span)).subject?.events.map(({ fact }) => fact.kind);

describe('The subject of a span', () => {
  it('is a rejection only until the follower’s log has changed', () => {
    const subjects = [15, 25].map((ms) =>
      subjectAfter([timeOut('S1'), 25], ms, originOfLogs('1,2/1')),
    );
    expect(subjects).toEqual([['append-refused'], ['append-accepted']]);
  });

  it('is a rejection, also if the leader appends an entry after it', () => {
    const span = [[timeOut('S1'), 25, automatic(10)], 12, originOfLogs('1,2/1')] as const;
    expect(changesAfter(...span).at(-1)).toBe('S1 entry-stored');
    expect(subjectAfter(...span)).toEqual(['append-refused']);
  });

  it('is a single heartbeat, but none of several', () => {
    const subjects = [2, 3].map((nodes) => subjectAfter([...LED, 75], 5, { nodes }));
    expect(subjects).toEqual([['append-accepted'], undefined]);
  });

  it('is a lost election, with its refusals, once the replies have arrived', () => {
    const [refused, lost] = [19, 20].map(
      (ms) => summarizeSpan(eventsAfter([timeOut('S1')], ms, originOfLogs('1/1,1/1,1'))).subject,
    );
    expect(refused?.failure).toBeNull();
    expect(lost?.failure).toMatchObject({ kind: 'lost-election', candidate: 'S1' });
    expect(lost?.events.filter(({ fact }) => fact.kind === 'vote-refused')).toHaveLength(2);
  });

  it('is a split vote without its refusals, because no single one causes it', () => {
    const { subject } = summarizeSpan(
      eventsAfter([timeOut('S1'), timeOut('S2')], 20, { nodes: 2 }),
    );
    expect(subject?.failure?.kind).toBe('split-election');
    expect(subject?.events.map(({ fact }) => fact.kind)).toEqual(['vote-counted', 'vote-counted']);
  });
});

describe('A log', () => {
  it('has changed if an entry from another term replaces its last one', () => {
    const moves = [isolate('S1'), write(1), timeOut('S2'), 30, write(2, 'S2'), 30];
    const [before, after] = [moves, [...moves, heal, 200]].map((all) => playWithLeader(all).world);
    expect([before!, after!].map(({ servers }) => servers[0]?.node.log.length)).toEqual([1, 1]);
    expect(hasLogChanged('S1', before!, after!)).toBe(true);
  });

  it.each<[Move, boolean]>([
    [write(2), true],
    [{ do: 'compact', node: 'S1' }, false],
  ])('has changed after %j: %s', (move, hasChanged) => {
    const [before, after] = [0, move].map(
      (last) => playWithLeader([write(1), 25, last], { capabilities: ['snapshots'] }).world,
    );
    expect(hasLogChanged('S1', before!, after!)).toBe(hasChanged);
  });
});

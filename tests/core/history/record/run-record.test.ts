import { outcomesOfTerm } from '../../../../src/core/history/record/term-outcomes.js';
import { expect, it } from 'vitest';
import { momentFromNextWorld, nextMoment } from '../../../../src/core/history/moment.js';
import {
  isRefusedCandidate,
  outcomesSince,
  repairsSince,
} from '../../../../src/core/history/record/run-record.js';
import {
  crash,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';
import { outcomesOf } from './examples.js';

it.each<[string, Move[], Parameters<typeof playWithLeader>[1]]>([
  ['higher-term', [timeOut('S2'), 10], {}],
  ['no-contact', [isolate('S1'), 20_000], { capabilities: ['check-quorum'] }],
  [
    'removed',
    [write(1), 50, { do: 'reconfigure', voters: ['S2', 'S3'] }, 200],
    { capabilities: ['joint-consensus'] },
  ],
])('A leader steps down with the reason %s', (reason, moves, origin) => {
  const stepDowns = outcomesOf(playWithLeader(moves, origin)).filter(
    ({ kind }) => kind === 'step-down',
  );
  expect(stepDowns).toMatchObject([{ leader: 'S1', reason }]);
});

it('The record since an event are listed from the newest, without that event’s own', () => {
  const { record } = playWithLeader([crash('S3'), write(1), 30, restart('S3'), 200]);
  const since = [...outcomesSince(record, record.outcomes.at(1).event)];
  expect(since.map(({ kind }) => kind)).toEqual(['log-repair', 'committed-write']);
  expect(repairsSince(record, 0)).toEqual([since[0]]);
});

it.each([
  ['loses-quorum', [{ kind: 'step-down', leader: 'S1', reason: 'no-contact' }]],
  ['cannot-reach', []],
] as const)(
  'A real leader’s log line is a step-down only if it reports a lost majority: %s',
  (act, expected) => {
    const moment = playWithLeader([]);
    const { world } = moment;
    const facts = [{ kind: 'logged', act, node: 'S1', peer: null }] as const;
    const next = momentFromNextWorld(moment, { ...world, event: { ...world.event, facts } });
    expect(outcomesOf(next)).toMatchObject(expected);
  },
);

it('The record remains the same object after an event that does not affect it', () => {
  const moment = playWithLeader([write(1), 10]);
  const next = nextMoment(moment);
  expect(next.world.event.facts.map(({ kind }) => kind)).toContain('append-acknowledged');
  const committed = nextMoment(next);
  expect(committed.record).toBe(next.record);
});

it('The record lists actions and elections, but no automatic requests', () => {
  const stream = { do: 'stream', to: 'leader', every: 10 } as const;
  const { actions, elections } = playWithLeader([
    stream,
    50,
    crash('S1'),
    timeOut('S2'),
    30,
  ]).record;
  expect(Array.from(actions, ({ fact }) => fact.kind)).toEqual([
    'timed-out-by-hand',
    'stream-set',
    'killed',
    'timed-out-by-hand',
  ]);
  expect(Array.from(elections, ({ fact }) => fact.node)).toEqual(['S1', 'S2']);
});

it.each([
  ['won-election', [timeOut('S2'), 30], { kind: 'election-started', node: 'S2' }],
  ['lost-election', [isolate('S2'), timeOut('S2')], { kind: 'election-started', node: 'S2' }],
  [
    'log-repair',
    [crash('S3'), write(1), 30, restart('S3'), 200],
    { kind: 'restarted', node: 'S3' },
  ],
] as const)('An outcome of the kind %s names the fact with which it began', (kind, moves, fact) => {
  const outcome = outcomesOf(playWithLeader([...moves])).findLast((one) => one.kind === kind);
  expect(outcome).toMatchObject({ start: { fact } });
});

it('A candidate’s crash explains its term, but is no outcome of its own', () => {
  const moment = playWithLeader([timeOut('S2'), 10, crash('S2')]);
  expect(outcomesOfTerm(moment, 2)).toMatchObject([{ candidate: 'S2', reason: 'crashed' }]);
  expect(outcomesOf(moment).map(({ kind }) => kind)).toEqual(['step-down']);
});

it('A winner is not a refused candidate', () => {
  expect(isRefusedCandidate(playWithLeader([]).record.outcomes.at(1))).toBe(false);
});

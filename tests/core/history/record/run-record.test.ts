import { expect, it } from 'vitest';
import { momentAfterCommand, momentFromNextWorld } from '../../../../src/core/history/moment.js';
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

it('The record remain the same object after an event that does not affect them', () => {
  const moment = playWithLeader([write(1)]);
  const next = momentAfterCommand(moment, {
    at: 50,
    command: { do: 'clock', node: 'S2', rate: 2 },
  });
  expect(next.record).toBe(moment.record);
});

it('A winner is not a refused candidate', () => {
  expect(isRefusedCandidate(playWithLeader([]).record.outcomes.at(1))).toBe(false);
});

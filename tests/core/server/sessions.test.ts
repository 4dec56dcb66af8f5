import { describe, expect, it } from 'vitest';
import { ledByS1 } from '../../support/led-cluster.js';
import type { TestRun } from '../../support/test-run.js';

function send(run: TestRun, sequence: number, client = 'C1', to = 'leader') {
  run.do({ do: 'request', to, command: 'ADD x 1', client, sequence });
  return run.pass(200).answers.at(-1);
}

describe('a retry', () => {
  it('is executed again without sessions', () => {
    const run = ledByS1({});
    expect([send(run, 1), send(run, 1)]).toMatchObject([{ result: '1' }, { result: '2' }]);
  });

  it('gets the first reply, also through a follower', () => {
    const run = ledByS1({ capabilities: ['sessions'] });
    expect(send(run, 1)).toEqual(send(run, 1, 'C1', 'S2'));
    expect(run.factsOfKind('client-registered')).toHaveLength(3);
    expect(run.factsOfKind('duplicate-skipped')[0]).toMatchObject({
      client: 'C1',
      index: 2,
      first: 1,
    });
    expect(send(run, 2)).toMatchObject({ result: '2' });
    expect(send(run, 1)).toEqual({ error: 'old-sequence' });
  });

  it.each(['C2', 'constructor', '__proto__'])(
    'is not confused with the same sequence number from the client %s',
    (other) => {
      const run = ledByS1({ capabilities: ['sessions'] });
      send(run, 1);
      expect([send(run, 1, other), send(run, 1, other)]).toMatchObject([
        { result: '2' },
        { result: '2' },
      ]);
    },
  );

  it('is recognised after all servers have restarted from snapshots', () => {
    const run = ledByS1({
      capabilities: ['sessions', 'snapshots'],
      settings: { snapshotAfter: 1 },
    });
    const first = send(run, 1);
    for (const node of ['S1', 'S2', 'S3']) {
      run.do({ do: 'kill', node });
      run.do({ do: 'restart', node });
    }
    expect(send(run.untilLeader(), 1)).toEqual(first);
  });
});

it('A client is registered once, and only its last request has a known first attempt', () => {
  const run = ledByS1({ nodes: 1, capabilities: ['sessions'] });
  for (const sequence of [1, 2, 2, 1]) send(run, sequence);
  expect(run.answers[2]).toEqual({ index: 2, term: 1, result: '2' });
  expect(run.factsOfKind('client-registered')).toMatchObject([{ index: 1 }]);
  expect(run.factsOfKind('duplicate-skipped')).toMatchObject([{ first: 2 }, { first: null }]);
});

it('A client is registered only once an edited rule records its session', () => {
  const edits = { 'records-session': 'sequence = lastSequence + 2' };
  const run = ledByS1({ nodes: 1, capabilities: ['sessions'], edits });
  for (const sequence of [1, 2, 4]) send(run, sequence);
  expect(run.factsOfKind('client-registered')).toMatchObject([{ sequence: 2 }]);
  expect(run.server('S1').sessions.get('C1')?.sequence).toBe(4);
});

import { describe, expect, it } from 'vitest';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import type { ReadWay } from '../../../src/core/server/reads.js';
import { Run } from '../../support/run.js';

/** S1 leads five nodes, or three, with messages that take 10 ms. */
function ledByS1(capabilities: readonly CapabilityName[], nodes = 3): Run {
  const run = new Run({ seed: 1, nodes, capabilities, settings: { latency: [10, 10] } });
  run.do({ do: 'time-out', node: 'S1' });
  return run.pass(400);
}

const termOf = (run: Run, id: string) => run.server(id).node.currentTerm;

function returned(capabilities: readonly CapabilityName[]) {
  const run = ledByS1(capabilities);
  run.do({ do: 'partition', groups: [['S3']] });
  run.pass(2000).do({ do: 'heal-all' });
  return run.pass(1000);
}

describe('a node that rejoins after a partition', () => {
  it('deposes a healthy leader with its higher term', () => {
    const run = returned([]);
    expect(termOf(run, run.leader)).toBeGreaterThan(3);
  });

  it('leaves the leader and the term unchanged with pre-vote (D§9.6)', () => {
    const run = returned(['pre-vote']);
    expect(run.leader).toBe('S1');
    expect(run.world.servers.map(({ node }) => node.currentTerm)).toEqual([1, 1, 1]);
    expect(run.told('pre-vote-started').length).toBeGreaterThan(5);
  });

  it('is ignored with CheckQuorum, until it rejects the leader itself (D§4.2.3)', () => {
    const run = returned(['check-quorum']);
    const ignored = run.told('vote-refused').filter(({ reason }) => reason === 'has-leader');
    expect(ignored.length + run.told('stepped-down').length).toBeGreaterThan(0);
  });
});

function cutOff(capabilities: readonly CapabilityName[]) {
  const run = ledByS1(capabilities, 5);
  run.do({ do: 'partition', groups: [['S1', 'S2']] });
  run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  return run.pass(900);
}

describe('a leader in a minority', () => {
  it('steps down after an election timeout with CheckQuorum, and tells its clients (D§6.2)', () => {
    expect(cutOff([]).server('S1').node.leadership).not.toBeNull();
    const run = cutOff(['check-quorum']);
    expect(run.server('S1').node.leadership).toBeNull();
    expect(run.told('stepped-down')).toMatchObject([{ node: 'S1', heard: 2, clusterSize: 5 }]);
    expect(run.told('client-answered')).toMatchObject([{ answer: { error: 'outcome-unknown' } }]);
  });
});

describe('leadership transfer (D§3.10)', () => {
  it('hands over within a few messages', () => {
    const run = ledByS1(['transfer', 'pre-vote', 'check-quorum'], 5);
    run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
    run.do({ do: 'transfer', to: 'S4' });
    run.do({ do: 'request', to: 'S1', command: 'SET x = 2' });
    run.pass(60);
    expect(run.leader).toBe('S4');
    expect(run.told('client-answered')).toMatchObject([
      { command: 'SET x = 2', answer: { error: 'transferring', leader: 'S4' } },
      { command: 'SET x = 1', answer: { result: '1' } },
    ]);
    expect(run.told('transfer-started')).toMatchObject([{ to: 'S4', missing: 1 }]);
  });

  it('is given up after an election timeout, and the leader takes commands again', () => {
    const run = ledByS1(['transfer']);
    run.do({ do: 'kill', node: 'S2' });
    run.do({ do: 'transfer', to: 'S2' });
    run.pass(400).do({ do: 'request', to: 'S1', command: 'SET x = 1' });
    run.pass(100);
    expect(run.told('transfer-given-up')).toMatchObject([{ to: 'S2' }]);
    expect(run.told('client-answered')).toMatchObject([{ answer: { result: '1' } }]);
  });

  it('is refused without the capability', () => {
    const run = ledByS1([]);
    run.do({ do: 'transfer', to: 'S2' });
    expect(run.told('command-refused')).toMatchObject([{ reason: 'capability-off' }]);
  });
});

/** The new leader has changed x from 1 to 2; S1 does not know. Returns the answer to `GET x` at S1. */
function answerTo(read: ReadWay, capabilities: readonly CapabilityName[], rate = 1) {
  const run = ledByS1(capabilities);
  run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(300).do({ do: 'clock', node: 'S1', rate });
  run.do({ do: 'partition', groups: [['S1']] });
  run.do({ do: 'time-out', node: 'S2' });
  const successor = () =>
    run.world.servers.find(({ id, node }) => id !== 'S1' && node.leadership !== null)?.id;
  for (let i = 0; i < 100 && successor() === undefined; i++) run.pass(10);
  run.do({ do: 'request', to: successor() ?? 'S2', command: 'SET x = 2' });
  run.pass(40).do({ do: 'request', to: 'S1', command: 'GET x', read });
  run.pass(1100);
  return run.told('client-answered').find(({ command }) => command === 'GET x')?.answer;
}

describe('a read at an old leader behind a partition', () => {
  it('is stale if the node answers from its own state', () => {
    expect(answerTo('local', [])).toMatchObject({ result: '1' });
  });

  it('returns no value with ReadIndex or through the log (D§6.4)', () => {
    for (const way of ['log', 'index'] as const) {
      expect(answerTo(way, ['read-index'])).not.toHaveProperty('result');
    }
  });

  it('returns a stale value by lease only if the leader’s clock is far too slow', () => {
    expect(answerTo('lease', ['lease-reads'])).not.toHaveProperty('result');
    expect(answerTo('lease', ['lease-reads'], 0.1)).toMatchObject({ result: '1' });
  });
});

describe('reads', () => {
  it('need no log entry with ReadIndex, and no message with a lease (D§6.4)', () => {
    for (const [way, kind] of [
      ['index', 'read-confirmed'],
      ['lease', 'read-by-lease'],
    ] as const) {
      const run = ledByS1(['lease-reads']);
      run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
      run.pass(100);
      const { length } = run.server('S1').node.log;
      run.do({ do: 'request', to: 'S3', command: 'GET x', read: way });
      run.pass(60);
      expect(run.told(kind)).toMatchObject([{ node: 'S1', command: 'GET x', readIndex: length }]);
      expect(run.server('S1').node.log).toHaveLength(length);
      expect(run.told('client-answered').at(-1)?.answer).toMatchObject({ result: '1' });
    }
  });
});

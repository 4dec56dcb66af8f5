import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextDeadline } from '../../../src/core/raft/node.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import { listNextEventChoices } from '../../../src/core/simulation/next-event-choices.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';
import {
  arbitraryCapabilities,
  arbitraryScriptWith,
  playCapabilityScript,
  scriptOrigin,
} from '../../support/capability-fault-scripts.js';
import { WorldCollectingRun } from '../../support/fault-scripts.js';
import { sampleSize } from '../../support/sample-size.js';
import { StillRun } from '../../support/still-run.js';
import type { TestRun } from '../../support/test-run.js';

describe('while the clock stands still', () => {
  it('a heartbeat carries an entry that was lost', () => {
    const run = new StillRun([]);
    run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
    for (const { id } of run.messages) run.do({ do: 'drop', exchange: id });
    run.beat(1);
    expect(run.node('S1').commitIndex).toBe(1);
  });

  it.each(['pre-vote', 'check-quorum', 'lease-reads'] as const)(
    'a crashed leader is replaced with %s',
    (capability) => {
      const run = new StillRun([capability]);
      run.do({ do: 'kill', node: 'S1' });
      run.timeOut('S2');
      expect(() => run.leader).toThrow('no leader');
      run.timeOut('S3');
      if (capability !== 'pre-vote') run.timeOut('S3');
      expect(run.leader).toBe('S3');
    },
  );

  it('a new voter that has missed its promotion gives up on a crashed leader', () => {
    const run = new StillRun(['pre-vote', 'single-server', 'learners'], { members: ['S1', 'S2'] });
    run.do({ do: 'reconfigure', voters: ['S1', 'S2'], learners: ['S3'] });
    run.deliverAll();
    run.do({ do: 'reconfigure', voters: ['S1', 'S2', 'S3'] });
    run.deliverAll('S3');
    for (const { id } of run.messages) run.do({ do: 'drop', exchange: id });
    run.do({ do: 'kill', node: 'S1' });
    expect(run.node('S3').electionTimer).toBeNull();
    run.timeOut('S2');
    expect(run.leader).toBe('S2');
  });

  it('a leader that is cut off steps down after the longest election timeout', () => {
    const run = new StillRun(['check-quorum']);
    run.beat(5);
    run.do({ do: 'partition', groups: [['S1']] });
    run.beat(2);
    expect(run.leader).toBe('S1');
    run.beat(1);
    expect(run.factsOfKind('stepped-down')).toMatchObject([{ rule: 'check-quorum', at: 0 }]);
  });

  it('a late reply counts as contact only at the time of its request', () => {
    const run = new StillRun(['check-quorum']);
    const fireHeartbeatTimer = () => run.do({ do: 'beat', node: 'S1' });
    fireHeartbeatTimer();
    const heartbeat = { do: 'deliver', exchange: run.messages[0]!.id } as const;
    fireHeartbeatTimer();
    run.do(heartbeat);
    run.do(heartbeat);
    fireHeartbeatTimer();
    expect(run.leader).toBe('S1');
    fireHeartbeatTimer();
    expect(run.factsOfKind('stepped-down')).toHaveLength(1);
  });

  it('a leader accepts writes again after its TimeoutNow was lost', () => {
    const run = new StillRun(['transfer']);
    run.do({ do: 'transfer', to: 'S2' });
    run.dropFirst('/timeout_now');
    run.beat(3);
    run.request('S1', 'SET x = 1');
    expect(run.server('S1').machine.get('x')).toBe('1');
  });

  it('a lost snapshot is sent again', () => {
    const run = new StillRun(['snapshots']);
    run.do({ do: 'kill', node: 'S3' });
    run.request('S1', 'SET x = 1');
    run.do({ do: 'compact', node: 'S1' });
    run.do({ do: 'restart', node: 'S3' });
    run.do({ do: 'beat', node: 'S1' });
    run.dropFirst('/install_snapshot');
    run.beat(3);
    expect(run.server('S3').machine.get('x')).toBe('1');
  });

  it('a leader gives up on a silent learner', () => {
    const run = new StillRun(['learners', 'single-server'], { members: ['S1', 'S2'] });
    run.do({ do: 'kill', node: 'S3' });
    run.do({ do: 'reconfigure', voters: ['S1', 'S2', 'S3'] });
    run.beat(29);
    expect(run.factsOfKind('catch-up-failed')).toEqual([]);
    run.beat(1);
    expect(run.factsOfKind('catch-up-failed')).toMatchObject([{ reason: 'silent' }]);
  });
});

const readResults = (run: TestRun) =>
  run
    .factsOfKind('client-answered')
    .flatMap(({ command, answer }) =>
      command === 'GET x' && 'result' in answer ? [answer.result] : [],
    );

/** S2 replaces S1 and writes x = 2. Then S1 gets a read, and S2's reply to an earlier heartbeat. */
function readAtDeposedLeader(edits: Origin['edits'] = {}) {
  const run = new StillRun(['read-index'], { edits });
  run.request('S1', 'SET x = 1');
  run.do({ do: 'beat', node: 'S1' });
  const exchange = run.messages.find(({ to }) => to === 'S2')!.id;
  run.do({ do: 'deliver', exchange });
  run.timeOut('S2', 'S1');
  run.request('S2', 'SET x = 2', 'S1');
  run.do({ do: 'request', to: 'S1', command: 'GET x' });
  run.do({ do: 'deliver', exchange });
  return run;
}

describe('a read at a deposed leader, in the same millisecond as its last heartbeats', () => {
  it('is confirmed by no earlier reply, and fails when the leader learns of the new term', () => {
    const run = readAtDeposedLeader();
    expect(run.node('S1').leadership?.beyond?.reads).toHaveLength(1);
    run.deliverAll();
    expect(readResults(run)).toEqual([]);
    expect(run.node('S1').leadership).toBeNull();
  });

  it('is stale if an edit compares times', () => {
    expect(readResults(readAtDeposedLeader({ 'confirms-read': 'heardAt ≥ askedAt' }))).toEqual([
      '1',
    ]);
  });

  it('is not confirmed by the round of an earlier read', () => {
    const run = new StillRun(['read-index']);
    run.do({ do: 'request', to: 'S1', command: 'GET x' });
    const exchange = run.messages[0]!.id;
    run.do({ do: 'request', to: 'S1', command: 'GET x' });
    run.do({ do: 'deliver', exchange });
    run.do({ do: 'deliver', exchange });
    expect(readResults(run)).toHaveLength(1);
    run.deliverAll();
    expect(readResults(run)).toHaveLength(2);
  });
});

it('a reply confirms a later read if an edit dates the contact by its arrival', () => {
  const run = new StillRun(['read-index'], { edits: { 'leader-contact': 'arrivedAt' } });
  run.do({ do: 'beat', node: 'S1' });
  const exchange = run.messages[0]!.id;
  run.do({ do: 'deliver', exchange });
  run.pass(1).do({ do: 'request', to: 'S1', command: 'GET x' });
  expect(run.do({ do: 'deliver', exchange }).map(({ kind }) => kind)).toContain('read-confirmed');
});

/** The facts and messages of an event. An election reports the time that really passed, so that figure is left out. */
const effectsOf = ({ event, exchanges }: World) => ({
  facts: event.facts
    .filter(({ kind }) => !kind.endsWith('-by-hand'))
    .map((fact) => (fact.kind.endsWith('-started') ? { ...fact, waited: 0 } : fact)),
  requests: exchanges
    .toSorted((a, b) => a.id - b.id)
    .map(({ to, path, request }) => ({ to, path, request })),
});

it(
  'a timer that is fired early has the effects that it has when it runs out',
  { tags: 'slow' },
  async () => {
    let compared = 0;
    const property = fc.property(arbitraryScriptWith(arbitraryCapabilities), (script) => {
      const run = new WorldCollectingRun(scriptOrigin(script));
      playCapabilityScript(script, run);
      for (const world of run.worlds.filter((_, i) => i % 20 === 0)) {
        for (const { node, timer, command } of listNextEventChoices(world).timers) {
          // Nothing else may happen until the timer runs out.
          const alone: World = {
            ...world,
            settings: { ...world.settings, snapshotAfter: 0 },
            servers: world.servers.map((server) =>
              server.id === node ? server : { ...server, status: 'paused' },
            ),
            exchanges: [],
            stream: null,
            weather: null,
          };
          const { node: state } = world.servers.find(({ id }) => id === node)!;
          const isTie =
            state.candidacy?.retryTimer.deadline === (state.electionTimer?.deadline ?? NaN);
          if (nextDeadline(state) !== timer.deadline || timer.deadline <= world.time || isTie)
            continue;
          compared++;
          expect(effectsOf(applyUserCommand(alone, { at: world.time, command }))).toEqual(
            effectsOf(advanceWorldOneEvent(alone)),
          );
        }
      }
    });
    await fc.assert(property, { numRuns: sampleSize(20, 60) });
    expect(compared).toBeGreaterThan(100);
  },
);

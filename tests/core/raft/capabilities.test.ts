import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  areCompatible,
  capabilities,
  CAPABILITIES,
  complete,
  withCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { figure2, memoryOnly } from '../../../src/core/raft/rules.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import {
  anyCapabilities,
  playBeyond,
  scriptWith,
  type ScriptBeyond,
} from '../../support/faults-beyond.js';
import { getsOver } from '../../support/faults.js';
import {
  appendReply,
  AT,
  DEADLINE,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  take,
} from '../../support/nodes.js';
import { Run } from '../../support/run.js';

describe('capabilities', () => {
  it('share no rule, so that their order does not matter', () => {
    const together = CAPABILITIES.filter((name) => name !== 'single-server');
    expect(areCompatible(together)).toBe(true);
    const rules = together.flatMap((name) => Object.keys(capabilities[name].rules));
    expect(rules).toEqual([...new Set(rules)]);
  });

  it('cannot include both ways to change the voters', () => {
    expect(() => createWorld({ seed: 1, capabilities: CAPABILITIES })).toThrow(RangeError);
  });

  it('are completed with their dependencies, in a fixed order', () => {
    for (const name of CAPABILITIES) {
      const all = complete([name]);
      expect(all).toContain(name);
      expect(all.flatMap((one) => capabilities[one].needs).every((one) => all.includes(one))).toBe(
        true,
      );
      expect(complete(all.toReversed())).toEqual(all);
    }
  });

  it('leave the rules of Figure 2 unchanged when all are off', () => {
    expect(withCapabilities(figure2, [])).toBe(figure2);
    expect(createWorld({ seed: 1 }).capabilities).toEqual([]);
  });

  it('give the same rules object each time, for each preset', () => {
    const names = complete(['no-op']);
    expect(withCapabilities(figure2, names)).toBe(withCapabilities(figure2, names));
    expect(withCapabilities(memoryOnly, names)).not.toBe(withCapabilities(figure2, names));
  });
});

function survived(one: ScriptBeyond): Run {
  const run = playBeyond(one);
  expect(run.safety.violations).toEqual([]);
  expect(run.told('panicked')).toEqual([]);
  return run;
}

describe('random faults', () => {
  it('cause no violation or panic with any capability or pair of capabilities', () => {
    const happened = new Set<string>();
    const pairs = CAPABILITIES.flatMap((one, i) =>
      CAPABILITIES.slice(i).map((other) => [one, other]),
    ).filter(areCompatible);
    const scripts = fc.sample(fc.noBias(scriptWith(fc.constant([]))), pairs.length);
    scripts.forEach((one, i) => {
      const { facts } = survived({ ...one, capabilities: complete(pairs[i]!) });
      for (const { kind } of facts) happened.add(kind);
    });
    const used =
      'pre-vote-refused stepped-down timeout-now-sent read-confirmed read-by-lease snapshot-installed duplicate-skipped configured';
    expect([...happened]).toEqual(expect.arrayContaining(used.split(' ')));
  });

  it('leave a cluster with any capabilities able to recover', () => {
    const recovers = fc.property(scriptWith(anyCapabilities), (one) => {
      expect(getsOver(survived(one))).toBe(true);
    });
    fc.assert(recovers, { numRuns: 10 });
  });
});

/** S1 stores an entry on a majority and crashes before it learns of that. Nobody writes after it. */
function afterUntoldCopies(capabilities: readonly CapabilityName[]): Run {
  const run = new Run({ seed: 1, capabilities, settings: { latency: [10, 10] } });
  run.do({ do: 'time-out', node: 'S1' });
  run.pass(60).do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(15).do({ do: 'kill', node: 'S1' });
  return run.pass(1000);
}

/** For the new leader: the index of that entry, and how far the log is committed. */
function foundBy(run: Run) {
  const { log, commitIndex } = run.server(run.leader).node;
  const index = [...log].findIndex(({ command }) => command === 'SET x = 1') + 1;
  return { index, isCommitted: commitIndex >= index };
}

describe('no-op entries (§8)', () => {
  it('commit what an earlier leader left on a majority', () => {
    expect(foundBy(afterUntoldCopies([]))).toEqual({ index: 1, isCommitted: false });
    expect(foundBy(afterUntoldCopies(['no-op']))).toEqual({ index: 2, isCommitted: true });
  });
});

const diskWith = (...terms: readonly number[]) => ({
  currentTerm: 5,
  votedFor: null,
  log: entriesFrom(1, ...terms),
});

/** The indexes at which S1 tries to continue S2's log, which has entries from these terms. */
function triesOn(capabilities: readonly CapabilityName[], ...terms: readonly number[]) {
  const disks = [diskWith(1, 4, 4, 5, 5, 5), diskWith(...terms), diskWith(1)];
  const run = new Run({ seed: 1, capabilities, disks });
  run.do({ do: 'time-out', node: 'S1' });
  run.pass(400).do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(400);
  const [leader, follower] = run.world.servers.map(({ node }) => [...node.log]);
  expect(follower).toEqual(leader);
  const refused = run
    .told('append-refused')
    .flatMap((fact) => (fact.node === 'S2' && 'prevLogIndex' in fact ? [fact.prevLogIndex] : []));
  // A heartbeat can ask the same again.
  return [...new Set(refused)];
}

describe('fast log backup (§5.3)', () => {
  it('skips a term at once instead of trying every index', () => {
    expect(triesOn([], 1, 2, 2, 2, 2, 2)).toEqual([6, 5, 4, 3, 2]);
    expect(triesOn(['fast-backup'], 1, 2, 2, 2, 2, 2)).toEqual([6]);
    expect(triesOn(['fast-backup'], 1, 4, 4, 4, 4, 4)).toEqual([6]);
    expect(triesOn(['fast-backup'], 1, 2, 2, 3, 3, 3)).toEqual([6, 3]);
    expect(triesOn(['fast-backup'], 1)).toEqual([6]);
  });

  it('stops at the leader’s snapshot and sends it when the conflict begins inside it', () => {
    const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 2, lastConfig: null, data: null };
    const leader = leaderWith({ currentTerm: 2, log: logOf(2, 2, 2, 2, 2, 2).after(snapshot) });
    const rejection = { term: 2, success: false, conflictTerm: 1, conflictIndex: 1 };
    const { node, sends } = take(leader, appendReply('S2', rejection, { prevLogIndex: 6 }), {
      rules: withCapabilities(figure2, ['fast-backup', 'snapshots']),
    });
    expect(node.leadership?.nextIndex['S2']).toBe(4);
    expect(sends).toMatchObject([{ to: 'S2', path: '/install_snapshot' }]);
  });
});

describe('pre-vote (D§9.6)', () => {
  it('makes a follower forget its leader, but keep its term, when its timer expires', () => {
    const { node } = take(nodeWith({ currentTerm: 2, leaderId: 'S2' }), DEADLINE, {
      at: { ...AT, now: OLD_TIMER.deadline },
      rules: withCapabilities(figure2, ['pre-vote']),
    });
    expect(node).toMatchObject({ leaderId: null, currentTerm: 2, candidacy: { term: 3 } });
  });
});

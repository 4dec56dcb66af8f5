import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  areCapabilitiesCompatible,
  CAPABILITY_DEFINITIONS,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  withCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES } from '../../../src/core/raft/rules.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import {
  arbitraryCapabilities,
  playCapabilityScript,
  arbitraryScriptWith,
  type CapabilityFaultScript,
} from '../../support/capability-fault-scripts.js';
import {
  appendReply,
  AT,
  DEADLINE,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  stepNode,
} from '../../support/nodes.js';
import { checkProgress } from '../../support/progress.js';
import { TestRun } from '../../support/test-run.js';

describe('capabilities', () => {
  it('share no rule, so that their order does not matter', () => {
    const compatible = CAPABILITY_NAMES.filter((name) => name !== 'single-server');
    expect(areCapabilitiesCompatible(compatible)).toBe(true);
    const rules = compatible.flatMap((name) => Object.keys(CAPABILITY_DEFINITIONS[name].rules));
    expect(rules).toEqual([...new Set(rules)]);
  });

  it('cannot include both ways to change the voters', () => {
    expect(() => createWorld({ seed: 1, capabilities: CAPABILITY_NAMES })).toThrow(RangeError);
  });

  it('are completed with their dependencies, in a fixed order', () => {
    for (const name of CAPABILITY_NAMES) {
      const all = withRequiredCapabilities([name]);
      expect(all).toContain(name);
      expect(
        all.flatMap((one) => CAPABILITY_DEFINITIONS[one].needs).every((one) => all.includes(one)),
      ).toBe(true);
      expect(withRequiredCapabilities(all.toReversed())).toEqual(all);
    }
  });

  it('leave the rules of Figure 2 unchanged when all are off', () => {
    expect(withCapabilities(FIGURE_2_RULES, [])).toBe(FIGURE_2_RULES);
    expect(createWorld({ seed: 1 }).capabilities).toEqual([]);
  });

  it('give the same rules object each time, for each preset', () => {
    const names = withRequiredCapabilities(['no-op']);
    expect(withCapabilities(FIGURE_2_RULES, names)).toBe(withCapabilities(FIGURE_2_RULES, names));
    expect(withCapabilities(MEMORY_ONLY_RULES, names)).not.toBe(
      withCapabilities(FIGURE_2_RULES, names),
    );
  });
});

function playSafely(one: CapabilityFaultScript): TestRun {
  const run = playCapabilityScript(one);
  expect(run.safety.violations).toEqual([]);
  expect(run.factsOfKind('panicked')).toEqual([]);
  return run;
}

describe('random faults', { tags: 'slow' }, () => {
  describe('with any capability or pair of capabilities', () => {
    let runs: readonly TestRun[] = [];

    beforeAll(async () => {
      const pairs = CAPABILITY_NAMES.flatMap((one, i) =>
        CAPABILITY_NAMES.slice(i).map((other) => [one, other]),
      ).filter(areCapabilitiesCompatible);
      const scripts = await fc.sample(fc.noBias(arbitraryScriptWith(fc.constant([]))), {
        numRuns: pairs.length,
      });
      runs = scripts.map((one, i) =>
        playCapabilityScript({ ...one, capabilities: withRequiredCapabilities(pairs[i]!) }),
      );
    });

    it('cause no violation or panic', () => {
      expect(runs.flatMap((run) => run.safety.violations)).toEqual([]);
      expect(runs.flatMap((run) => run.factsOfKind('panicked'))).toEqual([]);
    });

    it('make use of the capabilities', () => {
      const factKinds = new Set(runs.flatMap(({ facts }) => facts.map(({ kind }) => kind)));
      const used =
        'pre-vote-refused stepped-down timeout-now-sent read-confirmed read-by-lease snapshot-installed duplicate-skipped configured';
      expect([...factKinds]).toEqual(expect.arrayContaining(used.split(' ')));
    });
  });

  it('leave a cluster with any capabilities able to make progress', async () => {
    const recovers = fc.property(arbitraryScriptWith(arbitraryCapabilities), (one) => {
      expect(() => checkProgress(playSafely(one), one.seed)).not.toThrow();
    });
    await fc.assert(recovers, { numRuns: 30 });
  });
});

/** S1 stores an entry on a majority and crashes before it learns of that. Nobody writes after it. */
function crashBeforeCommit(capabilities: readonly CapabilityName[]): TestRun {
  const run = new TestRun({ seed: 1, capabilities, settings: { latency: [10, 10] } });
  run.do({ do: 'time-out', node: 'S1' });
  run.pass(60).do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(15).do({ do: 'kill', node: 'S1' });
  return run.pass(1000);
}

/** For the new leader: the index of that entry, and how far the log is committed. */
function entryAtNewLeader(run: TestRun) {
  const { log, commitIndex } = run.server(run.leader).node;
  const index = [...log].findIndex(({ command }) => command === 'SET x = 1') + 1;
  return { index, isCommitted: commitIndex >= index };
}

describe('no-op entries (§8)', () => {
  it('commit what an earlier leader left on a majority', () => {
    expect(entryAtNewLeader(crashBeforeCommit([]))).toEqual({ index: 1, isCommitted: false });
    expect(entryAtNewLeader(crashBeforeCommit(['no-op']))).toEqual({ index: 2, isCommitted: true });
  });
});

const diskWith = (...terms: readonly number[]) => ({
  currentTerm: 5,
  votedFor: null,
  log: entriesFrom(1, ...terms),
});

/** The indexes at which S1 tries to continue S2's log, which has entries from these terms. */
function rejectedIndexes(capabilities: readonly CapabilityName[], ...terms: readonly number[]) {
  const disks = [diskWith(1, 4, 4, 5, 5, 5), diskWith(...terms), diskWith(1)];
  const run = new TestRun({ seed: 1, capabilities, disks });
  run.do({ do: 'time-out', node: 'S1' });
  run.pass(400).do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(400);
  const [leader, follower] = run.world.servers.map(({ node }) => [...node.log]);
  expect(follower).toEqual(leader);
  const refused = run
    .factsOfKind('append-refused')
    .flatMap((fact) => (fact.node === 'S2' && 'prevLogIndex' in fact ? [fact.prevLogIndex] : []));
  // A heartbeat can ask the same again.
  return [...new Set(refused)];
}

describe('fast log backup (§5.3)', () => {
  it('skips a term at once instead of trying every index', () => {
    expect(rejectedIndexes([], 1, 2, 2, 2, 2, 2)).toEqual([6, 5, 4, 3, 2]);
    expect(rejectedIndexes(['fast-backup'], 1, 2, 2, 2, 2, 2)).toEqual([6]);
    expect(rejectedIndexes(['fast-backup'], 1, 4, 4, 4, 4, 4)).toEqual([6]);
    expect(rejectedIndexes(['fast-backup'], 1, 2, 2, 3, 3, 3)).toEqual([6, 3]);
    expect(rejectedIndexes(['fast-backup'], 1)).toEqual([6]);
  });

  it('stops at the leader’s snapshot and sends it when the conflict begins inside it', () => {
    const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 2, lastConfig: null, data: null };
    const leader = leaderWith({
      currentTerm: 2,
      log: logOf(2, 2, 2, 2, 2, 2).withSnapshot(snapshot),
    });
    const rejection = { term: 2, success: false, conflictTerm: 1, conflictIndex: 1 };
    const { node, sends } = stepNode(leader, appendReply('S2', rejection, { prevLogIndex: 6 }), {
      rules: withCapabilities(FIGURE_2_RULES, ['fast-backup', 'snapshots']),
    });
    expect(node.leadership?.nextIndex['S2']).toBe(4);
    expect(sends).toMatchObject([{ to: 'S2', path: '/install_snapshot' }]);
  });
});

describe('pre-vote (D§9.6)', () => {
  it('makes a follower forget its leader, but keep its term, when its timer expires', () => {
    const { node } = stepNode(nodeWith({ currentTerm: 2, leaderId: 'S2' }), DEADLINE, {
      at: { ...AT, now: OLD_TIMER.deadline },
      rules: withCapabilities(FIGURE_2_RULES, ['pre-vote']),
    });
    expect(node).toMatchObject({ leaderId: null, currentTerm: 2, candidacy: { term: 3 } });
  });
});

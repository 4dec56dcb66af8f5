import { describe, expect, it } from 'vitest';
import { compileEditedRules } from '../../../src/core/edits/compile-rules.js';
import { roleOf } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES, type Rules } from '../../../src/core/raft/rules.js';
import type { SafetyProperty } from '../../../src/core/safety/check-safety.js';
import {
  ManualCluster,
  createFollowers,
  type InFlightMessage,
} from '../../support/manual-cluster.js';
import { logOf } from '../../support/nodes.js';

/** A common bug, with a run in which it does harm. The run is harmless with correct Raft. */
interface BugCase {
  readonly what: string;
  readonly wrong: Partial<Rules>;
  readonly breaks: SafetyProperty;
  readonly nodes: number;
  readonly run: (cluster: ManualCluster) => void;
}

function first(messages: readonly InFlightMessage[]): InFlightMessage {
  const message = messages[0];
  if (message === undefined) throw new Error('no such message');
  return message;
}

/** Delivers the newest message between two nodes. */
function deliverNewest(cluster: ManualCluster, from: string, to: string): void {
  cluster.deliver(first(cluster.messagesBetween(from, to).slice(-1)));
}

/** Delivers a candidate's newest request to a voter, and the reply. */
function askForVote(cluster: ManualCluster, candidate: string, voter: string): void {
  deliverNewest(cluster, candidate, voter);
  deliverNewest(cluster, voter, candidate);
}

/** Elects a node with the votes of these others. */
function elect(cluster: ManualCluster, leader: string, ...voters: readonly string[]): void {
  cluster.timeOut(leader);
  cluster.deliverAllAmong(leader, ...voters);
}

const bugCases: readonly BugCase[] = [
  {
    what: 'a majority is half of the nodes (§5.2)',
    wrong: { majority: (size) => Math.ceil(size / 2) },
    breaks: 'election-safety',
    nodes: 4,
    run(cluster) {
      cluster.timeOut('S1');
      cluster.timeOut('S2');
      askForVote(cluster, 'S1', 'S3');
      askForVote(cluster, 'S2', 'S4');
    },
  },
  {
    what: 'a node votes for every candidate (§5.2)',
    wrong: { mayVoteFor: () => true },
    breaks: 'election-safety',
    nodes: 3,
    run(cluster) {
      cluster.timeOut('S1');
      cluster.timeOut('S2');
      askForVote(cluster, 'S1', 'S3');
      askForVote(cluster, 'S2', 'S3');
    },
  },
  {
    what: 'votes from an earlier election are counted (§5.1)',
    wrong: { isCurrentReply: () => true },
    breaks: 'election-safety',
    nodes: 3,
    run(cluster) {
      cluster.timeOut('S1');
      deliverNewest(cluster, 'S1', 'S3');
      const late = first(cluster.messagesBetween('S3', 'S1'));
      cluster.timeOut('S1');
      cluster.timeOut('S2');
      cluster.timeOut('S2');
      askForVote(cluster, 'S2', 'S3');
      cluster.deliver(late);
    },
  },
  {
    what: 'a restart forgets the vote (Figure 2, persistent state)',
    wrong: MEMORY_ONLY_RULES,
    breaks: 'election-safety',
    nodes: 3,
    run(cluster) {
      cluster.timeOut('S1');
      cluster.timeOut('S2');
      askForVote(cluster, 'S1', 'S3');
      const late = first(cluster.messagesBetween('S2', 'S3'));
      cluster.crash('S3');
      cluster.restart('S3');
      cluster.deliver(late);
      deliverNewest(cluster, 'S3', 'S2');
    },
  },
  {
    what: 'a restart forgets the log (Figure 2, persistent state)',
    wrong: {
      stateAfterCrash: (node) => ({ ...FIGURE_2_RULES.stateAfterCrash(node), log: logOf() }),
    },
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2');
      cluster.command('S1');
      cluster.deliverAllAmong('S1', 'S2');
      cluster.crash('S2');
      cluster.restart('S2');
      for (const _ of ['term 1', 'term 2']) elect(cluster, 'S3', 'S2');
    },
  },
  ...[
    { what: 'nobody compares logs (§5.4.1)', isUpToDate: () => true },
    {
      what: 'logs are compared by their last term only (§5.4.1)',
      isUpToDate: (candidate, voter) => candidate.term >= voter.term,
    } satisfies Partial<Rules> & { what: string },
  ].map(({ what, isUpToDate }): BugCase => ({
    what,
    wrong: { isUpToDate },
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1');
      cluster.deliverAllAmong('S1', 'S2', 'S3');
      cluster.command('S1');
      cluster.deliverAllAmong('S1', 'S2');
      elect(cluster, 'S3', 'S2');
    },
  })),
  {
    what: 'logs are compared by their length only (§5.4.1)',
    wrong: { isUpToDate: (candidate, voter) => candidate.index >= voter.index },
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1');
      cluster.command('S1');
      cluster.crash('S1');
      elect(cluster, 'S2', 'S3');
      cluster.command('S2');
      cluster.deliverAllAmong('S2', 'S3');
      cluster.restart('S1');
      for (const _ of ['term 2', 'term 3']) elect(cluster, 'S1', 'S3');
    },
  },
  {
    what: 'no consistency check (§5.3)',
    wrong: { logMatches: () => true },
    breaks: 'state-machine-safety',
    nodes: 5,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3', 'S4', 'S5');
      cluster.command('S1', 'SET x = stale');
      cluster.crash('S1');
      elect(cluster, 'S2', 'S3', 'S4', 'S5');
      cluster.command('S2', 'SET x = good');
      cluster.deliverAllAmong('S2', 'S3', 'S4', 'S5');
      cluster.heartbeat('S2');
      cluster.deliverAllAmong('S2', 'S3', 'S4', 'S5');
      elect(cluster, 'S3', 'S4', 'S5');
      cluster.restart('S1');
      // S3 does not know S1's log yet, and assumes that it equals its own.
      cluster.heartbeat('S3');
      deliverNewest(cluster, 'S3', 'S1');
    },
  },
  {
    what: 'a late, shorter request cuts the log (§5.3)',
    wrong: {
      store: (log, prevLogIndex, entries) =>
        entries.reduce((all, entry) => all.append(entry), log.truncate(prevLogIndex)),
    },
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1');
      const late = first(cluster.messagesBetween('S1', 'S2'));
      cluster.command('S1');
      cluster.deliverAllAmong('S1', 'S2');
      cluster.deliver(late);
      cluster.crash('S1');
      elect(cluster, 'S2', 'S3');
    },
  },
  {
    what: 'entries are appended without checking for duplicates (§5.3)',
    wrong: { store: (log, _, entries) => entries.reduce((all, entry) => all.append(entry), log) },
    breaks: 'log-matching',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1', 'SET x = 1');
      const twice = first(cluster.messagesBetween('S1', 'S2'));
      cluster.deliver(twice);
      cluster.deliver(twice);
      cluster.command('S1', 'SET x = 2');
    },
  },
  {
    what: 'a conflicting entry is replaced and the tail is kept (§5.3)',
    wrong: {
      store: (log, prevLogIndex, entries) =>
        entries.reduce((all, entry, i) => {
          const index = prevLogIndex + i + 1;
          return index <= all.length ? all.splice(index, index, [entry]) : all.append(entry);
        }, log),
    },
    breaks: 'log-matching',
    nodes: 5,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3', 'S4', 'S5');
      cluster.command('S1', 'SET x = 1');
      cluster.command('S1', 'SET x = 2');
      cluster.deliverAllAmong('S1', 'S2');
      elect(cluster, 'S3', 'S4', 'S5');
      cluster.command('S3', 'SET y = 1');
      cluster.deliverAllAmong('S2', 'S3');
    },
  },
  {
    what: 'a success counts for the leader’s whole log (§5.3)',
    wrong: compileEditedRules({ 'match-index': 'lastLogIndex' }),
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1', 'SET x = 1');
      const one = first(cluster.messagesBetween('S1', 'S2'));
      cluster.command('S1', 'SET x = 2');
      cluster.deliver(one);
      deliverNewest(cluster, 'S2', 'S1');
      elect(cluster, 'S2', 'S3');
    },
  },
  {
    what: 'a request from an older term is accepted (§5.1)',
    wrong: { isStale: () => false },
    breaks: 'leader-completeness',
    nodes: 3,
    run(cluster) {
      elect(cluster, 'S1', 'S2', 'S3');
      cluster.command('S1', 'SET x = old');
      const stale = first(cluster.messagesBetween('S1', 'S3'));
      elect(cluster, 'S2', 'S3');
      cluster.command('S2', 'SET x = new');
      cluster.deliverAllAmong('S2', 'S3');
      cluster.deliver(stale);
      cluster.crash('S2');
      elect(cluster, 'S3', 'S1');
    },
  },
];

function violationsWith(rules: Rules, { nodes, run }: BugCase): readonly string[] {
  const cluster = new ManualCluster(createFollowers(nodes), rules);
  run(cluster);
  return cluster.brokenProperties;
}

describe('a run that is safe with correct Raft', () => {
  const named = bugCases.map((bugCase) => [bugCase.what, bugCase.breaks, bugCase] as const);
  it.each(named)('with the bug "%s" violates %s', (_, breaks, bugCase) => {
    expect(violationsWith(FIGURE_2_RULES, bugCase)).toEqual([]);
    expect(violationsWith({ ...FIGURE_2_RULES, ...bugCase.wrong }, bugCase)).toContain(breaks);
  });
});

function splitCluster(): ManualCluster {
  const cluster = new ManualCluster(createFollowers(5));
  elect(cluster, 'S1', 'S2', 'S3', 'S4', 'S5');
  cluster.command('S1', 'SET x = lost');
  cluster.deliverAllAmong('S1', 'S2');
  elect(cluster, 'S3', 'S4', 'S5');
  cluster.command('S3', 'SET x = kept');
  cluster.deliverAllAmong('S3', 'S4', 'S5');
  return cluster;
}

describe('a leader in a minority (§5.2, §5.3)', () => {
  const ALL = ['S1', 'S2', 'S3', 'S4', 'S5'];

  it('stays leader of its term, but commits nothing', () => {
    const cluster = splitCluster();
    expect(roleOf(cluster.node('S1'))).toBe('leader');
    expect(cluster.node('S1')).toMatchObject({ currentTerm: 1, commitIndex: 0 });
    expect(cluster.node('S3')).toMatchObject({ currentTerm: 2, commitIndex: 1 });
  });

  it('steps down on the first reply with a later term', () => {
    const cluster = splitCluster();
    cluster.heartbeat('S1');
    cluster.deliverAllAmong('S1', 'S4');
    expect(roleOf(cluster.node('S1'))).toBe('follower');
    expect(cluster.node('S1').currentTerm).toBe(2);
  });

  it('replaces its uncommitted entry with the new leader’s', () => {
    const cluster = splitCluster();
    for (const _ of ['what is missing', 'what is committed']) {
      cluster.heartbeat('S3');
      cluster.deliverAllAmong(...ALL);
    }
    for (const id of ALL) {
      expect([...cluster.node(id).log]).toEqual([{ term: 2, command: 'SET x = kept' }]);
      expect(cluster.node(id).commitIndex).toBe(1);
    }
    expect(cluster.brokenProperties).toEqual([]);
  });
});

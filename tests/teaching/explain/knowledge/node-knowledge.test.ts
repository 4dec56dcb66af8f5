import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { PeerKnowledge } from '../../../../src/teaching/explain/knowledge/knowledge-from-messages.js';
import {
  replayNodeKnowledge,
  MAX_KNOWLEDGE_REPLAY_EVENTS,
  createNodeKnowledgeCache,
} from '../../../../src/teaching/explain/knowledge/node-knowledge.js';
import {
  createNodePerspectiveCache,
  type NodePerspective,
} from '../../../../src/teaching/explain/knowledge/node-perspective.js';
import { Run } from '../../../../src/core/history/run.js';
import { ETCD_CAPABILITIES } from '../../../../src/core/raft/capabilities.js';
import { roleOf, type NodeId } from '../../../../src/core/raft/node.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../../src/core/simulation/command.js';
import { wasNeverReached, roleOrStatusOf } from '../../../../src/core/server/raft-server.js';
import { isInFlight } from '../../../../src/core/simulation/exchange.js';
import {
  findLeader,
  findServer,
  type Origin,
  type World,
} from '../../../../src/core/simulation/world.js';
import { playEvents, arbitraryFaultyOrigin } from '../../../support/random-runs.js';
import { sampleSize } from '../../../support/sample-size.js';

/** A run that can be continued and asked about a node's knowledge at its end. */
class TestRun {
  readonly run: Run;

  constructor(origin: Origin) {
    this.run = new Run(origin);
  }

  get world(): World {
    return this.run.branch(0).tip.world;
  }

  get leader(): NodeId {
    return findLeader(this.world)!.id;
  }

  get followers(): readonly NodeId[] {
    return this.world.servers.map(({ id }) => id).filter((id) => id !== this.leader);
  }

  do(command: SimulationCommand): this {
    this.run.addAction(0, this.run.branch(0).tip, { at: this.world.time, command });
    return this;
  }

  until(holds: (world: World) => boolean): this {
    for (let i = 0; i < 5000 && !holds(this.world); i++) this.run.next(0, this.run.branch(0).tip);
    if (!holds(this.world)) throw new Error('not within 5000 events');
    return this;
  }

  untilQuiet(): this {
    return this.until(({ exchanges }) => !exchanges.some(isInFlight));
  }

  pass(ms: number): this {
    const end = this.world.time + ms;
    return this.until(({ time }) => time >= end);
  }

  /** A node's knowledge of another at the end of the run. */
  peerKnowledge(node: NodeId, of: NodeId): PeerKnowledge {
    const { others } = replayNodeKnowledge(this.run, 0, node, this.run.branch(0).tip);
    return others.find(({ id }) => id === of)!;
  }
}

function runUntilElected(origin: Origin = { seed: 1 }): TestRun {
  return new TestRun(origin).until((world) => findLeader(world) !== null);
}

const NO_KNOWLEDGE = { heard: null, term: null, role: null, votedFor: null, commitIndex: null };

describe('A node’s knowledge', () => {
  it('is empty before the first message', () => {
    const testRun = new TestRun({ seed: 1, nodes: 9 });
    const { others, isComplete } = replayNodeKnowledge(
      testRun.run,
      0,
      'S1',
      testRun.run.branch(0).tip,
    );
    expect(others.map(({ id }) => id)).toEqual(['S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9']);
    for (const other of others) expect(other).toMatchObject(NO_KNOWLEDGE);
    expect(isComplete).toBe(true);
  });

  it('includes a candidate’s term, vote and log end after its RequestVote', () => {
    const testRun = new TestRun({ seed: 1 }).until(({ event }) =>
      event.facts.some(({ kind }) => kind === 'vote-granted'),
    );
    const granted = testRun.world.event.facts.find((fact) => fact.kind === 'vote-granted')!;
    const { node, candidate } = granted;
    expect(testRun.peerKnowledge(node, candidate)).toMatchObject({
      term: 1,
      role: 'candidate',
      votedFor: candidate,
      heard: { at: testRun.world.time },
      reaches: { index: 0, exactly: true },
    });
    const third = ['S1', 'S2', 'S3'].find((id) => id !== node && id !== candidate)!;
    expect(testRun.peerKnowledge(node, third)).toMatchObject(NO_KNOWLEDGE);
    expect(testRun.peerKnowledge(candidate, node)).toMatchObject(NO_KNOWLEDGE);
  });

  it('includes, for a leader, its votes and the acknowledged part of each log (§5.3)', () => {
    const testRun = runUntilElected().untilQuiet();
    const { leader } = testRun;
    const voters = testRun.followers.filter(
      (id) => testRun.peerKnowledge(leader, id).votedFor === leader,
    );
    expect(voters.length).toBeGreaterThan(0);
    testRun.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    const [first] = testRun.followers;
    expect(testRun.peerKnowledge(leader, first!)).toMatchObject({
      role: 'follower',
      log: { length: 0 },
    });
    testRun.untilQuiet();
    expect(testRun.peerKnowledge(leader, first!)).toMatchObject({
      log: { length: 1 },
      reaches: { index: 1, exactly: false },
      commitIndex: null,
    });
  });

  it('includes, for a follower, the leader’s log and commitIndex but nothing about other followers', () => {
    const testRun = runUntilElected().untilQuiet();
    const { leader, followers } = testRun;
    const [one, other] = followers as [NodeId, NodeId];
    testRun.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' }).untilQuiet();
    expect(testRun.peerKnowledge(one, leader)).toMatchObject({
      term: 1,
      role: 'leader',
      votedFor: leader,
      commitIndex: 0,
      log: { length: 1 },
    });
    testRun.pass(150);
    expect(testRun.peerKnowledge(one, leader).commitIndex).toBe(1);
    expect(testRun.peerKnowledge(one, other)).toMatchObject(NO_KNOWLEDGE);
  });

  it('is lost in a crash, and rebuilt from later messages', () => {
    const testRun = runUntilElected().pass(120).untilQuiet();
    const { leader, followers } = testRun;
    const [one] = followers as [NodeId];
    expect(testRun.peerKnowledge(one, leader).term).toBe(1);
    testRun.do({ do: 'kill', node: one });
    expect(testRun.peerKnowledge(one, leader)).toMatchObject(NO_KNOWLEDGE);
    testRun.pass(150);
    expect(testRun.peerKnowledge(one, leader)).toMatchObject(NO_KNOWLEDGE);
    testRun.do({ do: 'restart', node: one });
    const { since, isComplete } = replayNodeKnowledge(
      testRun.run,
      0,
      one,
      testRun.run.branch(0).tip,
    );
    expect({ since, whole: isComplete }).toEqual({ since: testRun.world.time, whole: true });
    testRun.pass(140);
    expect(testRun.peerKnowledge(one, leader)).toMatchObject({ term: 1, role: 'leader' });
  });

  it('of a crashed peer changes only when a call to it fails', () => {
    const testRun = runUntilElected().pass(120).untilQuiet();
    const { leader, followers } = testRun;
    const [one] = followers as [NodeId];
    const before = testRun.peerKnowledge(leader, one);
    expect(before).toMatchObject({ role: 'follower', silent: null });
    testRun.do({ do: 'kill', node: one });
    expect(testRun.peerKnowledge(leader, one)).toEqual(before);
    testRun.pass(150);
    expect(testRun.peerKnowledge(leader, one)).toMatchObject({
      heard: before.heard,
      role: 'follower',
      silent: { failure: 'connection-refused' },
    });
  });

  it('drops the acknowledged entries of a follower that rejects them after losing its disk', () => {
    const testRun = runUntilElected().untilQuiet();
    const { leader, followers } = testRun;
    const [one] = followers as [NodeId];
    testRun.do({ do: 'request', to: leader, command: 'SET x = 1' }).untilQuiet();
    expect(testRun.peerKnowledge(leader, one).log.length).toBe(1);
    testRun.do({ do: 'wipe', node: one }).do({ do: 'restart', node: one });
    testRun.until(
      ({ event }) =>
        event.kind === 'message' && event.exchange.to === one && event.exchange.phase === 'reply',
    );
    expect(testRun.peerKnowledge(leader, one)).toMatchObject({ log: { length: 0 }, reaches: null });
  });

  it('ignores a message that is older than one already received', () => {
    const testRun = runUntilElected().untilQuiet();
    const { leader, followers } = testRun;
    const [one] = followers as [NodeId];
    testRun.until(({ exchanges }) =>
      exchanges.some(({ from, to, phase }) => from === leader && to === one && phase === 'request'),
    );
    const late = testRun.world.exchanges.find(({ from, to }) => from === leader && to === one)!;
    testRun.do({ do: 'delay', exchange: late.id, by: 60 }).pass(5);
    testRun.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    testRun.pass(40);
    const newer = testRun.peerKnowledge(one, leader);
    expect(newer).toMatchObject({ log: { length: 1 } });
    testRun.until(({ event }) => event.kind === 'message' && event.exchange.id === late.id);
    expect(testRun.peerKnowledge(one, leader)).toEqual(newer);
  });

  it('is replayed from a limited number of events, and says since when', { tags: 'slow' }, () => {
    const testRun = runUntilElected({ seed: 1 });
    while (testRun.world.events < MAX_KNOWLEDGE_REPLAY_EVENTS + 500)
      testRun.run.next(0, testRun.run.branch(0).tip);
    const [one, other] = testRun.followers as [NodeId, NodeId];
    const { since, isComplete } = replayNodeKnowledge(
      testRun.run,
      0,
      one,
      testRun.run.branch(0).tip,
    );
    expect(isComplete).toBe(false);
    expect(since).toBe(
      testRun.run.at(0, testRun.world.events - MAX_KNOWLEDGE_REPLAY_EVENTS).world.time,
    );
    expect(testRun.peerKnowledge(one, testRun.leader).term).toBe(1);
    expect(testRun.peerKnowledge(one, other)).toMatchObject(NO_KNOWLEDGE);
  });
});

/** Beliefs about another node that were never true. */
function falseBeliefs(worlds: readonly World[], known: PeerKnowledge): readonly string[] {
  const past = worlds.flatMap((world) => findServer(world, known.id)?.node ?? []);
  const { term, role, votedFor, log, commitIndex, heard } = known;
  if (heard === null) return term === null && log.length === 0 ? [] : ['it was told by nobody'];
  const claims = {
    term: past.some(({ currentTerm }) => term === null || currentTerm === term),
    role: past.some(
      (node) => role === null || (roleOf(node) === role && node.currentTerm === term),
    ),
    votedFor: past.some(
      (node) => votedFor === null || (node.currentTerm === term && node.votedFor === votedFor),
    ),
    log: past.some((node) => node.log.extends(log)),
    commitIndex: past.some((node) => commitIndex === null || node.commitIndex >= commitIndex),
    heard: heard.sentAt <= heard.at,
  };
  return Object.entries(claims).flatMap(([claim, holds]) => (holds ? [] : [claim]));
}

describe('A node’s knowledge of a peer', () => {
  it(
    'was true at some earlier time, in runs with random faults',
    { tags: 'slow', timeout: 120_000 },
    async () => {
      await fc.assert(
        fc.property(arbitraryFaultyOrigin, fc.boolean(), (origin, hasCapabilities) => {
          const beyond = {
            capabilities: ETCD_CAPABILITIES,
            settings: { ...origin.settings, snapshotAfter: 1 },
          };
          const run = playEvents({ ...origin, ...(hasCapabilities && beyond) }, 500);
          const worlds: World[] = [];
          for (let moment = run.at(0, 0); worlds.push(moment.world) <= 500;) {
            moment = run.next(0, moment);
            if (worlds.length % 60 !== 0) continue;
            for (const { id } of moment.world.servers) {
              for (const known of replayNodeKnowledge(run, 0, id, moment).others) {
                expect(falseBeliefs([...worlds, moment.world], known)).toEqual([]);
              }
            }
          }
        }),
        { numRuns: sampleSize(3, 8) },
      );
    },
  );

  it('includes a snapshot that it received or that the other confirmed', () => {
    const run = playEvents(loadScenario('with-snapshots').run.origin, 1000);
    const seen = [...run.branch(0).tip.feed].flatMap(({ event, fact }) => {
      if (fact.kind !== 'snapshot-installed' && fact.kind !== 'snapshot-acknowledged') return [];
      const [other, index] =
        'leader' in fact ? [fact.leader, fact.lastIncludedIndex] : [fact.follower, fact.matchIndex];
      const { others } = replayNodeKnowledge(run, 0, fact.node, run.at(0, event));
      return [others.find(({ id }) => id === other)?.log.start === index];
    });
    expect(seen).toEqual([true, true]);
  });

  it('is the same from the cache as when it is computed afresh', { tags: 'slow' }, () => {
    const run = playEvents({ seed: 7, nodes: 5, settings: { loss: 0.1 } }, 700);
    const cached = createNodeKnowledgeCache();
    for (const events of [10, 11, 60, 300, 299, 0, 650, 700]) {
      const moment = run.at(0, events);
      expect(cached(run, 0, 'S2', moment)).toEqual(replayNodeKnowledge(run, 0, 'S2', moment));
    }
    expect(cached(run, 0, 'S3', run.at(0, 700)).node).toBe('S3');
  });
});

/** The cluster as a node sees it at the end of a run. */
function viewOf(testRun: TestRun, node: NodeId): NodePerspective {
  return createNodePerspectiveCache()(testRun.run, 0, node, testRun.run.branch(0).tip);
}

describe('The world as a node knows it', () => {
  it('has the node’s full state, and its leader as of the last message', () => {
    const testRun = runUntilElected().pass(120);
    const { leader, followers } = testRun;
    const [one, other] = followers as [NodeId, NodeId];
    const { world } = viewOf(testRun, one);
    expect(findServer(world, one)).toBe(findServer(testRun.world, one));
    const seen = findServer(world, leader)!;
    expect(roleOrStatusOf(seen)).toBe('leader');
    expect(seen.node.currentTerm).toBe(1);
    expect(seen.node.electionTimer).toBeNull();
    expect(roleOrStatusOf(findServer(world, other)!)).toBe('unreachable');
    expect(wasNeverReached(findServer(world, other)!)).toBe(true);
  });

  it('has only the node’s own requests in flight, and no cut links', () => {
    const testRun = runUntilElected();
    const { leader, followers } = testRun;
    const [one] = followers as [NodeId];
    testRun.do({ do: 'cut', from: leader, to: one });
    const sent = viewOf(testRun, leader).world.exchanges;
    expect(sent.length).toBeGreaterThan(0);
    expect(sent.every(({ from, phase }) => from === leader && phase === 'request')).toBe(true);
    const received = viewOf(testRun, one).world;
    expect(received.exchanges).toEqual([]);
    expect(received.cuts).toEqual([]);
  });

  it('is cached for the same node and moment', () => {
    const testRun = runUntilElected();
    const getView = createNodePerspectiveCache();
    const moment = testRun.run.branch(0).tip;
    expect(getView(testRun.run, 0, 'S1', moment)).toBe(getView(testRun.run, 0, 'S1', moment));
    expect(getView(testRun.run, 0, 'S2', moment).knowledge.node).toBe('S2');
  });
});

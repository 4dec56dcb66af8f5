import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { listFactReasons } from '../../../src/teaching/headline/reasons/fact-reasons.js';
import { EtcdMemberTracker } from '../../../src/node/etcd/member-tracker.js';
import { EtcdMemberDiskReader } from '../../../src/node/etcd/member-disk-reader.js';
import type { EtcdMessage } from '../../../src/node/etcd/decode-messages.js';
import { EtcdRoster } from '../../../src/node/etcd/roster.js';
import { EtcdClusterObserver } from '../../../src/node/etcd/cluster-observer.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { judgeTexts } from '../../support/traces.js';
import {
  confChangeRecord,
  identityRecord,
  putRecord,
  stateRecord,
  writeWal,
  type EncodedWalRecord,
} from './wal-writer.js';

const IDS = ['S1', 'S2', 'S3'];
const INITIAL_RECORDS = [
  ...[1, 2, 3].map((n) => confChangeRecord(n, 1, n, true)),
  stateRecord(1, 3),
];
/** Entry 4 removes the leader, S1. */
const REMOVAL = [confChangeRecord(4, 2, 1, false), stateRecord(2, 3)];

describe('The observer of an etcd cluster', () => {
  let folder: string;
  let observer: EtcdClusterObserver;
  const trackerOf = (id: string) => observer.trackers.get(id) as EtcdMemberTracker;
  const save = (id: string, ...records: readonly EncodedWalRecord[]) =>
    writeWal(join(folder, id), [
      identityRecord(IDS.indexOf(id) + 1),
      ...INITIAL_RECORDS,
      ...REMOVAL,
      ...records,
    ]);

  beforeEach(() => {
    vi.useFakeTimers();
    folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
    observer = new EtcdClusterObserver(IDS);
    const roster = new EtcdRoster(Object.fromEntries(IDS.map((id) => [id, { url: id }])));
    for (const id of IDS) {
      const disk = new EtcdMemberDiskReader(join(folder, id), roster, () => []);
      observer.trackers.set(
        id,
        new EtcdMemberTracker(id, disk, { heartbeatInterval: 100, electionTimeout: 1000 }),
      );
      save(id);
      trackerOf(id).markStarting();
      observer.pollDisk(trackerOf(id));
    }
  });
  afterEach(() => {
    vi.useRealTimers();
    for (const { disk } of observer.trackers.values()) disk.close();
    rmSync(folder, { recursive: true });
  });

  function deliver(overrides: Partial<EtcdMessage>): void {
    const defaults = { type: 'App', from: 'S1', to: 'S2', term: 2, logTerm: 2, index: 4 } as const;
    const message = {
      ...defaults,
      entries: 0,
      commit: 3,
      reject: false,
      rejectHint: 0,
      ...overrides,
    };
    expect(observer.onSend(message, 0)).toBe(true);
    observer.onDeliver(message);
  }

  /** The facts of S2 after some time. */
  function factsAfter(time: number) {
    for (let waited = 0; waited < time; waited += 20) {
      vi.advanceTimersByTime(20);
      for (const id of IDS) observer.pollDisk(trackerOf(id));
    }
    return (
      trackerOf('S2')
        .eventBuffer.eventsAfter(0, Infinity)
        ?.flatMap(({ facts }) => facts) ?? []
    );
  }

  it('reports a removed leader’s last commit, although the reply is never seen', () => {
    deliver({ commit: 4 });
    expect(factsAfter(200).map(({ kind }) => kind)).toContain('commit-learned');
    expect(configurationOf(trackerOf('S2').node).voters).toEqual([['S2', 'S3']]);
  });

  it('reports the last entry from a stopped leader if the follower has saved it', () => {
    save('S1', putRecord(5, 2, 'a'), putRecord(6, 2, 'b'));
    deliver({ entries: 1 });
    deliver({ index: 5, entries: 1 });
    observer.onExit(trackerOf('S1'), true);
    save('S2', putRecord(5, 2, 'a'));
    const stored = factsAfter(1000).filter(({ kind }) => kind === 'append-accepted');
    expect(stored).toMatchObject([{ from: 5, stored: 1 }]);
  });

  it('reports the sending of a snapshot that the leader has not saved, as since etcd 3.6', () => {
    deliver({ type: 'Snap', index: 3, logTerm: 1 });
    factsAfter(100);
    const facts = trackerOf('S1')
      .eventBuffer.eventsAfter(0, Infinity)
      ?.flatMap((step) => step.facts);
    expect(facts?.filter(({ kind }) => kind === 'snapshot-sent')).toMatchObject([
      { follower: 'S2', lastIncludedIndex: 3, nextIndex: null },
    ]);
  });

  it('groups the heartbeats to all followers even if there is a delay between them', () => {
    deliver({ type: 'Heartbeat' });
    // After the hold-up, the timers fire first, and then the sockets are read.
    setTimeout(() => deliver({ type: 'Heartbeat', to: 'S3' }), 30);
    vi.advanceTimersByTime(100);
    const steps = trackerOf('S1').eventBuffer.eventsAfter(0, Infinity) ?? [];
    const rounds = steps.filter(({ sends }) => sends.length > 0);
    expect(rounds.map(({ sends }) => sends.map(({ to }) => to))).toEqual([['S2', 'S3']]);
  });

  it('lets a leader step down before it supports a rival, even if its log line is late', () => {
    deliver({ type: 'Heartbeat', from: 'S2', to: 'S3' });
    expect(trackerOf('S2').node.leadership).not.toBeNull();
    deliver({ type: 'PreVote', from: 'S3', to: 'S2', term: 3 });
    deliver({ type: 'PreVoteResp', from: 'S2', to: 'S3', term: 3 });
    const kinds = factsAfter(100).map(({ kind }) => kind);
    expect(kinds.slice(-2)).toEqual(['stepped-down', 'pre-vote-granted']);
  });

  const grant = () => deliver({ type: 'PreVoteResp', from: 'S1', to: 'S2', term: 3 });
  const reject = () =>
    deliver({ type: 'PreVoteResp', from: 'S3', to: 'S2', term: 3, reject: true });

  /** S2 and S3 ask for pre-votes for the same term, and S3 is the first to become a candidate. */
  function startTwoElections(): void {
    factsAfter(1000);
    for (const to of ['S1', 'S3']) deliver({ type: 'PreVote', from: 'S2', to, term: 3 });
    deliver({ type: 'PreVote', from: 'S3', to: 'S1', term: 3 });
    deliver({ type: 'PreVoteResp', from: 'S1', to: 'S3', term: 3 });
    save('S3', stateRecord(3, 3, 3));
  }

  /** S2 saves these records and asks for votes. Returns what the judge finds in all events. */
  function findingsAfterElection(...records: readonly EncodedWalRecord[]) {
    save('S2', stateRecord(3, 3, 2), ...records);
    for (const to of ['S1', 'S3']) deliver({ type: 'Vote', from: 'S2', to, term: 3 });
    factsAfter(100);
    const events = IDS.flatMap((id) => trackerOf(id).eventBuffer.eventsAfter(0, Infinity) ?? []);
    const text = events.map((event) => `data: ${JSON.stringify(event)}\n\n`).join('');
    return judgeTexts(text).findings.map(({ divergence }) => divergence.kind);
  }

  it('reports an election before a rejected pre-vote that arrives while the vote is being saved', () => {
    startTwoElections();
    grant();
    reject();
    expect(findingsAfterElection()).toEqual([]);
    const kinds = factsAfter(0).map(({ kind }) => kind);
    expect(kinds).toContain('election-started');
    expect(kinds).not.toContain('term-adopted');
  });

  it.each([
    ['is still in that term', []],
    ['has a later term already', [stateRecord(4, 3)]],
  ])('shows a candidate that read its replies in another order and %s', (_, records) => {
    startTwoElections();
    reject();
    grant();
    expect(findingsAfterElection(...records)).toEqual([]);
    const candidate = { currentTerm: 3, votedFor: 'S2', candidacy: { term: 3 } };
    expect(trackerOf('S2').node).toMatchObject(candidate);
  });

  it('reports no request from a running leader until its reply is seen', () => {
    deliver({});
    expect(factsAfter(1000)).toEqual([]);
  });

  it('says that logs were compared for an empty AppendEntries, but not for a heartbeat', () => {
    for (const type of ['Heartbeat', 'App'] as const) {
      deliver({ type });
      deliver({ type: `${type}Resp`, from: 'S2', to: 'S1' });
    }
    const reasons = factsAfter(100).flatMap((fact) =>
      fact.kind === 'append-accepted' ? [listFactReasons(fact).filter(Boolean)] : [],
    );
    expect(reasons).toMatchObject([[], [{ kind: 'logs-agree' }]]);
  });
});

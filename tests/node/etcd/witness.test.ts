import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Account } from '../../../src/node/etcd/member-steps.js';
import { Disk } from '../../../src/node/etcd/disk.js';
import type { Message } from '../../../src/node/etcd/messages.js';
import { Roster } from '../../../src/node/etcd/roster.js';
import { Witness } from '../../../src/node/etcd/cluster-observer.js';
import { replication } from '../../../src/i18n/describe/replication.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { change, identity, put, state, writeWal, type Written } from './written-wal.js';

const IDS = ['S1', 'S2', 'S3'];
const BEGUN = [...[1, 2, 3].map((n) => change(n, 1, n, true)), state(1, 3)];
/** Entry 4 removes the leader, S1. */
const REMOVAL = [change(4, 2, 1, false), state(2, 3)];

describe('The observer of an etcd cluster', () => {
  let folder: string;
  let witness: Witness;
  const account = (id: string) => witness.accounts.get(id) as Account;
  const save = (id: string, ...records: readonly Written[]) =>
    writeWal(join(folder, id), [identity(IDS.indexOf(id) + 1), ...BEGUN, ...REMOVAL, ...records]);

  beforeEach(() => {
    vi.useFakeTimers();
    folder = mkdtempSync(join(tmpdir(), 'raftarium-test-'));
    witness = new Witness(IDS);
    const roster = new Roster(Object.fromEntries(IDS.map((id) => [id, { url: id }])));
    for (const id of IDS) {
      const disk = new Disk(join(folder, id), roster, () => []);
      witness.accounts.set(
        id,
        new Account(id, disk, { heartbeatInterval: 100, electionTimeout: 1000 }),
      );
      save(id);
      account(id).start();
      witness.look(account(id));
    }
  });
  afterEach(() => {
    vi.useRealTimers();
    for (const { disk } of witness.accounts.values()) disk.close();
    rmSync(folder, { recursive: true });
  });

  function pass(given: Partial<Message>): void {
    const usual = { type: 'App', from: 'S1', to: 'S2', term: 2, logTerm: 2, index: 4 } as const;
    const message = { ...usual, entries: 0, commit: 3, reject: false, rejectHint: 0, ...given };
    expect(witness.leaves(message, 0)).toBe(true);
    witness.onDeliver(message);
  }

  /** The facts of S2 after some time. */
  function factsAfter(time: number) {
    for (let waited = 0; waited < time; waited += 20) {
      vi.advanceTimersByTime(20);
      for (const id of IDS) witness.look(account(id));
    }
    return (
      account('S2')
        .past.after(0, Infinity)
        ?.flatMap(({ facts }) => facts) ?? []
    );
  }

  it('reports a removed leader’s last commit, although the reply is never seen', () => {
    pass({ commit: 4 });
    expect(factsAfter(200).map(({ kind }) => kind)).toContain('commit-learned');
    expect(configurationOf(account('S2').node).voters).toEqual([['S2', 'S3']]);
  });

  it('reports the last entry from a stopped leader if the follower has saved it', () => {
    save('S1', put(5, 2, 'a'), put(6, 2, 'b'));
    pass({ entries: 1 });
    pass({ index: 5, entries: 1 });
    witness.ends(account('S1'), true);
    save('S2', put(5, 2, 'a'));
    const stored = factsAfter(1000).filter(({ kind }) => kind === 'append-accepted');
    expect(stored).toMatchObject([{ from: 5, stored: 1 }]);
  });

  it('keeps a round of heartbeats together if it was held up between them', () => {
    pass({ type: 'Heartbeat' });
    // After the hold-up, the timers fire first, and then the sockets are read.
    setTimeout(() => pass({ type: 'Heartbeat', to: 'S3' }), 30);
    vi.advanceTimersByTime(100);
    const steps = account('S1').past.after(0, Infinity) ?? [];
    const rounds = steps.filter(({ sends }) => sends.length > 0);
    expect(rounds.map(({ sends }) => sends.map(({ to }) => to))).toEqual([['S2', 'S3']]);
  });

  it('lets a leader step down before it supports a rival, even if its log line is late', () => {
    pass({ type: 'Heartbeat', from: 'S2', to: 'S3' });
    expect(account('S2').node.leadership).not.toBeNull();
    pass({ type: 'PreVote', from: 'S3', to: 'S2', term: 3 });
    pass({ type: 'PreVoteResp', from: 'S2', to: 'S3', term: 3 });
    const kinds = factsAfter(100).map(({ kind }) => kind);
    expect(kinds.slice(-2)).toEqual(['stepped-down', 'pre-vote-granted']);
  });

  it('reports no request from a running leader until its reply is seen', () => {
    pass({});
    expect(factsAfter(1000)).toEqual([]);
  });

  it('says that logs were compared for an empty AppendEntries, but not for a heartbeat', () => {
    for (const type of ['Heartbeat', 'App'] as const) {
      pass({ type });
      pass({ type: `${type}Resp`, from: 'S2', to: 'S1' });
    }
    const reasons = factsAfter(100).flatMap((fact) =>
      fact.kind === 'append-accepted' ? replication[fact.kind](fact)[1]?.text : [],
    );
    expect(reasons).toEqual([undefined, 'entry-before-matches']);
  });
});

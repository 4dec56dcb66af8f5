import { describe, expect, it } from 'vitest';
import { MAX_ENTRIES_PER_REQUEST } from '../../../src/core/raft/send-entries.js';
import { roleOf } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  commandInput,
  DEADLINE,
  entriesFrom,
  entryAt,
  findFact,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  OLD_TIMER,
  stepNode,
  termsOf,
} from '../../support/nodes.js';

const success = (term = 1) => ({ term, success: true });
const rejection = (term = 1) => ({ term, success: false });

/** The number of entries in each sent message. */
const entryCounts = ({ sends }: ReturnType<typeof stepNode>) =>
  sends.map(({ body }) => ('entries' in body ? body.entries.length : 0));

const later = (ms: number) => ({ ...AT, now: AT.now + ms });

/** A follower confirms the leader's log up to an index, in this term. */
const confirm = (from: string, term: number, index: number) =>
  appendReply(from, success(term), { prevLogIndex: index, prevLogTerm: term });

describe('AppendEntries receiver (Figure 2, §5.3)', () => {
  describe('with an older term (AppendEntries 1, §5.1)', () => {
    it.each([
      ['follower', nodeWith({ currentTerm: 4 })],
      ['candidate', candidateWith({ currentTerm: 4 })],
      ['leader', leaderWith({ currentTerm: 4 })],
    ])('rejects it as a %s, replies with its own term and changes nothing', (_, before) => {
      const stale = appendEntries({ term: 3, entries: entriesFrom(1, 3), leaderCommit: 1 });
      const { node, reply } = stepNode(before, stale);
      expect(reply).toEqual({ term: 4, success: false, matchIndex: 0 });
      expect(node).toBe(before);
    });
  });

  describe('with the current term (§5.2)', () => {
    it('makes a candidate a follower that keeps its vote', () => {
      const { node, reply } = stepNode(candidateWith(), appendEntries());
      expect(roleOf(node)).toBe('follower');
      expect(node).toMatchObject({ currentTerm: 1, votedFor: 'S1', leaderId: 'S2' });
      expect(node.electionTimer).toEqual(FRESH_TIMER);
      expect(reply).toEqual({ term: 1, success: true, matchIndex: 0 });
    });

    it('resets the election timer on a heartbeat', () => {
      const { node } = stepNode(nodeWith({ currentTerm: 1, leaderId: 'S2' }), appendEntries());
      expect(node.electionTimer).toEqual(FRESH_TIMER);
    });

    it('resets the election timer even if the consistency check fails', () => {
      const gap = appendEntries({ prevLogIndex: 4, prevLogTerm: 1 });
      const { node } = stepNode(nodeWith({ currentTerm: 1, leaderId: 'S2' }), gap);
      expect(node.electionTimer).toEqual(FRESH_TIMER);
    });
  });

  it.each([
    ['follower', nodeWith({ currentTerm: 2, votedFor: 'S3', leaderId: 'S3' })],
    ['candidate', candidateWith({ currentTerm: 2 })],
    ['leader', leaderWith({ currentTerm: 2 })],
  ])('adopts a higher term as a %s and becomes a follower (§5.1)', (_, before) => {
    const { node, reply } = stepNode(before, appendEntries({ term: 3 }));
    expect(roleOf(node)).toBe('follower');
    expect(node).toMatchObject({ currentTerm: 3, votedFor: null, leaderId: 'S2' });
    expect(node.electionTimer).toEqual(FRESH_TIMER);
    expect(reply).toEqual({ term: 3, success: true, matchIndex: 0 });
  });

  describe('the consistency check (AppendEntries 2)', () => {
    const follower = nodeWith({ currentTerm: 4, log: logOf(1, 1, 3) });

    it.each([
      ['when the log ends before prevLogIndex', 5, 3],
      ['when the log ends just before prevLogIndex', 4, 3],
      ['when its entry there is from another term', 3, 2],
      ['when its entry there is from an earlier term than prevLogTerm', 2, 3],
    ])('rejects the request %s', (_, prevLogIndex, prevLogTerm) => {
      const entries = entriesFrom(prevLogIndex + 1, 4);
      const { node, reply } = stepNode(
        follower,
        appendEntries({ term: 4, prevLogIndex, prevLogTerm, entries, leaderCommit: 3 }),
      );
      expect(reply).toEqual({ term: 4, success: false, matchIndex: 0 });
      expect(node).toMatchObject({ log: follower.log, commitIndex: 0 });
    });

    it('also applies to heartbeats', () => {
      const heartbeat = appendEntries({
        term: 4,
        prevLogIndex: 3,
        prevLogTerm: 4,
        leaderCommit: 3,
      });
      const { node, reply } = stepNode(follower, heartbeat);
      expect(reply).toMatchObject({ success: false });
      expect(node.commitIndex).toBe(0);
    });

    it('accepts the entries when index and term match, and confirms up to the last of them', () => {
      const { node, reply } = stepNode(
        follower,
        appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 3, entries: entriesFrom(4, 4, 4) }),
      );
      expect(reply).toEqual({ term: 4, success: true, matchIndex: 5 });
      expect(termsOf(node.log)).toEqual([1, 1, 3, 4, 4]);
    });

    it('always passes at index 0, before the first entry', () => {
      const { node } = stepNode(nodeWith(), appendEntries({ entries: entriesFrom(1, 1) }));
      expect(node.log.at(1)).toEqual(entryAt(1, 1));
    });
  });

  describe('storing entries (AppendEntries 3 and 4)', () => {
    const follower = nodeWith({ currentTerm: 4, log: logOf(1, 2, 2, 2) });
    const after = (prevLogIndex: number, prevLogTerm: number, ...terms: number[]) =>
      stepNode(
        follower,
        appendEntries({
          term: 4,
          prevLogIndex,
          prevLogTerm,
          entries: entriesFrom(prevLogIndex + 1, ...terms),
        }),
      );

    it('deletes a conflicting entry and all that follow it', () => {
      expect(termsOf(after(1, 1, 3).node.log)).toEqual([1, 3]);
    });

    it('deletes only from the conflict on, not from prevLogIndex on', () => {
      const { node } = after(1, 1, 2, 3);
      expect(termsOf(node.log)).toEqual([1, 2, 3]);
      expect(node.log.at(2)).toBe(follower.log.at(2));
    });

    it('appends only the entries that it does not have', () => {
      expect(termsOf(after(3, 2, 2, 4, 4).node.log)).toEqual([1, 2, 2, 2, 4, 4]);
    });

    it('keeps later entries when a delayed, shorter request arrives', () => {
      const { node, reply } = after(1, 1, 2);
      expect(node.log).toBe(follower.log);
      expect(reply).toEqual({ term: 4, success: true, matchIndex: 2 });
    });

    it('keeps the entries after a heartbeat’s prevLogIndex', () => {
      const { node, reply } = after(2, 2);
      expect(node.log).toBe(follower.log);
      expect(reply).toEqual({ term: 4, success: true, matchIndex: 2 });
    });

    it('changes nothing when the request is duplicated', () => {
      const twice = appendEntries({
        term: 4,
        prevLogIndex: 4,
        prevLogTerm: 2,
        entries: entriesFrom(5, 4, 4),
      });
      const once = stepNode(follower, twice);
      const again = stepNode(once.node, twice);
      expect(again.node.log).toBe(once.node.log);
      expect(again.reply).toEqual(once.reply);
    });

    it('does not mutate the previous log', () => {
      const { node } = after(1, 1, 3);
      expect(termsOf(follower.log)).toEqual([1, 2, 2, 2]);
      expect(termsOf(node.log)).toEqual([1, 3]);
    });
  });

  describe('updating commitIndex (AppendEntries 5)', () => {
    const follower = nodeWith({
      currentTerm: 4,
      log: logOf(1, 2, 2, 2),
      commitIndex: 1,
      lastApplied: 1,
    });
    const committed = (changes: Parameters<typeof appendEntries>[0]) =>
      stepNode(follower, appendEntries({ term: 4, ...changes })).node;

    it('commits and applies as far as the leader has committed', () => {
      const node = committed({ prevLogIndex: 4, prevLogTerm: 2, leaderCommit: 3 });
      expect(node).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    });

    it('commits only up to the last entry that the request confirms', () => {
      const node = committed({ prevLogIndex: 2, prevLogTerm: 2, leaderCommit: 4 });
      expect(node).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    });

    it('commits the entries of the request itself', () => {
      const node = committed({
        prevLogIndex: 4,
        prevLogTerm: 2,
        entries: entriesFrom(5, 4),
        leaderCommit: 9,
      });
      expect(node.commitIndex).toBe(5);
    });

    it.each([
      ['a late request with an older leaderCommit', { prevLogIndex: 4, prevLogTerm: 2 }],
      ['a late request that confirms less', { leaderCommit: 4 }],
    ])('never lowers it after %s', (_, changes) => {
      expect(committed(changes)).toMatchObject({ commitIndex: 1, lastApplied: 1 });
    });
  });
});

describe('AppendEntries sender (Figure 2, Leaders, §5.3)', () => {
  describe('a client’s command (Leaders 2)', () => {
    const leader = leaderWith({ currentTerm: 3, log: logOf(1, 3) });
    const { node, sends } = stepNode(leader, commandInput('SET y = 7'));

    it('is appended to the leader’s log in the current term', () => {
      expect(node.log.length).toBe(3);
      expect(node.log.at(3)).toEqual({ term: 3, command: 'SET y = 7' });
    });

    it('is sent to every follower at once, with the previous index and term', () => {
      const body = {
        term: 3,
        leaderId: 'S1',
        prevLogIndex: 2,
        prevLogTerm: 3,
        entries: [{ term: 3, command: 'SET y = 7' }],
        leaderCommit: 0,
      };
      expect(sends).toEqual([
        { to: 'S2', path: '/append_entries', body },
        { to: 'S3', path: '/append_entries', body },
      ]);
    });

    it('is not committed yet, and does not reset the heartbeat timer', () => {
      expect(node.commitIndex).toBe(0);
      expect(node.leadership?.heartbeatTimer).toBe(leader.leadership?.heartbeatTimer);
    });

    it.each([
      ['follower', nodeWith({ leaderId: 'S2' })],
      ['candidate', candidateWith()],
    ])('is not accepted by a %s', (_, before) => {
      const result = stepNode(before, commandInput());
      expect(result.node).toBe(before);
      expect(result.sends).toEqual([]);
    });

    it('is committed at once in a cluster of one', () => {
      const alone = stepNode(leaderWith({ peers: [] }), commandInput()).node;
      expect(alone).toMatchObject({ commitIndex: 1, lastApplied: 1 });
    });
  });

  describe('the heartbeat (Leaders 1, §5.2)', () => {
    const leader = leaderWith(
      { log: logOf(1, 1, 1), commitIndex: 1 },
      { next: { S2: 4, S3: 2 }, match: { S2: 3, S3: 1 } },
    );
    const { node, sends } = stepNode(leader, DEADLINE);

    it('is scheduled again one interval later', () => {
      expect(node.leadership?.heartbeatTimer).toEqual({ deadline: 1050, duration: 50 });
    });

    it('carries unconfirmed entries (§5.1), and none for a follower that is up to date', () => {
      expect(sends.map(({ body }) => body)).toMatchObject([
        { prevLogIndex: 3, entries: [], leaderCommit: 1 },
        { prevLogIndex: 1, entries: entriesFrom(2, 1, 1), leaderCommit: 1 },
      ]);
    });

    it('repeats the same requests while no reply arrives', () => {
      expect(stepNode(node, DEADLINE, { at: later(AT.heartbeatInterval) }).sends).toEqual(sends);
    });
  });

  describe('while an entry is in flight', () => {
    const leader = leaderWith({ log: logOf(1) }, { match: { S2: 1, S3: 1 } });
    const request = stepNode(leader, commandInput('SET y = 7')).node;

    it('a heartbeat does not carry it again', () => {
      const beat = stepNode(request, DEADLINE, { at: later(3) });
      expect(entryCounts(beat)).toEqual([0, 0]);
      expect(beat.sends[0]?.body).toMatchObject({ prevLogIndex: 1 });
    });

    it('the next entry is sent only after the reply', () => {
      const more = stepNode(request, commandInput('SET y = 8'), { at: later(3) });
      expect(more.sends).toEqual([]);
      const entries = request.log.slice(2, 2);
      const reply = appendReply('S2', success(), { prevLogIndex: 1, prevLogTerm: 1, entries });
      expect(stepNode(more.node, reply, { at: later(20) }).sends).toMatchObject([
        { to: 'S2', body: { prevLogIndex: 2, entries: [{ command: 'SET y = 8' }] } },
      ]);
    });

    it('the entry is sent again after a heartbeat interval without a reply (§5.1)', () => {
      const late = later(AT.heartbeatInterval);
      expect(entryCounts(stepNode(request, DEADLINE, { at: late }))).toEqual([1, 1]);
      expect(entryCounts(stepNode(request, commandInput(), { at: late }))).toEqual([2, 2]);
    });

    it('a rejection makes the leader resend it at once, with the previous entry', () => {
      const refused = appendReply('S2', rejection(), { prevLogIndex: 1, prevLogTerm: 1 });
      expect(entryCounts(stepNode(request, refused, { at: later(3) }))).toEqual([2]);
    });
  });

  it(`sends at most ${MAX_ENTRIES_PER_REQUEST} entries in one request, and the rest as soon as these are confirmed`, () => {
    const log = logOf(...Array.from({ length: MAX_ENTRIES_PER_REQUEST + 50 }, () => 1));
    const leader = leaderWith({ log }, { next: { S2: 1 } });
    const first = stepNode(leader, DEADLINE).sends[0];
    expect(first).toMatchObject({ to: 'S2', body: { prevLogIndex: 0 } });
    const entries = log.slice(1, MAX_ENTRIES_PER_REQUEST);
    expect(first?.body).toMatchObject({ entries });
    const { sends } = stepNode(leader, appendReply('S2', success(), { entries }));
    expect(sends).toHaveLength(1);
    expect(sends[0]).toMatchObject({
      to: 'S2',
      body: {
        prevLogIndex: MAX_ENTRIES_PER_REQUEST,
        entries: log.slice(MAX_ENTRIES_PER_REQUEST + 1),
      },
    });
  });

  it('continues after the confirmed entries when a follower has lost its log', () => {
    const log = logOf(...Array.from({ length: MAX_ENTRIES_PER_REQUEST + 50 }, () => 1));
    const leader = leaderWith({ log }, { next: { S2: 1 }, match: { S2: log.length } });
    const entries = log.slice(1, MAX_ENTRIES_PER_REQUEST);
    const { node, sends } = stepNode(leader, appendReply('S2', success(), { entries }), {
      rules: MEMORY_ONLY_RULES,
    });
    expect(node.leadership?.nextIndex['S2']).toBe(MAX_ENTRIES_PER_REQUEST + 1);
    expect(sends).toMatchObject([
      {
        to: 'S2',
        body: {
          prevLogIndex: MAX_ENTRIES_PER_REQUEST,
          entries: log.slice(MAX_ENTRIES_PER_REQUEST + 1),
        },
      },
    ]);
  });

  describe('on success (Leaders 3)', () => {
    const leader = leaderWith(
      { peers: ['S2', 'S3', 'S4', 'S5'], log: logOf(1, 1, 1) },
      { next: { S2: 2 }, match: { S2: 1 } },
    );
    const request = { prevLogIndex: 1, prevLogTerm: 1, entries: entriesFrom(2, 1) };

    it('sets matchIndex to the end of that request, not of its own log', () => {
      const { node } = stepNode(leader, appendReply('S2', success(), request));
      expect(node.leadership?.matchIndex['S2']).toBe(2);
      expect(node.leadership?.nextIndex['S2']).toBe(3);
    });

    it('sends the remaining entries at once', () => {
      const { sends } = stepNode(leader, appendReply('S2', success(), request));
      expect(sends).toMatchObject([
        { to: 'S2', body: { prevLogIndex: 2, entries: entriesFrom(3, 1) } },
      ]);
    });

    it('sends nothing when the follower is up to date', () => {
      const all = { ...request, entries: entriesFrom(2, 1, 1) };
      expect(stepNode(leader, appendReply('S2', success(), all)).sends).toEqual([]);
    });

    it('changes nothing when the reply is duplicated', () => {
      const once = stepNode(leader, appendReply('S2', success(), request)).node;
      const again = stepNode(once, appendReply('S2', success(), request));
      expect(again.node.leadership).toEqual(once.leadership);
      expect(again.sends).toEqual([]);
    });

    it('does not lower nextIndex for a delayed reply', () => {
      const ahead = leaderWith({ log: logOf(1, 1, 1) }, { next: { S2: 4 }, match: { S2: 1 } });
      const { node } = stepNode(ahead, appendReply('S2', success(), request));
      expect(node.leadership?.matchIndex['S2']).toBe(2);
      expect(node.leadership?.nextIndex['S2']).toBe(4);
    });

    it('does not lower matchIndex for a delayed reply', () => {
      const ahead = leaderWith({ log: logOf(1, 1, 1) }, { next: { S2: 4 }, match: { S2: 3 } });
      const { node } = stepNode(ahead, appendReply('S2', success(), request));
      expect(node.leadership).toEqual(ahead.leadership);
    });
  });

  describe('on a rejection (Leaders 3)', () => {
    const leader = leaderWith({ log: logOf(1, 1, 1, 1) });

    it('decrements nextIndex and retries at once', () => {
      const request = { prevLogIndex: 4, prevLogTerm: 1 };
      const { node, sends } = stepNode(leader, appendReply('S2', rejection(), request));
      expect(node.leadership?.nextIndex).toEqual({ S2: 4, S3: 5 });
      expect(sends).toMatchObject([
        { to: 'S2', body: { prevLogIndex: 3, prevLogTerm: 1, entries: entriesFrom(4, 1) } },
      ]);
    });

    it('decrements nextIndex only once when the rejection is duplicated', () => {
      const reply = appendReply('S2', rejection(), { prevLogIndex: 4, prevLogTerm: 1 });
      const once = stepNode(leader, reply).node;
      const again = stepNode(once, reply);
      expect(again.node.leadership?.nextIndex['S2']).toBe(4);
      expect(again.sends).toEqual([]);
    });

    it('does not raise nextIndex for a delayed rejection of a higher index', () => {
      const down = leaderWith({ log: logOf(1, 1, 1, 1) }, { next: { S2: 2 } });
      const late = appendReply('S2', rejection(), { prevLogIndex: 4, prevLogTerm: 1 });
      expect(stepNode(down, late).node.leadership?.nextIndex['S2']).toBe(2);
    });

    it('lowers nextIndex below matchIndex, because the follower may have lost entries', () => {
      const ahead = leaderWith({ log: logOf(1, 1, 1, 1) }, { match: { S2: 4 } });
      const request = { prevLogIndex: 4, prevLogTerm: 1 };
      const { node } = stepNode(ahead, appendReply('S2', rejection(), request));
      expect(node.leadership?.nextIndex['S2']).toBe(4);
    });

    it('jumps to the end of the follower’s log when the rejection has its length', () => {
      const request = { prevLogIndex: 4, prevLogTerm: 1 };
      const hinted = { ...rejection(), lastLogIndex: 0 };
      const { node, sends } = stepNode(leader, appendReply('S2', hinted, request));
      expect(node.leadership?.nextIndex['S2']).toBe(1);
      expect(sends).toMatchObject([
        { body: { prevLogIndex: 0, entries: entriesFrom(1, 1, 1, 1, 1) } },
      ]);
    });

    it('ignores a delayed rejection of a lower index', () => {
      const ahead = leaderWith({ log: logOf(1, 1, 1, 1) }, { next: { S2: 4 }, match: { S2: 3 } });
      const late = appendReply('S2', rejection(), { prevLogIndex: 2, prevLogTerm: 1 });
      const { node, sends } = stepNode(ahead, late);
      expect(node.leadership).toEqual(ahead.leadership);
      expect(sends).toEqual([]);
    });

    it('never lowers nextIndex below 1', () => {
      const first = leaderWith({ log: logOf(1) }, { next: { S2: 1 } });
      const { node } = stepNode(first, appendReply('S2', rejection()));
      expect(node.leadership?.nextIndex['S2']).toBe(1);
    });

    it('leaves matchIndex and commitIndex unchanged', () => {
      const { node } = stepNode(leader, appendReply('S2', rejection(), { prevLogIndex: 4 }));
      expect(node.leadership?.matchIndex['S2']).toBe(0);
      expect(node.commitIndex).toBe(0);
    });
  });

  describe('a reply (§5.1)', () => {
    it('with a higher term makes the leader step down and start its election timer', () => {
      const { node } = stepNode(
        leaderWith({ log: logOf(1) }),
        appendReply('S2', rejection(5), { term: 1 }),
      );
      expect(roleOf(node)).toBe('follower');
      expect(node).toMatchObject({ currentTerm: 5, votedFor: null, leaderId: null });
      expect(node.electionTimer).toEqual(FRESH_TIMER);
    });

    it('to a request from an earlier term is ignored', () => {
      const leader = leaderWith({ currentTerm: 3, log: logOf(1, 1) });
      const late = { term: 1, prevLogIndex: 0, entries: entriesFrom(1, 1, 1) };
      const reply = stepNode(leader, appendReply('S2', success(), late));
      expect(reply.node).toBe(leader);
      expect(stepNode(leader, appendReply('S2', rejection(), { term: 1 })).node).toBe(leader);
    });

    it('is ignored by a node that no longer leads', () => {
      const follower = nodeWith({ currentTerm: 1, log: logOf(1) });
      const late = appendReply('S2', success(), { entries: entriesFrom(1, 1) });
      expect(stepNode(follower, late).node).toBe(follower);
    });
  });

  describe('committing (Leaders 4, §5.4.2)', () => {
    const five = ['S2', 'S3', 'S4', 'S5'];

    it('commits and applies what a majority holds, counting itself', () => {
      const leader = leaderWith({ log: logOf(1, 1) });
      const { node } = stepNode(leader, confirm('S2', 1, 1));
      expect(node).toMatchObject({ commitIndex: 1, lastApplied: 1 });
    });

    it('needs three copies of five', () => {
      const leader = leaderWith({ peers: five, log: logOf(1) });
      const two = stepNode(leader, confirm('S2', 1, 1)).node;
      expect(two.commitIndex).toBe(0);
      expect(stepNode(two, confirm('S3', 1, 1)).node.commitIndex).toBe(1);
    });

    it('never commits an entry from an older term by counting replicas', () => {
      const leader = leaderWith({ currentTerm: 4, log: logOf(1, 2) });
      const both = stepNode(stepNode(leader, confirm('S2', 4, 2)).node, confirm('S3', 4, 2)).node;
      expect(both.leadership?.matchIndex).toEqual({ S2: 2, S3: 2 });
      expect(both.commitIndex).toBe(0);
    });

    it('commits older entries together with one from its own term', () => {
      const leader = leaderWith({ currentTerm: 4, log: logOf(1, 2, 4) });
      const { node } = stepNode(leader, confirm('S2', 4, 3));
      expect(node).toMatchObject({ commitIndex: 3, lastApplied: 3 });
    });

    it('counts only up to the entry that the majority holds', () => {
      const leader = leaderWith({ peers: five, log: logOf(1, 1, 1) }, { match: { S2: 3 } });
      expect(stepNode(leader, confirm('S3', 1, 2)).node.commitIndex).toBe(2);
    });

    it('never lowers commitIndex for a delayed reply', () => {
      const leader = leaderWith(
        { log: logOf(1, 1), commitIndex: 2, lastApplied: 2 },
        { next: { S2: 3 }, match: { S2: 2 } },
      );
      const { node } = stepNode(leader, confirm('S3', 1, 1));
      expect(node).toMatchObject({ commitIndex: 2, lastApplied: 2 });
    });

    it('sends the new commitIndex with the next heartbeat', () => {
      const { node } = stepNode(leaderWith({ log: logOf(1) }), confirm('S2', 1, 1));
      expect(stepNode(node, DEADLINE).sends[0]?.body).toMatchObject({ leaderCommit: 1 });
    });
  });

  it('accepts a mismatching request when the rule logMatches is replaced', () => {
    const rules = { ...FIGURE_2_RULES, logMatches: () => true };
    const mismatching = appendEntries({
      prevLogIndex: 1,
      prevLogTerm: 9,
      entries: entriesFrom(2, 1),
    });
    const follower = nodeWith({ currentTerm: 1, log: logOf(1) });
    const result = stepNode(follower, mismatching, { at: AT, rules });
    expect(result.reply).toMatchObject({ success: true });
    expect(findFact(result, 'append-refused')).toBeUndefined();
    expect(stepNode(follower, mismatching).node.electionTimer).not.toBe(OLD_TIMER);
  });
});

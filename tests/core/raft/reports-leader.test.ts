import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import type { AppendEntriesReply } from '../../../src/core/raft/messages.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendReply,
  AT,
  candidateWith,
  commandInput,
  DEADLINE,
  findFact,
  leaderWith,
  logOf,
  stepNode,
  voteReply,
} from '../../support/nodes.js';

const log = logOf(1, 1, 2, 4, 4, 4);

const fastBackup = withCapabilities(FIGURE_2_RULES, ['fast-backup']);

const compactedUpTo = (index: number) =>
  log.withSnapshot({
    lastIncludedIndex: index,
    lastIncludedTerm: log.at(index).term,
    lastConfig: null,
    data: null,
  });

/** S2 rejects a request with prevLogIndex 6. */
function reject(hint: Partial<AppendEntriesReply>, rules = fastBackup, leaderLog = log) {
  const reply = appendReply('S2', { term: 4, success: false, ...hint }, { prevLogIndex: 6 });
  const leader = leaderWith({ currentTerm: 4, log: leaderLog });
  return findFact(stepNode(leader, reply, { rules }), 'next-index-lowered');
}

const rejectAfterSnapshot = (lastLogIndex: number) =>
  reject({ lastLogIndex }, fastBackup, compactedUpTo(3));

describe('a lowered nextIndex', () => {
  describe.each([
    ['length', { lastLogIndex: 1 }, 2],
    ['shared-term', { conflictTerm: 2, conflictIndex: 3 }, 4],
    ['missing-term', { conflictTerm: 3, conflictIndex: 3 }, 3],
  ])('after a hint of the case %s', (hint, fields, nextIndex) => {
    it('names that case', () => {
      expect(reject(fields)).toMatchObject({ before: 7, nextIndex, hint });
    });

    it('names no case if the leader goes back by only one entry', () => {
      const fact = reject(fields, { ...fastBackup, nextIndexAfterRejection: () => 6 });
      expect(fact).not.toHaveProperty('hint');
    });
  });

  it('finds the shared term in the last entry of a snapshot', () => {
    const fact = reject({ conflictTerm: 2, conflictIndex: 3 }, fastBackup, compactedUpTo(3));
    expect(fact).toMatchObject({ nextIndex: 4, hint: 'shared-term' });
  });

  it('names the snapshot only if that has replaced the entry to send', () => {
    expect(rejectAfterSnapshot(2)).toMatchObject({ nextIndex: 3, snapshot: 3 });
    expect(rejectAfterSnapshot(3)).not.toHaveProperty('snapshot');
  });
});

describe('a stored entry', () => {
  it('counts the requests that are full before they reach it', () => {
    const leader = leaderWith({ currentTerm: 4, log }, { next: { S2: 5, S3: 6 } });
    const result = stepNode(leader, commandInput(), { at: { ...AT, entriesPerRequest: 2 } });
    expect(findFact(result, 'entry-stored')).toMatchObject({ index: 7, sent: 2, fullRequests: 1 });
  });

  it('has a "despite" only if it is not from the current term', () => {
    const noOp = withCapabilities(FIGURE_2_RULES, ['no-op']);
    const vote = voteReply('S2', { term: 5, voteGranted: true });
    const firstEntry = (rules = noOp) =>
      findFact(stepNode(candidateWith({ currentTerm: 5, log }), vote, { rules }), 'entry-stored');
    expect(firstEntry(withBug(noOp, 'no-op-of-old-term'))).toMatchObject({
      term: 4,
      despite: 'other-term',
    });
    expect(firstEntry()).not.toHaveProperty('despite');
  });
});

const factsAtHeartbeat = (peers: string[]) =>
  stepNode(leaderWith({ peers }), DEADLINE, { at: { ...AT, now: 1010 } }).facts;

it('a leader without followers reports no heartbeat', () => {
  expect(factsAtHeartbeat(['S2'])).toMatchObject([{ kind: 'heartbeat-sent' }]);
  expect(factsAtHeartbeat([])).toEqual([]);
});

import { describe, expect, it } from 'vitest';
import { withBug } from '../../../src/core/edits/bugs.js';
import { withCapabilities } from '../../../src/core/raft/capabilities.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  appendEntries,
  entriesFrom,
  findFact,
  leaderWith,
  logOf,
  nodeWith,
  stepNode,
} from '../../support/nodes.js';

const follower = nodeWith({ currentTerm: 3, leaderId: 'S2', log: logOf(1, 2, 2) });

const receive = (changes: Parameters<typeof appendEntries>[0], rules = FIGURE_2_RULES) =>
  stepNode(follower, appendEntries({ term: 3, ...changes }), { rules });

describe('a rejected AppendEntries', () => {
  it('from an earlier term resets the timer only with a bug, and only if there is a timer', () => {
    const rules = withBug(FIGURE_2_RULES, 'old-terms-restart-timer');
    const atLeader = stepNode(leaderWith({ currentTerm: 3 }), appendEntries(), { rules });
    expect(findFact(receive({ term: 2 }, rules), 'append-refused')).toHaveProperty(
      'resetsTimer',
      true,
    );
    expect(findFact(receive({ term: 2 }), 'append-refused')).not.toHaveProperty('resetsTimer');
    expect(findFact(atLeader, 'append-refused')).not.toHaveProperty('resetsTimer');
  });

  it.each([
    [4, 'reportsLength', true],
    [3, 'conflictIndex', 2],
  ])('at index %i has %s only with fast backup', (prevLogIndex, hint, value) => {
    const request = { prevLogIndex, prevLogTerm: 3 };
    const fastBackup = withCapabilities(FIGURE_2_RULES, ['fast-backup']);
    expect(findFact(receive(request, fastBackup), 'append-refused')).toHaveProperty(hint, value);
    expect(findFact(receive(request), 'append-refused')).not.toHaveProperty(hint);
  });
});

const accept = (terms: number[], rules = FIGURE_2_RULES) => {
  const request = { prevLogIndex: 1, prevLogTerm: 1, entries: entriesFrom(2, ...terms) };
  return findFact(receive(request, rules), 'append-accepted');
};

describe('an accepted AppendEntries', () => {
  it('reports the kept entries if it repeats only an earlier part of the log', () => {
    expect(accept([2])).toMatchObject({ stored: 0, kept: 3 });
  });

  it.each([
    ['is a heartbeat', []],
    ['reaches the end of the log', [2, 2]],
    ['replaces the end of the log', [3]],
  ])('reports no kept entries if it %s', (_, terms) => {
    expect(accept(terms)).not.toHaveProperty('kept');
  });

  it('reports an entry that a bug stores a second time', () => {
    const rules = withBug(FIGURE_2_RULES, 'appends-blindly');
    expect(accept([2, 2], rules)).toHaveProperty('despite', 'stored-already');
  });

  it('reports a commit beyond the entries that the request vouches for', () => {
    const heartbeat = { prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 3 };
    const buggy = receive(heartbeat, withBug(FIGURE_2_RULES, 'commits-blindly'));
    expect(findFact(buggy, 'commit-learned')).toMatchObject({ to: 3, despite: { vouched: 1 } });
    expect(findFact(receive(heartbeat), 'commit-learned')).not.toHaveProperty('despite');
  });
});

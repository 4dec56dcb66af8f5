import { expect, test } from 'vitest';
import { judged, told } from '../../support/traces.js';

const req = { term: 1, leaderId: 1, prevLogIndex: 2, prevLogTerm: 1, entries: [], leaderCommit: 0 };
const sent = { node: 1, ev: 'send', peer: 2, req };
const refused = { node: 1, ev: 'reply', peer: 2, req, res: { term: 1, success: false } };
const log = [
  { term: 1, command: 'a' },
  { term: 1, command: 'b' },
];

/** Findings about a leader that never steps back, with these records. */
const findings = (...steps: readonly object[]) => {
  const state = { role: 'leader', currentTerm: 1, votedFor: 1, log, nextIndex: { 2: 3 } };
  const all = [{ node: 1, ev: 'other', state }, ...steps];
  return told(judged(all.map((one) => JSON.stringify(one)).join('\n')));
};

test('A leader that sends the same after each refusal does not go back (Leaders 3)', () => {
  expect(findings(sent, refused, sent, refused, sent, refused)).toContain('3 S1 leaders-3');
});

test('Refusals of what had been sent before the first of them came are nobody’s mistake', () => {
  expect(findings(sent, sent, sent, refused, refused, refused)).toEqual([]);
});

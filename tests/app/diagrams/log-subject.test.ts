import { expect, it } from 'vitest';
import { logSubjectOf } from '../../../src/app/diagrams/subject/log-subject.js';
import { scenarioAt } from '../../support/opened-scenario.js';

/** The leader has just replaced S1's entries from index 2 on. */
const state = scenarioAt('conflicting-tail', 200).store.getState();
const { servers } = state.moment.world;
const followers = servers.filter(({ node }) => node.leadership === null).map(({ id }) => id);

it.each([
  ['The next entry will match.', [], []],
  ['The leader moves S1’s “next” back.', ['S1'], []],
  ['A leader keeps matchIndex for each follower.', [], followers],
  ['S1 的“发送起点”和“匹配位置”', ['S1'], ['S1']],
])('"%s" is about the nextIndex of %j and the matchIndex of %j', (text, nextIndex, matchIndex) => {
  expect(logSubjectOf(text, null, state).marked).toEqual({ nextIndex, matchIndex });
});

it('A text discusses the entries whose commands it names', () => {
  const { log } = servers[0]!.node;
  const { discussed } = logSubjectOf('S1 now has x = 3.', null, state);
  expect(discussed.map((index) => log.at(index).command)).toEqual(['SET x = 3']);
});

it.each(['x = 30', 'max = 3'])('The command %s does not make x = 3 the subject', (command) => {
  expect(logSubjectOf(`S1 now has ${command}.`, null, state).discussed).toEqual([]);
});

it.each([
  ['Its commitIndex is 1.', { hasCommitIndex: true, hasVotes: false }],
  ['S2 has set votedFor.', { hasCommitIndex: false, hasVotes: true }],
])('"%s" names the columns %o', (text, columns) => {
  expect(logSubjectOf(text, null, state)).toMatchObject(columns);
});

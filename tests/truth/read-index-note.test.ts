import { expect, it } from 'vitest';
import { capabilityDecoration } from '../../src/app/features/controls/capabilities/node-decoration.js';
import { shownReadIndexes } from '../../src/app/features/controls/capabilities/shown-read-indexes.js';
import { nextMoment, type Moment } from '../../src/core/history/moment.js';
import { enCapabilityLabels as words } from '../../src/i18n/en/capability-labels.js';
import { en } from '../../src/i18n/en/words.js';
import { playWithLeader, timeOut, write, type Move } from '../support/short-runs.js';

const READ: Move = { do: 'request', to: 'leader', command: 'GET x', read: 'index' };
const play = (...moves: Move[]): Moment =>
  playWithLeader(moves, { capabilities: ['no-op', 'read-index'] });
const commitIndexAt = ({ world }: Moment): number => world.servers[0]!.node.commitIndex;
const noteAt = ({ world }: Moment): unknown =>
  capabilityDecoration(world, world.servers[0]!, words, en, shownReadIndexes(world)['S1']).note;

it('A leader shows the commit index from when a read arrived, until it has answered the read', () => {
  let moment = play(write(1), 5, READ);
  const noted = commitIndexAt(moment);
  expect(noteAt(moment)).toBe(words.readIndex(noted));
  while (moment.record.calls.ended.length < 2) {
    moment = nextMoment(moment);
    expect(noteAt(moment)).toBe(words.readIndex(noted));
  }
  expect(commitIndexAt(moment)).toBeGreaterThan(noted);
  expect(noteAt(nextMoment(moment))).toBeUndefined();
});

it('A new leader shows no read index before it has committed an entry from its term', () => {
  const { world } = play(timeOut('S2'), 25, READ);
  expect(world.servers[1]!.node.leadership?.beyond?.reads).toHaveLength(1);
  expect(shownReadIndexes(world)).toEqual({});
});

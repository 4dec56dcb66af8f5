import { describe, expect, it } from 'vitest';
import {
  describeMessage,
  drawnLabelOf,
  isMessageHiddenByLesson,
} from '../../../../../src/app/diagrams/stage/messages/message-text.js';
import { labelVocabularyOf } from '../../../../../src/app/diagrams/stage/messages/label-vocabulary.js';
import type { Moment } from '../../../../../src/core/history/moment.js';
import { en } from '../../../../../src/i18n/en/words.js';
import type { PagePart } from '../../../../../src/teaching/scenarios/hidden-page-parts.js';
import { playMoves, playWithLeader, timeOut, write } from '../../../../support/short-runs.js';
import { stateInLesson } from '../../../lesson-state.js';

const messageToS2 = ({ world }: Moment) => world.exchanges.findLast(({ to }) => to === 'S2')!;

it.each<[PagePart, boolean[]]>([
  ['servers', [true, true, false]],
  ['elections', [false, false, false]],
])('A lesson that shows %s hides a vote request, a heartbeat and an entry: %j', (shows, hidden) => {
  const state = stateInLesson([{ shows }]);
  const moments = [playMoves([timeOut('S1')]), playWithLeader([70]), playWithLeader([write(1)])];
  expect(moments.map((moment) => isMessageHiddenByLesson(messageToS2(moment), state))).toEqual(
    hidden,
  );
});

it('A screen reader hears only the label of a message, until the lesson shows details', () => {
  const moment = playMoves([timeOut('S1')]);
  const [label, details] = (['next', 'details'] as const).map((shows) =>
    describeMessage(messageToS2(moment), stateInLesson([{ shows }], { moment }), en),
  );
  expect(label).toMatch(/^S1 to S2: vote for me/);
  expect(details).toMatch(/term 1, arrives in 10 ms/);
});

function isChangedByQuote(moment: Moment, offset = 0): boolean {
  const message = messageToS2(moment);
  const vocabulary = labelVocabularyOf(stateInLesson([{}]));
  const [plain, quoted] = [null, message.id + offset].map((id) =>
    drawnLabelOf(message, moment.world, { step: null, quoted: id, vocabulary }, en),
  );
  return plain !== quoted;
}

describe('The label of a request that a lesson quotes', () => {
  const SECOND_WRITE = [write(1), 25, write(2)];

  it('is the check, but only for that request', () => {
    expect(isChangedByQuote(playWithLeader(SECOND_WRITE))).toBe(true);
    expect(isChangedByQuote(playWithLeader(SECOND_WRITE), 1)).toBe(false);
  });

  it('is not given to its reply, or to a request for a vote', () => {
    expect(isChangedByQuote(playWithLeader([...SECOND_WRITE, 10]))).toBe(false);
    expect(isChangedByQuote(playMoves([timeOut('S1')]))).toBe(false);
  });
});

import { expect, it } from 'vitest';
import { findPressedAnswer } from '../../../../../src/app/features/course/lesson/pressed-answer.js';

it.each([
  [['S1', 'S2', 'S3'], 1],
  [['S1, because it was first', 'S2, because S1 is behind'], 1],
  [['Only S2.', 'Only S3.'], 0],
  [['S1 to S3', 'S4 and S5'], 0],
  [['S3 to S5', 'Both', 'S1, S2, and S6'], 2],
  [['S1', 'S2 或 S3'], 1],
  [['Entry 1', 'Entry 3', 'Entry 30'], 1],
  [['x = 55', 'x = 5'], 1],
  [['S1', 'S3'], null],
  [['S1 and S2', 'S2 and S3'], null],
  [['S2', 'Nobody'], null],
  [['S2 can’t know', 'S1 knows'], null],
  [['S2, S3 and S4 all vote no', 'S1'], null],
  [['S1', 'S20'], null],
  [['3', '5'], null],
  [['At index 3', 'At index 4'], null],
])('a press on x = 5 at index 3 of S2 chooses among %j: %s', (texts, expected) => {
  const answers = texts.map((say) => ({ say, right: true, reply: '' }));
  const pressed = { server: 'S2', index: 3, command: 'SET x = 5' };
  expect(findPressedAnswer(answers, pressed, [pressed])).toBe(expected);
});

it.each([
  ['S3', 0],
  ['Both sides', null],
  ['S4', null],
  ['Entry 2', null],
])(
  'a press on S1 among three servers, if the right answer is "%s", chooses %s',
  (say, expected) => {
    const answers = ['S1', 'S2', say].map((one) => ({ say: one, right: one === say, reply: '' }));
    const servers = ['S1', 'S2', 'S3'].map((server) => ({ server }));
    expect(findPressedAnswer(answers, { server: 'S1' }, servers)).toBe(expected);
  },
);

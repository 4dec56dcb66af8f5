import { expect, it } from 'vitest';
import { textDirectionOf } from '../../../src/app/ui/text-direction.js';

it.each([
  ['S1 يصوت لصالح S2', 'rtl'],
  ['A) S1 שולח RequestVote', 'rtl'],
  ['Raft چیست؟', 'rtl'],
  ['انظر https://example.org/raft/paper', 'rtl'],
  ['“S1 يصوت لصالح S2”', 'rtl'],
  ['ה-leader שולח append entries request', 'rtl'],
  ['\u200Fleader append entries request שולח', 'rtl'],
  ['\u200Eשלום means hello', 'ltr'],
  ['Here שלום means hello', 'ltr'],
  ['S1 commits “مرحبا بك”.', 'ltr'],
  ['S1 commits x = שלום.', 'ltr'],
  ['S1 提交了 שלום', 'ltr'],
  ['', 'ltr'],
])('The direction of %j is %s', (text, direction) => {
  expect(textDirectionOf(text)).toBe(direction);
});

it('A line with only names takes the direction of the text around it', () => {
  expect(textDirectionOf('B) S2', 'rtl')).toBe('rtl');
});

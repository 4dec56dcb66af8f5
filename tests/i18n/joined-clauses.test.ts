import { expect, it } from 'vitest';
import { zh } from '../../src/i18n/zh/words.js';

it.each([
  [['已有 2 票，当选需要 3 票'], 'S1 已有 2 票，当选需要 3 票'],
  [['退位', '已有 2 票，当选需要 3 票'], 'S1 退位，并已有 2 票，当选需要 3 票'],
  [['得知任期 2', '退位', '投票给 S2'], 'S1 得知任期 2，退位，并投票给 S2'],
])('Chinese puts its "and" only before the last of the clauses %j', (clauses, sentence) => {
  expect(zh.headline.changes('S1', clauses)).toBe(sentence);
});

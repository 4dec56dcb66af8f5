import { expect, it } from 'vitest';
import {
  listChapters,
  shareOfChapterDone,
} from '../../../../../src/app/features/course/lesson/chapters.js';

it('finds no chapters if no step begins one', () => {
  expect(listChapters([{ say: 'a' }, { say: 'b' }])).toEqual([]);
});

it('puts every step in a chapter, including those before the first name', () => {
  expect(listChapters([{}, { chapter: 'A' }, { chapter: 'B' }, {}, {}])).toEqual([
    { number: 1, name: 'A', start: 0, end: 2 },
    { number: 2, name: 'B', start: 2, end: 5 },
  ]);
});

it('fills a chapter’s part of the bar only with its own steps', () => {
  const chapter = { number: 2, name: 'B', start: 2, end: 4 };
  expect([1, 2, 3, 4, 5].map((done) => shareOfChapterDone(chapter, done))).toEqual([
    0, 0, 0.5, 1, 1,
  ]);
});

import type { ChapterWords } from '../en/lesson-chapters.js';

export const zhChapters: ChapterWords = {
  chapters: '章节',
  heading: (number, name) => `${number}. ${name}`,
  minutesLeft: (minutes) => `还剩\u00A0${minutes}\u00A0分钟`,
};

import type { BetweenStopsWords } from '../en/between-stops.js';

export const zhBetweenStops: BetweenStopsWords = {
  next: (stopName) => `下一站：${stopName}`,
  unnamed: '接下来会怎样？',
  beforeWrongStep: '注意看哪一步最先出错。',
  beforeHarm: '注意看随后的后果。',
  fastForward: '快进中',
};

import type { BetweenStopsWords } from '../en/between-stops.js';

export const zhBetweenStops: BetweenStopsWords = {
  next: (stopName) => `下一站：${stopName}`,
  unnamed: '接下来会怎样？',
  fastForward: '快进中',
};

import type { LessonGoalWords } from '../en/lesson-goals.js';
import { describeNews } from './goal-results.js';
import { zhGoalTexts } from './goal-texts.js';

export const zhLessonGoals: LessonGoalWords = {
  waits: '不用着急：每次操作之后，模拟都会暂停。',
  waitsForPlayOn: '不用着急：只有按“继续播放”，消息才会传送。',
  moves: '操作',
  rows: (write) => ({
    crash: '宕机',
    restart: '重启',
    elect: '发起选举',
    cutOff: '隔离',
    write: `写入 ${write}`,
  }),
  move: ({ kind, server }, write) =>
    ({
      crash: `让 ${server} 宕机`,
      restart: `重启 ${server}`,
      elect: `让 ${server} 发起选举`,
      cutOff: `隔离 ${server}`,
      write: server === undefined ? `写入 ${write}` : `向 ${server} 写入 ${write}`,
      heal: '恢复链路',
      playOn: '继续播放',
    })[kind],
  playsOn: '时间继续推进。',
  solved: '目标达成！',
  shown: '这是一种解法。',
  failed: '这次尝试无法达成目标了。',
  attemptIsOver: '这次尝试已结束。请按“上一步”或“重来”。',
  notInSolution: '这不是解法的下一步操作。',
  again: '再试一次',
  reset: '重来',
  solution: '解法',
  solutionStep: (at, of) => `解法：第 ${at} 步，共 ${of} 步`,
  news: describeNews,
  ...zhGoalTexts,
};

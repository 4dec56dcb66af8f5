import type { GoalMove } from '../../teaching/scenarios/lesson-goals.js';
import { describeNews } from './goal-results.js';
import { enGoalTexts } from './goal-texts.js';

/** The texts of the goals that end the lessons. */
export const enLessonGoals = {
  waits: 'Take your time: the run waits for you after each action.',
  waitsForPlayOn: 'Take your time: messages move only when you press “Play on”.',
  moves: 'Actions',
  /** The labels of the rows of servers. */
  rows: (write: string) => ({
    crash: 'Crash',
    restart: 'Restart',
    elect: 'Start election',
    cutOff: 'Cut off',
    write: `Write ${write} to`,
  }),
  move: ({ kind, server }: GoalMove, write: string): string =>
    ({
      crash: `Crash ${server}`,
      restart: `Restart ${server}`,
      elect: `Start ${server}’s election`,
      cutOff: `Cut ${server} off`,
      write: server === undefined ? `Write ${write}` : `Write ${write} to ${server}`,
      heal: 'Heal the links',
      playOn: 'Play on',
    })[kind],
  playsOn: 'Time moves on.',
  news: describeNews,
  solved: 'Goal reached!',
  shown: 'That is one solution.',
  failed: 'This attempt can’t reach the goal.',
  attemptIsOver: 'This attempt is over. Press “Back” or “Reset”.',
  notInSolution: 'This is not the solution’s next action.',
  again: 'Try again',
  reset: 'Reset',
  solution: 'Solution',
  solutionStep: (at: number, of: number) => `Solution: action ${at} of ${of}`,
  ...enGoalTexts,
};

export type LessonGoalWords = typeof enLessonGoals;

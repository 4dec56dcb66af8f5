import type { RuleOfThumbName } from '../../teaching/log-questions/exercises/exercise-rules-of-thumb.js';
import type { TaskKind } from '../../teaching/log-questions/exercises/exercise-task.js';
import { enLogSheet } from './log-sheet.js';

/** Texts for creating, answering and grading an exercise on logs. */
export const enLogExercise = {
  title: 'Exercise on logs',
  assignmentTitle: (id: string, count: number, servers: number) =>
    `Exercise ${id}: ${count} ${count === 1 ? 'question' : 'questions'} on ${servers} ${servers === 1 ? 'log' : 'logs'}`,
  continueExercise: 'Continue the exercise',
  newExercise: 'New exercise',
  questions: enLogSheet.questions,
  numbered: (number: number, question: string) => `${number}. ${question}`,
  given: (term: number) => `Entries show their term. The highest currentTerm is ${term}.`,
  instructions: {
    occur: 'The servers follow Figure 2, and all logs were empty at the start.',
    elect: 'Tick every server that can win the next election. All servers are running.',
    safe: 'Tick every entry that can never be overwritten. No message is in flight, and no deposed leader still acts.',
  } satisfies Record<TaskKind, string>,
  yes: 'Yes',
  no: 'No',
  entry: (index: number, term: number) => `index ${index}, term ${term}`,
  list: (items: readonly string[]) => (items.length === 0 ? 'none' : items.join('; ')),
  badLink: 'This link to an exercise is damaged or incomplete. Ask your teacher for it again.',
  nameIntro:
    'Your name decides which logs you get. Write it as your teacher knows it, and add your student number if you have one.',
  name: 'Your name',
  start: 'Start',
  titleFor: (who: string) => `Exercise for ${who}`,
  changeName: 'Change the name',
  finish: 'Finish and see the solution',
  onlyOnce: 'After that, you can’t change your answers.',
  unanswered: (numbers: readonly number[]) =>
    `Answer ${numbers.length === 1 ? 'question' : 'questions'} ${numbers.join(', ')} first.`,
  unsaved: 'Your answers can’t be saved here, so reloading the page erases them.',
  score: (right: number, of: number) => `${right} of ${of} right.`,
  right: 'Right.',
  wrong: 'Wrong.',
  solution: (answer: string) => `Correct answer: ${answer}.`,
  tempting: (rule: string) => `Tempting, but wrong here: “${rule}”`,
  rules: {
    'log-matching-suffices': 'Logs that obey Log Matching can occur.',
    'majority-binds-leaders':
      'If a majority has an entry, so does every log that ends in a later term.',
    'longest-wins': 'The longest log wins.',
    'only-latest-term-wins': 'Only a log that ends in the highest term can win.',
    'longest-or-latest-wins': 'A log must be the longest or end in the highest term to win.',
    'votes-by-length': 'A voter compares only the lengths of the logs.',
    'votes-by-term': 'A voter compares only the terms of the last entries.',
    'votes-by-entries': 'A voter rejects a candidate that lacks one of its entries.',
    'majority-entries-win':
      'The servers that can win are those with every entry that a majority has.',
    'only-prefix-loses': 'A server can win unless its log is the start of a longer one.',
    'majority-is-safe': 'An entry is safe once a majority has it.',
    'safe-needs-all': 'An entry is safe only once every server has it.',
  } satisfies Record<RuleOfThumbName, string>,
  assign: {
    intro:
      'Share one link with your class. Each student enters their name and gets their own logs, chosen so that rules of thumb often give the wrong answer.',
    kinds: 'Questions',
    servers: 'Servers',
    tasksPerKind: 'Questions of each kind',
    noKind: 'Choose at least one kind of question.',
    link: 'The link for your students',
    copy: 'Copy',
    copied: 'Copied. Now send it to your students.',
    note: 'Each student gets a line of text to send you. Paste those lines into “Check a class’s results”.',
    tryIt: 'Try it as a student',
  },
  check: {
    answer: (ticked: string, logs: string) => `${ticked} (logs: ${logs})`,
    openLogs: 'Open these logs',
    foreign: 'these are not the logs for this name',
    unchecked: 'made with a newer version of the page, so the logs can’t be matched to the name',
  },
};

export type LogExerciseWords = typeof enLogExercise;

import type { CommandLabels } from '../command-labels.js';

const times = (count: number) => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`);

/** Text around lessons, whose own text is in their files. */
export const enLessonUi = {
  step: (at: number, of: number) => `Step ${at} of ${of}`,
  steps: 'Steps',
  next: 'Next step',
  toNext: 'Next lesson',
  secondPart: 'Open part 2',
  toList: 'All lessons',
  yours: 'your answer is wrong',
  theRight: 'the correct answer is',
  correction: 'Correct answer: ',
  skipped: 'Question skipped. The run will show which answer is correct.',
  did: (action: string) => `Done: ${action}`,
  field: 'Write your answer in the text field, then press Compare.',
  finished: 'Finished.',
  isRight: 'correct',
  /** Instead of the result of a step whose end never comes. */
  lost: 'There is a mistake in this lesson: the run never reaches the end of this step. Please tell your teacher.',
  away: 'You are on your own branch now, so try anything you like. Exit takes you back to the lesson.',
  otherBranch: 'This branch is not part of the lesson.',
  resume: 'Continue the lesson',
  inWords: 'Explain it in your own words.',
  compare: 'Compare',
  didYouMention: 'Did you mention this?',
  stoppedAt: (at: number, of: number) => `You stopped at step ${at} of ${of}.`,
  done: 'done',
  unknown: 'I don’t know',
  clientTable: { title: 'Table of clients', empty: 'empty on every server' },
  startOver: 'Start over',
  clear: 'Clear my answers and start over',
  tooEasy:
    'The goal was reached without any action. If you wrote this challenge, check how its goal is defined.',
  unsaved: 'Your answers can’t be saved here, so reloading the page erases them.',
  score: (right: number, of: number, isTest: boolean) =>
    isTest
      ? `${right} of ${of} right.`
      : `In this attempt, you got ${right} of ${of} right the first time.`,
  /** For the next lesson to take. */
  start: 'Start',
  goOn: 'Continue',
  /** The lesson that explains a question of a test. */
  helps: (number: number, title: string) => `Lesson ${number}: ${title}`,
  groups: {
    course: {
      title: 'The course',
      note: 'About five minutes each. You need no knowledge of Raft.',
    },
    optional: { title: 'Beyond Figure 2', note: 'Optional.' },
    tests: { title: 'Tests', note: 'See what you have learned.' },
  },
  forTeachers: 'For teachers',
  make: {
    intro:
      'Your lesson keeps everything you did in this run. Pick a moment on the timeline below, then describe what the student should see, do or answer there. Your lesson exists only in this tab. To keep or share it, make a link or a file.',
    title: 'Title',
    watch: 'What it is about',
    mark: 'Add a stop here',
    unmark: 'Remove this stop',
    begin: 'Add steps',
    add: 'Add a step up to this moment',
    take: 'Try it',
    faulty: 'Students would notice these mistakes in your lesson:',
    shareAnyway: 'Share it anyway',
    step: (number: number, ms: string) => `Step ${number}, up to ${ms} ms`,
    say: 'Background',
    ask: 'Question (mark the correct answer below)',
    answer: (number: number) => `Answer ${number}`,
    right: 'This answer is correct',
    reply: 'Feedback on this answer',
    do: 'What the learner does (text of the button)',
    until: 'End the step here',
    untilNote: 'The run plays up to this point on the timeline.',
    seen: 'What we just saw',
    remove: 'Remove',
    commandLabels: {
      request: ({ command }) => `Send ${command}`,
      stream: ({ every }) =>
        every === null ? 'Stop the automatic requests' : 'Start automatic requests',
      kill: ({ node }) => `Crash ${node}`,
      restart: ({ node }) => `Restart ${node}`,
      wipe: ({ node }) => `Wipe ${node}’s disk`,
      freeze: ({ node }) => `Freeze ${node}`,
      thaw: ({ node }) => `Thaw ${node}`,
      'time-out': ({ node }) => `Let ${node}’s election timer expire`,
      compact: ({ node }) => `Take a snapshot on ${node}`,
      reconfigure: ({ voters }) => `Change the members to ${voters.join(', ')}`,
      transfer: ({ to }) => `Hand leadership over to ${to}`,
      beat: ({ node }) => `Send ${node}’s heartbeat now`,
      clock: ({ node }) => `Change ${node}’s clock speed`,
      meet: () => 'Let all election timers expire at once',
      spread: () => 'Let the election timers expire one at a time',
      cut: ({ from, to }) => `Cut the link from ${from} to ${to}`,
      heal: ({ from, to }) => `Repair the link from ${from} to ${to}`,
      partition: () => 'Partition the network',
      'heal-all': () => 'Heal',
      link: ({ from, to }) => `Change the link from ${from} to ${to}`,
      drop: () => 'Drop a message',
      delay: () => 'Delay a message',
      duplicate: () => 'Duplicate a message',
      deliver: () => 'Deliver a message now',
      cluster: ({ nodes }) =>
        nodes === 1 ? 'Start a single server' : `Start a cluster of ${nodes} servers`,
      configure: () => 'Change the settings',
      weather: ({ strength }) =>
        strength === 0 ? 'Stop the random faults' : 'Start random faults',
      edit: ({ edits }) =>
        Object.keys(edits).length === 0 ? 'Restore Figure 2' : 'Change Figure 2',
      mistake: ({ mistake }) => (mistake === null ? 'Fix the bug' : 'Switch on a bug'),
    } satisfies CommandLabels as CommandLabels,
  },
  submit: {
    restarted: (count: number) =>
      `You have started over ${times(count)}. If you submit this result, your teacher will see that.`,
    title: 'Submit your result',
    who: 'Your name',
    word: 'Code word from your teacher, if you have one',
    first: 'Enter your name to get a line of text to send to your teacher.',
    line: 'The line for your teacher',
    copy: 'Copy',
    copied: 'Copied. Now send it to your teacher.',
    note: 'Send this line to your teacher. The page itself sends nothing.',
    tooLong: 'This run is too long to submit this way.',
  },
  check: {
    intro:
      'At the end of a lesson, test or challenge, each student gets a line of text to send you. Paste those lines here, or the whole e-mails. Nothing leaves this page.',
    lines: 'Paste all submitted lines here.',
    none: 'There are no results in this text. Each result begins with “R1.”',
    /** `start` is the beginning of the submitted line. */
    damaged: (at: number, who: string | null, start: string) =>
      `Line ${at}${who === null ? '' : `, from ${who},`} is damaged or incomplete (${start}…). Ask the student to resend it.`,
    columns: ['Name', 'Code word', 'Lesson', 'Date', 'Result', 'Minutes'],
    /** The columns of the file. Another one follows for each question. */
    saved: [
      'Name',
      'Code word',
      'Lesson',
      'Right first time',
      'Questions',
      'Steps',
      'Minutes',
      'Note',
      'Date',
      'Submissions',
      'Restarts',
    ],
    version: (title: string, version: string) => `${title} (version ${version})`,
    earliest: (right: number, of: number) => `first submission: ${right}/${of}`,
    attempts: (count: number) => `latest of ${count} submissions`,
    restarted: (count: number) => `after starting over ${times(count)}`,
    question: (number: number) => `Question ${number}:`,
    answer: (number: number) => `Answer ${number}`,
    otherTask: 'the tasks differ: open your challenge first to see whose is right',
    notYours: 'not the task in your challenge',
    answers: (who: string) => `${who}’s answers`,
    wrong: 'wrong',
    notDone: 'not done',
    steps: (count: number) => (count === 1 ? 'done in 1 step' : `done in ${count} steps`),
    copied: (who: string) => `same run as ${who}`,
    save: 'Save as CSV',
    wrongAnswers: 'Common wrong answers',
  },
};

export type LessonWords = typeof enLessonUi;

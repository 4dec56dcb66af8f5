import { formatList } from './grammar.js';

const times = (count: number) => ['once', 'twice'][count - 1] ?? `${count} times`;

/** Texts for the lesson interface. The content of each lesson is in the lesson's own file. */
export const enLessonUi = {
  step: (at: number, of: number) => `Step ${at} of ${of}`,
  steps: 'Steps',
  next: 'Next step',
  skip: 'Skip ahead',
  back: 'Back',
  replay: 'Replay',
  experiment: 'Experiment',
  index: 'index',
  yourTurn: 'Your turn',
  goalReached: 'Goal reached',
  toNext: 'Next lesson',
  toTest: 'Take a test',
  secondPart: 'Open part 2',
  toList: 'All lessons',
  yours: 'your answer is wrong',
  verdicts: { right: 'Right.', wrong: 'Not quite.' },
  correction: 'Correct answer: ',
  fullStop: '.',
  /** This text is only read aloud. */
  exercise: 'Exercise. Press Tab to choose servers.',
  pressTab: 'Press Tab to choose an answer.',
  pictureLater: 'The picture now shows a later moment than the question.',
  inherited: {
    question: 'Your answers were saved under this title. Were they for these questions?',
    yes: 'Yes, keep them',
    no: 'No, this lesson is new',
  },
  earlierVersion: {
    lessonChanged:
      'This lesson has changed since you took it. Your answers to unchanged questions are kept.',
    testChanged: 'This test has changed since you took it, so it has new questions for you.',
    texts: 'Read what you wrote earlier',
    result: (version: string) => `Copy your result from version ${version}`,
  },
  skipped: 'Question skipped. The run will show which answer is correct.',
  firstAnswer: (answer: string) => `Only your first answer counts towards the score: “${answer}”`,
  skippedFirst:
    'You skipped this question earlier, so an answer no longer counts towards the score.',
  student: {
    reason:
      'Work on this lesson has been handed in from this browser. Enter the same name to see that work. Another name starts afresh, and deletes nothing.',
    working: (name: string) => `You are working as ${name}.`,
    change: 'Change the name',
  },
  did: (action: string) => `Done: ${action}`,
  field: 'Write your answer in the text field, then press Compare with the answer.',
  length: (typed: number, most: number) =>
    `${typed.toLocaleString('en')} of ${most.toLocaleString('en')} characters`,
  finished: 'Finished.',
  reviewing: 'You have finished this lesson, so it shows your answers.',
  testOver: 'Here is your result.',
  isRight: 'correct',
  /** The error shown instead of a step's result if the run never reaches the end of the step. */
  lost: 'There is a mistake in this lesson: the run never reaches the end of this step. Please tell your teacher.',
  away: 'Try anything you like. The lesson waits for you.',
  otherBranch: 'This branch is not part of the lesson.',
  resume: 'Continue the lesson',
  inWords: 'Explain it in your own words.',
  compare: 'Compare with the answer',
  didYouMention: 'Did you mention this?',
  duration: (minutes: number) => `About\u00A0${minutes}\u00A0min.`,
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
  /** The labels that start or continue the next lesson to take. */
  start: 'Start',
  goOn: 'Continue',
  /** The lesson that explains a question of a test. */
  helps: (number: number, title: string) => `Lesson ${number}: ${title}`,
  ending: {
    points: 'What you have learned',
    missed: 'Questions that you missed',
    toChapter: (number: number, name: string) => `Review chapter ${number}: ${name}`,
    freePlay: 'Play with a cluster',
    course: 'See the full course',
  },
  introduction: {
    finished: 'You have finished this lesson.',
    again: 'Go to step 1',
    toResult: 'See your result',
    toNext: 'Next half hour: logs, disks and old entries',
    continueWith: (lesson: number) => `Continue with lesson ${lesson}`,
    /** For a learner who has answers in the lessons of the earlier introduction. */
    earlierAnswers: (lessons: readonly string[]) =>
      `This introduction is new. Your earlier answers are kept in ${lessons.length === 1 ? 'lesson' : 'lessons'} ${formatList(lessons)}.`,
    /** A link to `place` and a full stop follow. */
    earlierContinues: 'The earlier introduction continues in ',
    place: (lesson: number) => `lesson ${lesson}`,
    earlierEnded: 'You have reached the step at which the earlier introduction ended.',
  },
  /** For a learner who has finished the introduction: what each lesson that it covers adds to it. */
  revision: {
    label: 'Revision.',
    additions: {
      'one-two': 'It adds why waiting for both of two servers is no solution.',
      majority: 'It adds why four servers survive no more crashes than three.',
      leader: 'It adds elections on a slow network, where the timers are too short.',
      write: 'It adds what each server knows at each step of a write.',
      'leader-dies': 'It adds a crash during a write, and what an error tells the client.',
      'two-leaders': 'It adds a challenge, in which you get a stored write replaced.',
    },
  },
  groups: {
    course: { title: 'The full course', note: 'Go deeper, one topic at a time.' },
    optional: { title: 'Beyond Figure 2', note: 'Optional.' },
    tests: { title: 'Tests', note: 'See what you have learned.' },
  },
  forTeachers: 'For teachers',
  make: {
    intro:
      'Write a question and its answers, and tick the correct one to get a link. Whoever opens it answers, and then watches what happens.',
    unsaved:
      'Keep this link. To edit the lesson later, open the link and choose Lessons, then “Write or edit a lesson”.',
    link: 'Link to your lesson',
    copied: 'Copied.',
    kindOfEdit: {
      question: 'Students may already have this lesson. What are you making?',
      correction: { label: 'A correction', effect: 'They keep their answers.' },
      'new-lesson': { label: 'A new lesson', effect: 'They start from the beginning.' },
      beforeSharing:
        'Students may already have this lesson. Before you share or save your changes, say whether they are a correction or a new lesson.',
      toEditor: 'Answer in the editor',
    },
    effects: {
      kept: 'Students keep their answers to this question. To ask a different one, remove this step and add another.',
      'asked-again': 'This is now a different question, so students answer it again.',
    },
    thisMoment: 'Ask about this moment',
    moreOfStep: 'Feedback and more (optional)',
    description: 'Description (optional)',
    from: 'Start the step here',
    title: 'Title, shown to students and in their results',
    watch: 'What it is about',
    unmark: 'Remove this stop',
    begin: 'Make a step of each action',
    add: 'Ask another question at this moment',
    notFromRecording:
      'A recording cannot become a lesson, because a lesson replays a simulation. Open a simulated run, and then return to this editor.',
    notFromLive:
      'A run of real servers cannot become a lesson, because a lesson replays a simulation. Open a simulated run, and then return to this editor.',
    saveFile:
      'Safari may delete your draft if you do not use this page for seven days. To keep your work, close the editor, choose Share, then File, and click “Save as file”.',
    draft: 'Your latest draft',
    continueDraft: 'Continue the draft',
    take: 'Try it',
    faulty: 'Students would notice these mistakes in your lesson:',
    shareAnyway: 'Share it anyway',
    step: (number: number, start: string, action: string) =>
      `Step ${number}, at ${start}${action && `: ${action}`}`,
    refusals: {
      'other-branch':
        'The lesson’s steps are on another branch of the run. Click a step to return to that branch, and pick a moment there.',
      'no-start':
        'A step must start after any actions at 0 ms. If it has a button, that button’s action must be the next one.',
      'too-many-parts':
        'A lesson can jump to another moment at most nine times. Let a step end where the next one starts, and try again.',
    },
    say: 'Background',
    ask: 'Question',
    answer: (number: number) => `Answer ${number}`,
    right: 'Correct',
    scored: 'Counts towards the score',
    reply: (number: number) => `Feedback on answer ${number}`,
    do: 'What the learner does (text of the button)',
    until: 'End the step here',
    untilNote: 'The run plays up to this point on the timeline.',
    seen: 'What we just saw',
    remove: 'Remove this step',
  },
  submit: {
    restarted: (count: number) =>
      `You have started over ${times(count)}. If you hand in this result, your teacher will see that.`,
    title: 'Copy your result for your teacher',
    who: 'Name, student ID',
    line: 'The line for your teacher',
    copy: 'Copy result',
    copied: 'Copied, but not handed in yet. Paste it into a message to your teacher.',
    note: 'This page sends nothing. To hand in your result, copy it and send it to your teacher.',
    foreign: (name: string) =>
      `These are ${name}’s answers. To start afresh under another name, choose “Change the name”.`,
    tooLong: 'This run is too long to hand in this way.',
  },
  check: {
    intro:
      'At the end of a lesson, test, challenge or exercise, each student gets a line of text to send you. Paste those lines here, or the whole e-mails. Nothing leaves this page.',
    lines: 'Paste all submitted lines here.',
    scoring: 'Marking the results…',
    none: 'There are no results in this text. Each result begins with “R1.”',
    /** Reports a damaged line among the submitted results. `start` is the beginning of that line. */
    damaged: (at: number, who: string | null, start: string) =>
      `Line ${at}${who === null ? '' : `, from ${who},`} is damaged or incomplete (${start}…). Ask the student to resend it.`,
    damagedTitle: (count: number) =>
      count === 1 ? '1 result could not be read' : `${count} results could not be read`,
    damagedCopy: (at: number, who: string, intactAt: number) =>
      `Line ${at} is damaged, but matches ${who}’s intact result in line ${intactAt}, which was read instead.`,
    withFirstQuestion: (title: string, question: string) => `${title} (“${question}”)`,
    handedIn: (count: number) => `${count} handed in`,
    average: (right: string, of: number) => `average score ${right} of ${of}`,
    /** Extends a heading that several tables share. `detail` is one of the next three texts, or a version. */
    withDetail: (heading: string, detail: string) => `${heading} (${detail})`,
    questionCount: (count: number) => `${count} scored ${count === 1 ? 'question' : 'questions'}`,
    keyDetail: (question: string, answer: string) => `correct answer to “${question}”: ${answer}`,
    /** For a table whose results come from editions with different questions or correct answers. */
    keys: {
      title: 'Which answer key counts?',
      reason:
        'These results come from editions of the lesson that differ in their questions or correct answers. Under the key that you choose, a question that a student’s edition did not have counts as unanswered.',
      none: 'None yet: each result keeps its own mark',
      option: (number: number, results: number, isOpen: boolean) =>
        `Key ${number} (${isOpen ? 'your open lesson, ' : ''}${results} ${results === 1 ? 'result' : 'results'})`,
      markedBy: (number: number) => `marked by key ${number}`,
      unanswered: (count: number) =>
        count === 1
          ? '1 added question counts as unanswered'
          : `${count} added questions count as unanswered`,
      notAsked: 'Not in this student’s edition',
    },
    tableNumber: (number: number) => `table ${number}`,
    unknownWording: 'this student may have seen another wording',
    unknownWordingAdvice:
      'Some of these results come from another release of this page, which may have worded the questions differently. Their marks are not affected.',
    versionName: (version: string) => `version ${version}`,
    columns: ['Name', 'Code word', 'Result', 'Date', 'Minutes', 'Questions answered'],
    answered: (count: number, of: number) => `${count} of ${of}`,
    /** The first column headings of the saved file. The columns for the questions follow them. */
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
    /** The heading of the saved file's last column. */
    savedLast: 'Questions answered',
    version: (title: string, version: string) => `${title} (version ${version})`,
    sameName: (number: number, of: number) =>
      `same name (${number} of ${of}), maybe another student`,
    sameNameAdvice:
      'Rows with the same name may come from one student or from several, so all of them are counted. Ask students to add their student number to their name.',
    restarted: (count: number) => `after starting over ${times(count)}`,
    question: (number: number) => `Question ${number}:`,
    answer: (number: number) => `Answer ${number}`,
    otherTask: 'the tasks differ: open your challenge first to see whose is right',
    notYours: 'not the task in your challenge',
    answers: (who: string) => `${who}’s answers`,
    correctAnswer: (answer: string) => `Correct answer: ${answer}`,
    correctAnswerTo: (question: string) => `Correct answer to ${question}`,
    scoreFor: (question: string) => `Mark for ${question}`,
    wrong: 'wrong',
    notDone: 'not done',
    goalMissed: 'the replay does not meet every condition of the goal',
    steps: (count: number) => (count === 1 ? 'done in 1 step' : `done in ${count} steps`),
    copied: (who: string) => `same run as ${who}`,
    save: 'Save as CSV',
    saveAll: 'Save all assignments as CSV',
    wrongAnswers: 'Common wrong answers',
  },
};

export type LessonWords = typeof enLessonUi;

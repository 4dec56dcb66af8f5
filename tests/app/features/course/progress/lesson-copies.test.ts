import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { listMissedQuestions } from '../../../../../src/app/features/course/lesson/missed-questions.js';
import { goalOfferedBy } from '../../../../../src/app/features/course/lesson/offered-goal.js';
import { WrongAnswersReview } from '../../../../../src/app/features/course/lesson/wrong-answers-review.js';
import {
  builtInLessonOf,
  questionChecksumOf,
} from '../../../../../src/app/features/course/progress/built-in-lesson.js';
import { loadLessonProgress } from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  resetLessonProgress,
  saveCurrentStep,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  findNextLesson,
  loadBuiltInLessons,
  loadCourseLessons,
  loadCourseTests,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { SubmitResultForm } from '../../../../../src/app/features/course/submit-result/submit-result.js';
import { findLessonOfResult } from '../../../../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { assignmentKeyOf } from '../../../../../src/app/features/teacher-tools/marking/mark-result.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { builtInAddressOf } from '../../../../../src/app/features/sharing/share/use-offered-link.js';
import { createRunLink } from '../../../../../src/app/urls/create-run-link.js';
import { scoreLessonResult, type LessonResult } from '../../../../../src/formats/lesson-result.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import checksums from '../../../../../src/teaching/scenarios/question-checksums.json';
import releasedQuestions from '../../../../../src/formats/migrations/records/released-questions.json';
import { lessonVersionKey } from '../../../../../src/teaching/scenarios/lesson-versions.js';
import { listAskedQuestions } from '../../../../../src/formats/migrations/records/progress-of-copies.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import {
  documentForLesson,
  scenarioToJson,
  type ScenarioDocument,
} from '../../../../../src/teaching/scenarios/scenario-document.js';
import { questionsOf } from '../../../../../src/app/features/course/progress/lesson-id.js';
import { createLinkForNote } from '../../../../../src/app/urls/use-share-link.js';
import { openLessonByName } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { documentOf, stubBrowserStorage } from '../../../../compat/stored-samples.js';
import { BrowserTab } from '../../../../support/browser-tab.js';
import { renderInPage } from '../../../../support/render-in-page.js';

/* A teacher's file can keep the ID of the built-in lesson from which it was copied. */

interface StepJson {
  ask?: unknown;
  say?: unknown;
  chapter?: unknown;
  scored?: boolean;
  answers?: { say: unknown; right?: boolean }[];
  points?: string[];
}

interface LessonJson {
  lesson: string;
  title: unknown;
  version?: string;
  seed: number;
  steps: StepJson[];
  next: { steps: StepJson[] }[];
  ending?: unknown;
}

type Change = (file: LessonJson) => unknown;

function copyOf(path: string, change: Change = () => {}): ScenarioDocument {
  const file = JSON.parse(
    readFileSync(`src/teaching/scenarios/${path}.json`, 'utf8'),
  ) as LessonJson;
  change(file);
  return documentOf(parseScenario(file));
}

const INTRODUCTION = 'lessons/30-minutes';
const lessonOf = (path: string, change?: Change): RunDescription =>
  copyOf(path, change).runDescription!;
const lastSteps = (file: LessonJson): StepJson[] => file.next.at(-1)!.steps;
const resultOf = (lesson: RunDescription): LessonResult => ({
  ...buildLessonResult(lesson, String),
  studentName: 'Ada',
});

const addQuestion: Change = (file) =>
  lastSteps(file).push({ ask: 'Mine?', answers: [{ say: 'Yes', right: true }, { say: 'No' }] });

const CHANGED_QUESTIONS: readonly (readonly [string, Change])[] = [
  ['an added question', addQuestion],
  ['an added written question', (file) => lastSteps(file).push({ ask: 'Why?', points: ['So.'] })],
  ['a reworded question', (file) => (lastSteps(file)[0]!.ask = 'Mine?')],
  ['a reworded answer', (file) => (lastSteps(file)[0]!.answers![0]!.say = 'Mine')],
  ['a question that no longer counts', (file) => (lastSteps(file)[0]!.scored = false)],
  ['another title', (file) => (file.title = 'CS 425')],
];

const OTHER_CHANGES: readonly (readonly [string, Change])[] = [
  ['another background text', (file) => (file.steps[0]!.say = 'Welcome to CS 425.')],
  ['another seed', (file) => file.seed++],
  ['one chapter less', (file) => delete file.next[1]!.steps[0]!.chapter],
  ['no ending', (file) => delete file.ending],
];

let tab: BrowserTab;
beforeAll(loadAllLanguages);
beforeEach(() => void (tab = new BrowserTab()));
afterEach(() => void vi.unstubAllGlobals());

it('The checksum of every built-in lesson and test is the last in its list', async () => {
  const listed = new Map<unknown, readonly string[]>(Object.entries(checksums));
  const missing = [...(await loadBuiltInLessons()), ...(await loadCourseTests())]
    .map((one) => [one.lesson!.name, questionChecksumOf(one)] as const)
    .filter(([name, checksum]) => listed.get(name)?.at(-1) !== checksum);
  expect(missing).toEqual([]);
});

it('The questions of every built-in lesson are listed, so that a copy can inherit their answers', async () => {
  const listed: Record<string, Record<string, string>> = releasedQuestions;
  const missing = [...(await loadBuiltInLessons()), ...(await loadCourseTests())].flatMap((one) => {
    const name = lessonVersionKey(one.lesson!.name!, one.version);
    return listAskedQuestions({ steps: stepsOfLesson(one.lesson!), questions: questionsOf(one) })
      .filter(({ key, checksum }) => listed[name]?.[key]?.includes(checksum) !== true)
      .map(({ key, checksum }) => [name, key, checksum]);
  });
  expect(missing).toEqual([]);
});

it('The introduction that a release saved in a tab is still the built-in lesson', () => {
  const sample = readFileSync('tests/compat/stored-c7e6b734/introduction-middle.json', 'utf8');
  const { sessionStorage } = JSON.parse(sample) as { sessionStorage: Record<string, string> };
  const [, file] = JSON.parse(sessionStorage['raftarium.run']!) as [boolean, string];
  const { runDescription } = documentOf(parseScenario(JSON.parse(file)));
  expect(builtInLessonOf(runDescription!)).toBe('30-minutes');
  expect(builtInAddressOf(runDescription!)).toBe('https://raftarium.example/#lesson=30-minutes');
});

const copyWithNewQuestion = () =>
  lessonOf(INTRODUCTION, (file) => {
    file.title = 'CS 425: week 1';
    lastSteps(file).at(-1)!.ask = 'How many of seven servers are a majority?';
  });

describe('The link to the introduction', () => {
  it('is its address in any of its runs, also after it was saved and opened again', async () => {
    const description = lessonOf(INTRODUCTION);
    const saved = scenarioToJson(
      documentForLesson(description, { ...description.lesson!, part: 2 }),
    );
    expect(await createRunLink(documentOf(parseScenario(JSON.parse(JSON.stringify(saved)))))).toBe(
      'https://raftarium.example/#lesson=30-minutes',
    );
  });

  it.each([...CHANGED_QUESTIONS, ...OTHER_CHANGES])('is too long with %s', async (_, change) => {
    expect(await createRunLink(copyOf(INTRODUCTION, change))).toBeNull();
  });

  it.each(CHANGED_QUESTIONS)('is not replaced by its address in Share with %s', (_, change) => {
    expect(builtInAddressOf(lessonOf(INTRODUCTION, change))).toBeNull();
  });

  it('is not its address if the sender adds a note, which would be lost', async () => {
    expect(await createRunLink({ ...copyOf(INTRODUCTION), says: 'Look.' })).toBeNull();
  });

  it('stays when the sender types a note, which it then leaves out', async () => {
    await openLessonByName(tab.page, '30-minutes');
    expect(await createLinkForNote(tab.page, 'Due Friday')).toEqual({
      link: 'https://raftarium.example/#lesson=30-minutes',
      omitsNote: true,
    });
  });

  it('contains a copy that is short enough', async () => {
    const short = copyOf(INTRODUCTION, (file) => (file.next = []));
    expect(await createRunLink(short)).toContain('#run=');
  });
});

describe('A copy of the introduction', () => {
  it.each(CHANGED_QUESTIONS)('is a teacher’s lesson with %s', async (_, change) => {
    const [builtIn, copy] = [lessonOf(INTRODUCTION), lessonOf(INTRODUCTION, change)];
    const result = resultOf(copy);
    expect(result.choices[0]!.ask).toBeDefined();
    expect(assignmentKeyOf(result)).not.toBe(assignmentKeyOf(resultOf(builtIn)));
    expect(findLessonOfResult(result, [builtIn, copy])).toBe(copy);
    expect(listMissedQuestions(copy)).toEqual([]);
    expect(findNextLesson(await loadCourseLessons(), copy)).toBeUndefined();
  });

  it.each(OTHER_CHANGES)('is marked with the built-in lesson if it has %s', (_, change) => {
    expect(resultOf(lessonOf(INTRODUCTION, change))).toMatchObject({
      about: '30-minutes',
      choices: resultOf(lessonOf(INTRODUCTION)).choices,
    });
    expect(resultOf(lessonOf(INTRODUCTION, change))).not.toHaveProperty('version');
  });

  it('counts an added question, and takes over the answers to the others', () => {
    const builtIn = lessonOf(INTRODUCTION);
    const right = builtIn
      .lesson!.parts.at(-1)!
      .steps.at(-1)!
      .answers!.findIndex((one) => one.right);
    saveLessonAnswer(builtIn, 38, right);
    const copy = lessonOf(INTRODUCTION, addQuestion);
    saveLessonAnswer(copy, 39, 0);
    expect([copy, builtIn].map((one) => scoreLessonResult(resultOf(one)))).toEqual([
      { right: 2, questions: 7 },
      { right: 1, questions: 6 },
    ]);
  });

  it('links a missed question to its own chapter', () => {
    const copy = lessonOf(INTRODUCTION, (file) => (file.next[0]!.steps[0]!.chapter = 'Mine'));
    const [own, builtIn] = [copy, lessonOf(INTRODUCTION)].map((lesson) =>
      listMissedQuestions(lesson).map(({ chapter }) => chapter.name),
    );
    expect(own).toEqual(builtIn);
  });

  it('opens at its last step, if the learner was further in the built-in lesson', () => {
    saveCurrentStep(lessonOf(INTRODUCTION), 20);
    const short = lessonOf(INTRODUCTION, (file) => (file.next = file.next.slice(0, 1)));
    expect(loadLessonProgress(short).step).toBe(countLessonSteps(short.lesson!) - 1);
  });

  describe('with a replaced question', () => {
    beforeEach(() =>
      stubBrowserStorage(readFileSync('tests/compat/stored-352f42d0/browser-storage.json', 'utf8')),
    );

    it('asks that question of a student who finished the built-in lesson, and keeps the other answers', () => {
      const { answers, ...progress } = loadLessonProgress(copyWithNewQuestion());
      expect(progress).toMatchObject({ step: 38, done: false });
      expect([30 in answers, Object.keys(answers).length]).toEqual([false, 30]);
    });

    it('leaves the built-in lesson’s progress alone when the student answers or starts over', () => {
      const before = loadLessonProgress(lessonOf(INTRODUCTION));
      saveLessonAnswer(copyWithNewQuestion(), 38, 1);
      resetLessonProgress(copyWithNewQuestion());
      expect(loadLessonProgress(copyWithNewQuestion()).answers).toEqual({});
      expect(loadLessonProgress(lessonOf(INTRODUCTION))).toEqual(before);
    });
  });

  it('keeps the answer that an earlier release saved for an added question', () => {
    const copy = lessonOf(INTRODUCTION, addQuestion);
    const { id } = questionsOf(copy).at(-1)!;
    const saved = { '30-minutes': { step: 39, began: 1, done: false, answers: { 0: 0, [id]: 1 } } };
    localStorage.setItem('raftarium.lessons', JSON.stringify(saved));
    expect(loadLessonProgress(copy)).toMatchObject({ step: 39, answers: { 0: 0, [id]: 1 } });
  });
});

it('A changed copy of a lesson with a version has its own table, and no goal', () => {
  const builtIn = lessonOf('lessons/leader');
  const copy = lessonOf('lessons/leader', (file) => (file.title = 'Mine'));
  expect(assignmentKeyOf(resultOf(copy))).not.toBe(assignmentKeyOf(resultOf(builtIn)));
  const state = tab.page.store.getState();
  expect([builtIn, copy].map((one) => goalOfferedBy(state, one) !== undefined)).toEqual([
    true,
    false,
  ]);
});

it.each<[string, Change]>([
  ['a similar ID', (file) => (file.lesson = 'test-1')],
  ['its own questions', (file) => (file.steps[0]!.ask = 'Mine?')],
])('A test with %s does not get the explanations of a built-in test', (_, change) => {
  const runDescription = lessonOf('tests/test-a', change);
  const html = renderInPage(tab.page, createElement(WrongAnswersReview, { runDescription }));
  expect(html).toContain('wrong-answers');
  expect(html).not.toContain('<button');
});

it.each([
  [{}, /^1-\w{4}$/],
  [{ version: '12' }, /^12-\w{4}$/],
  [{ version: 'fall 2' }, /^fall 2$/],
  [{ version: '12', lesson: 'mine' }, /^12$/],
])('The results of a changed introduction with %j state the version %s', (fields, version) => {
  const copy = lessonOf(INTRODUCTION, (file) => Object.assign(file, { title: 'Mine' }, fields));
  expect(resultOf(copy).version).toMatch(version);
});

it('A result from an earlier version belongs to a built-in lesson, but not to a teacher’s', () => {
  const lessons = [lessonOf(INTRODUCTION), lessonOf(INTRODUCTION, addQuestion)];
  const found = lessons.map((one) => findLessonOfResult({ ...resultOf(one), version: '0' }, [one]));
  expect(found).toEqual([lessons[0], undefined]);
});

it.each<[string, Partial<LessonResult>, boolean]>([
  ['a built-in lesson', { about: 'leader', version: '2' }, false],
  ['a changed copy of it', { about: 'leader', version: '2-abcd', title: 'Mine' }, true],
  ['a built-in challenge', { about: 'lost-write' }, false],
  ['a teacher’s challenge', { about: 'Mine', version: 'abcd' }, true],
])('The form for handing in is open only for a teacher’s task: %s', (_, fields, isOpen) => {
  const result = {
    about: '',
    choices: [],
    run: null,
    ...fields,
  };
  const html = renderInPage(tab.page, createElement(SubmitResultForm, { result }));
  expect(/<details[^>]* open/.test(html)).toBe(isOpen);
});

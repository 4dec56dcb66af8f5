import * as fc from 'fast-check';
import { createElement } from 'react';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import {
  activeLessonStep,
  answerLessonQuestion,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { UnlessEditIsUndecided } from '../../../../../src/app/features/course/lesson/undecided-edit-gate.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { renderInPage } from '../../../../support/render-in-page.js';
import { findCustomLessonProblems } from '../../../../../src/app/features/course/lesson/open-lesson.js';
import {
  findLessonEdit,
  markLessonShared,
} from '../../../../../src/app/features/course/progress/lesson-edit.js';
import {
  lessonIdOf,
  questionsOf,
} from '../../../../../src/app/features/course/progress/lesson-id.js';
import {
  listEarlierTexts,
  loadLessonProgress,
} from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  questionsWithSavedAnswers,
  saveCurrentStep,
  saveFreeTextAnswer,
  saveLessonAnswer,
  saveResultSeen,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { resultVersionOf } from '../../../../../src/app/features/course/progress/result-version.js';
import {
  discardLessonDraft,
  LESSON_DRAFT_KEY,
  previewLessonAsLearner,
  restoreLessonDraft,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-draft.js';
import { decideKindOfEdit } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-edition.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { effectOnAnswers } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-ids.js';
import { itemOfCurrentRun } from '../../../../../src/app/features/teacher-tools/class-editor/current-run-item.js';
import { removeStep } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-removal.js';
import { editorSteps } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-run.js';
import {
  addStepAtPlayhead,
  moveStepStartToPlayhead,
  updateRunDescription,
  updateStep,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { formatResultLine } from '../../../../../src/formats/lesson-result.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import type { LessonAnswer } from '../../../../../src/teaching/scenarios/lesson-steps.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { documentOf, stubBrowserStorage } from '../../../../compat/stored-samples.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { runCount } from '../../../../support/sample-size.js';
import { markClass } from '../marking/marked-class.js';

/* A teacher edits a lesson that students already have. */

const clearStorage = () => stubBrowserStorage('{"localStorage":{},"sessionStorage":{}}');
beforeAll(loadAllLanguages);
beforeEach(clearStorage);

const answersOf = (...texts: readonly string[]): readonly LessonAnswer[] =>
  texts.map((say, i) => ({ say, right: i === 0, reply: '' }));

const RUN = { seed: 1, cluster: { settings: { heartbeatInterval: 20 } } };

/** Opens a file as the link to a lesson does. */
function open(file: unknown): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(page, documentOf(parseScenario(file)));
  return page;
}

const fileWithoutIds = (steps: readonly object[], fields: object = { title: 'Wek 4' }) => ({
  raftarium: 16,
  ...RUN,
  from: 200,
  steps: steps.map((step, i) => ({ until: { at: 300 + 100 * i }, ...step })),
  ...fields,
});

/** Hands out the lesson as it is now, as a correction if the editor asks, and returns its file. */
function share(page: Raftarium): unknown {
  decideKindOfEdit(page, 'correction');
  markLessonShared(page.drafts, page.store.getState().runDescription);
  return JSON.parse(JSON.stringify(scenarioToJson(toRunDocument(page))));
}

const lessonIn = (file: unknown): RunDescription => documentOf(parseScenario(file)).runDescription!;

function moveTo(page: Raftarium, time: number): Raftarium {
  page.seekBy(time - page.playhead().time);
  return page;
}

/** Writes a lesson in the editor, with a step every 100 ms. */
function write(steps: readonly object[]): Raftarium {
  const page = open({ raftarium: 16, ...RUN });
  for (const [i, step] of steps.entries()) {
    moveTo(page, 200 + 100 * i);
    updateStep(page, i === 0 ? 0 : (addStepAtPlayhead(page) as number), step);
  }
  return page;
}

const chosenTexts = (file: unknown) =>
  questionsWithSavedAnswers(lessonIn(file)).map(
    ({ answers, answerId }) => answers.find(({ id }) => id === answerId)?.say,
  );

const idOfSecond = (file: unknown) => questionsOf(lessonIn(file))[1]!.id;

const answersAt = (page: Raftarium, index: number) => editorSteps(page)[index]!.step.answers!;

function retypeAnswers(page: Raftarium, index: number, ...texts: readonly string[]): void {
  const answers = answersAt(page, index).map((one, i) => ({ ...one, say: texts[i] ?? one.say }));
  updateStep(page, index, { answers });
}

function moveTick(page: Raftarium, index: number, to: number): void {
  const answers = answersAt(page, index).map((one, i) => ({ ...one, right: i === to }));
  updateStep(page, index, { answers });
}

const isAsking = (page: Raftarium): boolean =>
  findLessonEdit(page.drafts, page.store.getState().runDescription)?.isDecided === false;

const lineOf = (file: unknown, studentName: string): string =>
  formatResultLine({ ...buildLessonResult(lessonIn(file), String), studentName });

function effectsIn(page: Raftarium) {
  const { sharedSteps = [] } =
    findLessonEdit(page.drafts, page.store.getState().runDescription) ?? {};
  return editorSteps(page).map(({ step }) => effectOnAnswers(step, sharedSteps));
}

const WHO = { ask: 'Who wil be the the next leader?', answers: answersOf('S1', 'S2', 'Nobody') };
const SAFE = { ask: 'Is it safe?', answers: answersOf('Yes', 'No') };

describe.each([
  ['from the editor', (steps: readonly object[]) => share(write(steps))],
  ['without ids', (steps: readonly object[]) => fileWithoutIds(steps)],
  ['without ids or a title', (steps: readonly object[]) => fileWithoutIds(steps, {})],
])('A shared lesson %s', (_, fileOf) => {
  /** Returns the shared file, which a student has finished, and the teacher's page. */
  function finished(): readonly [unknown, Raftarium] {
    const file = fileOf([WHO, SAFE]);
    const lesson = lessonIn(file);
    for (const step of [0, 1]) {
      saveCurrentStep(lesson, step);
      saveLessonAnswer(lesson, step, 1);
    }
    saveResultSeen(lesson);
    return [file, open(file)];
  }

  it('keeps the attempt, and the name and version of its results, after a correction', () => {
    const [before, page] = finished();
    updateStep(page, 0, { ask: 'Which server will lead next?' });
    retypeAnswers(page, 1, 'Yes, it is', 'No');
    updateRunDescription(page, { title: 'Week 4: elections' });
    const after = share(page);
    expect(chosenTexts(after)).toEqual(['S2', 'No']);
    const { began, finishedAt } = loadLessonProgress(lessonIn(before));
    expect(loadLessonProgress(lessonIn(after))).toMatchObject({
      began,
      finishedAt,
      sawResult: true,
    });
    for (const read of [lessonIdOf, resultVersionOf])
      expect(read(lessonIn(after))).toBe(read(lessonIn(before)));
  });

  it('keeps its results in one table, with another key once a question is replaced', async () => {
    const [before, page] = finished();
    const lines = [lineOf(before, 'Ann')];
    updateStep(page, 0, { ask: 'Who will be the next leader?' });
    retypeAnswers(page, 0, 'S1', 'S2', 'No one');
    lines.push(lineOf(share(page), 'Bo'));
    updateStep(page, 1, { ask: 'How many votes?' });
    retypeAnswers(page, 1, 'Two', 'Three');
    lines.push(lineOf(share(page), 'Cy'));
    const { tables } = await markClass(lines);
    const names = tables.map(({ rows }) => rows.map(({ result }) => result.studentName).join());
    expect(names).toEqual(['Ann,Bo,Cy']);
    expect(tables[0]!.keys.map(({ results }) => results.size).toSorted((a, b) => a - b)).toEqual([
      1, 2,
    ]);
    expect(tables.flatMap(({ versions }) => versions)).not.toContain('1');
  });

  it('asks once what the changes are, and again only after it was shared again', () => {
    const [, page] = finished();
    const asked = [isAsking(page)];
    for (const act of [
      () => updateStep(page, 0, { ask: 'Who?' }),
      () => decideKindOfEdit(page, 'correction'),
      () => updateStep(page, 1, { ask: 'Safe?' }),
      () => share(page),
      () => updateStep(page, 1, { ask: 'Is it safe now?' }),
    ]) {
      act();
      asked.push(isAsking(page));
    }
    expect(asked).toEqual([false, true, false, false, false, true]);
  });

  it('shares nothing with a new lesson that is made from it, even after Undo', () => {
    const [before, page] = finished();
    removeStep(page, 1);
    decideKindOfEdit(page, 'new-lesson');
    page.undo();
    const after = share(page);
    expect([before, after].map(chosenTexts)).toEqual([
      ['S2', 'No'],
      [undefined, undefined],
    ]);
    expect(lessonIdOf(lessonIn(after))).not.toBe(lessonIdOf(lessonIn(before)));
  });

  it('gives a replaced question a new id, and its old one if the author types it back', () => {
    const [before, page] = finished();
    const current = () => scenarioToJson(toRunDocument(page));
    updateStep(page, 1, { ask: 'Is it lost?' });
    retypeAnswers(page, 1, 'Certainly', 'Perhaps');
    expect(idOfSecond(current())).not.toBe(idOfSecond(before));
    expect(chosenTexts(current())).toEqual(['S2', undefined]);
    retypeAnswers(page, 1, 'Yes', 'No');
    expect([idOfSecond(current()), chosenTexts(current())]).toEqual([
      idOfSecond(before),
      ['S2', 'No'],
    ]);
  });

  it('does not give a deleted question’s id or answer to a new one with the same answers', () => {
    const [before, page] = finished();
    removeStep(page, 1);
    const next = open(share(page));
    updateStep(next, addStepAtPlayhead(moveTo(next, 300)) as number, {
      ...SAFE,
      ask: 'Is it lost?',
    });
    const after = share(next);
    expect(chosenTexts(after)).toEqual(['S2', undefined]);
    expect(questionsOf(lessonIn(after))[1]!.id).not.toBe(questionsOf(lessonIn(before))[1]!.id);
  });

  it('follows an answer’s text if the author exchanges two texts', () => {
    const [, page] = finished();
    retypeAnswers(page, 0, 'S2', 'S1');
    expect(chosenTexts(share(page))).toEqual(['S2', 'No']);
  });

  it('drops an answer only if both it and its question were rewritten', () => {
    const [, page] = finished();
    updateStep(page, 0, { ask: 'How many votes are needed?' });
    retypeAnswers(page, 0, 'Two', 'Three');
    retypeAnswers(page, 1, 'Yes', 'Only later');
    expect(chosenTexts(share(page))).toEqual([undefined, 'Only later']);
  });

  it('keeps an answer if words were only added to each answer', () => {
    const [, page] = finished();
    updateStep(page, 1, { ask: 'Is this entry safe?' });
    retypeAnswers(page, 1, 'Yes, in every term', 'No, it can be lost');
    expect(effectsIn(page)).toEqual([null, 'kept']);
    expect(chosenTexts(share(page))).toEqual(['S2', 'No, it can be lost']);
  });

  it('asks again if a rewritten question has another correct answer', () => {
    const [, page] = finished();
    for (const index of [0, 1]) {
      const answers = answersAt(page, index).map((one, i) => ({ ...one, right: i === 1 }));
      updateStep(page, index, { answers });
    }
    updateStep(page, 1, { ask: 'Has S2 voted?' });
    expect(effectsIn(page)).toEqual([null, 'asked-again']);
    expect(chosenTexts(share(page))).toEqual(['S2', undefined]);
  });

  it.each<[string, object]>([
    ['one word of the question', { ask: 'Is it lost?' }],
    ['the background', { say: 'Two servers have crashed.' }],
  ])('asks again if the tick moves and %s changes', (_name, change) => {
    const [, page] = finished();
    updateStep(page, 1, change);
    moveTick(page, 1, 1);
    expect(effectsIn(page)).toEqual([null, 'asked-again']);
    expect(chosenTexts(share(page))).toEqual(['S2', undefined]);
  });

  it('asks again if the tick moves in a later correction than the text', () => {
    const [, page] = finished();
    updateStep(page, 1, { ask: 'Is it lost?' });
    saveCurrentStep(lessonIn(share(page)), 1);
    moveTick(page, 1, 1);
    expect(chosenTexts(share(page))).toEqual(['S2', undefined]);
  });

  it('keeps the answer to a corrected question if the tick follows its text', () => {
    const [, page] = finished();
    updateStep(page, 1, { ask: 'Can S1 rely on the entry?' });
    retypeAnswers(page, 1, 'No', 'Yes');
    moveTick(page, 1, 1);
    expect(chosenTexts(share(page))).toEqual(['S2', 'No']);
  });

  it('is not handed out while the editor’s question is open', () => {
    const [, page] = finished();
    updateStep(page, 0, { ask: 'Who?' });
    const props = { onLeave() {}, children: 'The link' };
    const menu = () => renderInPage(page, createElement(UnlessEditIsUndecided, props));
    markLessonShared(page.drafts, page.store.getState().runDescription);
    expect(itemOfCurrentRun(page)).toBe('editUndecided');
    expect([isAsking(page), menu().includes('The link')]).toEqual([true, false]);
    decideKindOfEdit(page, 'correction');
    expect(menu()).toContain('The link');
  });

  it('still has the editor’s question after its draft was discarded and restored', async () => {
    const [, page] = finished();
    updateStep(page, 0, { ask: 'Who?' });
    const file = page.drafts.read(LESSON_DRAFT_KEY)!;
    await restoreLessonDraft(page, file, discardLessonDraft(page));
    expect(isAsking(page)).toBe(true);
  });

  it('hands in the words that the student answered, after two corrections', () => {
    const [, page] = finished();
    for (const ask of ['Is it safe now?', 'Is it safe yet?']) {
      updateStep(page, 1, { ask });
      retypeAnswers(page, 1, 'Yes', 'Not yet');
      saveCurrentStep(lessonIn(share(page)), 1);
    }
    expect(buildLessonResult(lessonIn(share(page)), String).choices[1]).toMatchObject({
      ask: 'Is it safe?',
      answer: 'No',
    });
  });

  it('keeps its ID if its only step is removed and put back', () => {
    const before = fileOf([SAFE]);
    saveLessonAnswer(lessonIn(before), 0, 1);
    const page = open(before);
    removeStep(page, 0);
    updateRunDescription(page, { watch: 'About safety' });
    page.undo();
    updateStep(page, 0, { ask: 'Is this entry safe?' });
    expect(chosenTexts(share(page))).toEqual(['No']);
  });

  it('keeps a written answer with its corrected question, and shows it apart from a rewritten one', () => {
    const before = fileOf([SAFE, { ask: 'Why?', points: ['So.'] }]);
    saveFreeTextAnswer(lessonIn(before), 1, 'To agree.');
    const page = open(before);
    removeStep(page, 0);
    updateStep(page, 0, { ask: 'Why does S1 vote?' });
    expect(loadLessonProgress(lessonIn(share(page))).wrote).toEqual({ 0: 'To agree.' });
    updateStep(page, 0, { ask: 'Explain terms.' });
    const rewritten = lessonIn(share(page));
    expect(loadLessonProgress(rewritten).wrote ?? {}).toEqual({});
    expect(listEarlierTexts(rewritten)).toMatchObject([{ text: 'To agree.' }]);
  });
});

it('A table calls a lesson untitled only until a correction gives it a title', async () => {
  const page = write([SAFE]);
  const untitled = share(page);
  updateRunDescription(page, { title: 'Week 4' });
  const headings = [];
  for (const file of [untitled, share(page)])
    headings.push((await markClass([lineOf(file, 'Ann')])).tables[0]!.heading);
  expect(headings).toEqual([expect.stringMatching(/^What happens next.*Is it safe/), 'Week 4']);
});

it('The editor asks again if the author discards a correction, and edits the shared lesson', () => {
  const file = share(write([SAFE]));
  const page = open(file);
  updateStep(page, 0, { ask: 'Is it safe now?' });
  decideKindOfEdit(page, 'correction');
  openRunDocument(page, documentOf(parseScenario(file)));
  discardLessonDraft(page);
  updateStep(page, 0, { ask: 'Who leads?' });
  expect(isAsking(page)).toBe(true);
});

it('The editor does not ask about a lesson that was never shared', () => {
  expect(isAsking(write([WHO, SAFE]))).toBe(false);
});

it('Corrections of two lessons that had one title and no ids share no answer', () => {
  const [first, second] = ['Is it safe?', 'Is it lost?'].map((ask) =>
    fileWithoutIds([{ ...SAFE, ask }]),
  );
  saveLessonAnswer(lessonIn(first), 0, 1);
  const [one, other] = [first, second].map((file) => {
    const page = open(file);
    updateRunDescription(page, { watch: 'Corrected' });
    return share(page);
  });
  saveCurrentStep(lessonIn(one), 0);
  expect([one, other].map(chosenTexts)).toEqual([['No'], [undefined]]);
});

it.each(['write', 'leader'] as const)(
  'A corrected copy of the lesson "%s" keeps the answers that are stored under that lesson',
  async (name) => {
    const { default: original } = await LESSON_LOADERS[name]();
    saveLessonAnswer(lessonIn(original), questionsOf(lessonIn(original))[0]!.step, 1);
    const page = open({ ...original, title: 'Our lessn' });
    updateRunDescription(page, { title: 'Our lesson' });
    expect(chosenTexts(original)[0]).toBeDefined();
    expect(chosenTexts(share(page))).toEqual(chosenTexts(original));
  },
);

const fileAsking = (ask: string, ...texts: readonly string[]) =>
  fileWithoutIds([{ ask, answers: answersOf(...texts), id: 7 }], { lesson: 'week' });

it.each([
  ['Two servers', 'Three servers', undefined],
  ['2 servers', '3 servers', undefined],
  ['It is safe', 'It is not safe', undefined],
  ['The leadr', 'The leader', 'Nobody'],
  ['A server', 'A running server', 'Nobody'],
])(
  'If a file changes a question, and its correct answer "%s" to "%s", the kept answer is %s',
  (before, after, kept) => {
    saveLessonAnswer(lessonIn(fileAsking('What does S1 need?', before, 'Nobody')), 0, 1);
    expect(chosenTexts(fileAsking('What does S2 need?', after, 'Nobody'))).toEqual([kept]);
  },
);

it.each([false, true])('Try it starts without answers, and stores none (test: %s)', (test) => {
  const file = fileWithoutIds([SAFE], { title: 'Week 4', test });
  saveLessonAnswer(lessonIn(file), 0, 1);
  const stored = localStorage.getItem('raftarium.lessons');
  const page = open(file);
  const shown = () => page.store.getState().runDescription!;
  for (const answer of [1, 0]) {
    previewLessonAsLearner(page, shown());
    expect(activeLessonStep(page.store.getState())?.phase).toBe('awaiting-answer');
    answerLessonQuestion(page, answer);
    expect(loadLessonProgress(shown()).answers).toEqual({ 0: answer });
    page.exit();
  }
  expect(localStorage.getItem('raftarium.lessons')).toBe(stored);
});

it('A draft that does not open is not replaced, and replaces none', () => {
  const newer = JSON.stringify({ raftarium: 999, title: 'From a later release' });
  localStorage.setItem('raftarium.draft.lesson', JSON.stringify([newer]));
  const page = write([SAFE]);
  const own = page.drafts.read(LESSON_DRAFT_KEY);
  updateRunDescription(page, { title: 'x'.repeat(100_000) });
  expect(JSON.parse(localStorage.getItem('raftarium.draft.lesson')!)).toEqual([newer, own]);
});

it('A copied id carries an answer to a rewritten question only if that answer is still there', () => {
  saveLessonAnswer(lessonIn(fileAsking('Is it safe?', 'Yes', 'No')), 0, 1);
  const copies = [
    fileAsking('Does S3 lead?', 'Yes', 'No', 'Later'),
    fileAsking('Does S3 lead?', 'Yes', 'Later'),
  ];
  expect(copies.map(chosenTexts)).toEqual([['No'], [undefined]]);
});

it('The editor says that a rewritten question is asked again once it is about another picture', () => {
  const page = open(fileWithoutIds([{ ...SAFE, until: { at: 900 } }], { from: 10 }));
  updateStep(page, 0, { ask: 'Does S3 lead?' });
  expect(effectsIn(page)).toEqual(['kept']);
  moveStepStartToPlayhead(moveTo(page, 800), 0);
  expect(effectsIn(page)).toEqual(['asked-again']);
});

it('A copied id carries no answer to a rewritten question about another moment', () => {
  const fileAt = (from: number, ask: string) =>
    fileWithoutIds([{ ...SAFE, ask, id: 7, until: { at: 900 } }], { lesson: 'week', from });
  saveLessonAnswer(lessonIn(fileAt(10, SAFE.ask)), 0, 1);
  const copies = [
    fileAt(10, 'Does S3 lead?'),
    fileAt(800, 'Is it safe now?'),
    fileAt(800, 'Does S3 lead?'),
  ];
  expect(copies.map(chosenTexts)).toEqual([['No'], ['No'], [undefined]]);
});

it.each([
  [['S1', 'S2', ' S1 '], ['same-answers']],
  [
    [
      { en: 'Yes', zh: '是' },
      { en: 'No', zh: '是' },
    ],
    ['same-answers'],
  ],
  [['x = 1', 'X = 1'], []],
])('The answers %j have the problems %j', (texts, problems) => {
  const answers = texts.map((say, i) => ({ say, right: i === 0 }));
  const lesson = lessonIn(fileWithoutIds([{ ask: 'Which?', answers }]));
  expect(findCustomLessonProblems(lesson).map(({ fault }) => fault)).toEqual(problems);
});

/*
 * The generated test names each question in its `seen`, and each answer in its `reply`. The page does not compare these
 * fields, so they say independently which answer belongs to which question.
 */
const anyEdit = fc.record({
  kind: fc.constantFrom(
    ...(['correct', 'correct-answer', 'add-answer', 'drop-answer', 'tick', 'replace'] as const),
    ...(['add', 'remove', 'undo-removal', 'move', 'title', 'share', 'share', 'reopen'] as const),
  ),
  a: fc.nat(99),
  b: fc.nat(99),
});

/** The editor may say that answers are kept only of a question in the shared file, and the opposite only of another. */
function expectTrueNotes(page: Raftarium, shared: unknown): void {
  const tags = stepsOfLesson(lessonIn(shared).lesson!).map(({ seen }) => seen);
  const truths = editorSteps(page).map(({ step }) =>
    tags.includes(step.seen) ? 'kept' : 'asked-again',
  );
  expect(effectsIn(page).map((effect, i) => effect ?? truths[i])).toEqual(truths);
}

function playEdits(hasIds: boolean, edits: readonly { kind: string; a: number; b: number }[]) {
  clearStorage();
  let count = 0;
  // Each word has a character of its own, so two words are as different as can be.
  const word = () => String.fromCodePoint(0x4e00 + count++).repeat(12);
  const newAnswer = (say = word()) => ({ say, right: false, reply: `answer ${count++}` });
  // Most questions offer the same answers, so that only ids can tell them apart.
  const newQuestion = (texts = ['Yes, always', 'Not in term 2']) => ({
    ask: word(),
    seen: `question ${count++}`,
    answers: texts.map((say, i) => ({ ...newAnswer(say), right: i === 0 })),
  });
  const steps = [newQuestion(), newQuestion(), newQuestion()];
  const files = [hasIds ? share(write(steps)) : fileWithoutIds(steps)];
  let page = open(files[0]);
  const given = new Map<unknown, unknown>();
  const tagsOfIds = new Map<number, unknown>();
  const replaced = new Set<unknown>();
  // A question whose tick has moved gets no other change, and the reverse, because the two would make it a new one.
  const [ticked, changed] = [new Set<unknown>(), new Set<unknown>()];
  function takeAsStudent(file: unknown, seed: number): void {
    const lesson = lessonIn(file);
    const all = stepsOfLesson(lesson.lesson!);
    for (const { id, step, answers, answerId } of questionsWithSavedAnswers(lesson)) {
      const tag = all[step]!.seen;
      expect(tagsOfIds.get(id) ?? tag).toBe(tag);
      tagsOfIds.set(id, tag);
      expect(answers.find((one) => one.id === answerId)?.reply).toBe(given.get(tag));
      if (given.has(tag) || (seed + step) % 4 === 0) continue;
      saveLessonAnswer(lesson, step, seed % answers.length);
      given.set(tag, answers[seed % answers.length]!.reply);
    }
  }
  takeAsStudent(files[0], 1);
  for (const { kind, a, b } of [...edits, { kind: 'share', a: 0, b: 0 }]) {
    const index = a % editorSteps(page).length;
    const { ask, seen, answers = [] } = editorSteps(page)[index]!.step;
    const at = b % answers.length;
    const change = (next: readonly LessonAnswer[]) => updateStep(page, index, { answers: next });
    const typo = (text: unknown) => (text as string).replace(/.$/u, 'abcdefg'[b % 7]!);
    const isChange = ['correct', 'correct-answer', 'drop-answer', 'move'].includes(kind);
    if (kind === 'tick' ? changed.has(seen) : isChange && ticked.has(seen)) continue;
    if (kind === 'tick') ticked.add(seen);
    else if (isChange) changed.add(seen);
    if (kind === 'correct') updateStep(page, index, { ask: typo(ask) });
    // Each typo replaces a whole character, which would make the correct answer another one.
    else if (kind === 'correct-answer' && !answers[at]!.right)
      change(answers.with(at, { ...answers[at]!, say: typo(answers[at]!.say) }));
    else if (kind === 'add-answer' && answers.length < 4) change([...answers, newAnswer()]);
    // The first two answers stay, so that dropping others never replaces the question.
    else if (kind === 'drop-answer' && at > 1 && answers[at]!.reply !== given.get(seen))
      change(answers.toSpliced(at, 1));
    else if (kind === 'tick') change(answers.map((one, i) => ({ ...one, right: i === at })));
    else if (kind === 'replace') {
      const next = newQuestion(answers.map(word));
      updateStep(page, index, { ask: next.ask, seen: next.seen });
      for (const [i, { say, reply }] of next.answers.entries())
        change(answersAt(page, index).with(i, { ...answersAt(page, index)[i]!, say, reply }));
      replaced.add(seen);
    } else if (kind === 'add') {
      const added = addStepAtPlayhead(moveTo(page, 200 + 5 * b));
      if (typeof added === 'number') updateStep(page, added, newQuestion());
    } else if (kind === 'remove' && editorSteps(page).length > 1) removeStep(page, index);
    else if (kind === 'undo-removal' && removeStep(page, index) === null) page.undo();
    else if (kind === 'move') moveStepStartToPlayhead(moveTo(page, 200 + 5 * b), index);
    else if (kind === 'title') updateRunDescription(page, { title: word() });
    else if (kind === 'share' || kind === 'reopen') {
      expectTrueNotes(page, files.at(-1));
      decideKindOfEdit(page, 'correction');
      files.push(share(page));
      takeAsStudent(files.at(-1), b);
      if (kind === 'reopen') page = open(files.at(-1));
    }
  }
  return { answers: given.size, replaced: replaced.size };
}

it(
  'No answer is lost or moves to another question, after any edits in the editor',
  { tags: 'slow' },
  async () => {
    const totals = { answers: 0, replaced: 0 };
    await fc.assert(
      fc.property(
        fc.boolean(),
        fc.array(anyEdit, { minLength: 4, maxLength: 16 }),
        (hasIds, edits) => {
          const { answers, replaced } = playEdits(hasIds, edits);
          totals.answers += answers;
          totals.replaced += replaced;
        },
      ),
      { numRuns: runCount(60, 1000) },
    );
    expect(totals.answers).toBeGreaterThan(100);
    expect(totals.replaced).toBeGreaterThan(10);
  },
);

import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { openLessonStep } from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { findCustomLessonProblems } from '../../../../../src/app/features/course/lesson/open-lesson.js';
import { lessonIdOf } from '../../../../../src/app/features/course/progress/lesson-id.js';
import { stepsWithStartMoments } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-parts.js';
import { removeStep } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-removal.js';
import {
  addStepAtPlayhead,
  moveStepStartToPlayhead,
  updateStep,
} from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { StepFields } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editor-step.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import type { LessonStep } from '../../../../../src/teaching/scenarios/lesson-steps.js';
import { textInFirstLanguage } from '../../../../../src/teaching/scenarios/localized-text.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

/* The editor does not show every field of a lesson file. An edit must neither lose nor misapply the others. */

const answers = [
  { say: 'Yes', right: true, reply: '' },
  { say: 'No', right: false, reply: '' },
];

function open(file: object): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  // Frequent heartbeats give every step events to choose from.
  const cluster = { settings: { heartbeatInterval: 20 } };
  const lesson = { raftarium: 14, seed: 1, cluster, title: 'Mine', from: 200, ...file };
  openRunDocument(page, documentOf(parseScenario(lesson)));
  return page;
}

/** Steps of 100 ms each, which ask A, B, C and so on. */
const stepsWith = (...fields: readonly object[]): readonly object[] =>
  fields.map((more, i) => ({ ask: 'ABCD'[i], answers, until: { at: 300 + 100 * i }, ...more }));

const savedLesson = (page: Raftarium): RunDescription =>
  documentOf(parseScenario(JSON.parse(JSON.stringify(scenarioToJson(toRunDocument(page))))))
    .runDescription!;
const savedSteps = (page: Raftarium): readonly LessonStep[] =>
  savedLesson(page).lesson!.parts.flatMap(({ steps }) => steps);
const outlineOf = (page: Raftarium): string =>
  savedSteps(page)
    .map(({ chapter, shows, ask = '?', nextLabel }) =>
      [chapter, shows, ask, nextLabel]
        .flatMap((text) => (text === undefined ? [] : textInFirstLanguage(text)))
        .join(' '),
    )
    .join(', ');

function moveTo(page: Raftarium, time: number): Raftarium {
  page.seekBy(time - page.playhead().time);
  return page;
}

describe('Chapters, their labels and the visible parts of the page', () => {
  const steps = stepsWith(
    { chapter: 'One', shows: 'terms' },
    { nextLabel: 'on' },
    { chapter: 'Two', shows: 'log' },
    {},
  );
  const ownChapters = stepsWith(
    { chapter: 'One', shows: 'terms', nextLabel: 'on' },
    { chapter: 'Two', shows: 'log', nextLabel: 'off' },
    {},
  );

  it.each([
    [0, 'One terms B on, Two log C, D'],
    [1, 'One terms A on, Two log C, D'],
    [2, 'One terms A, B on, Two log D'],
  ])('stay when step %i is removed', (index, outline) => {
    const page = open({ steps });
    removeStep(page, index);
    expect(outlineOf(page)).toBe(outline);
  });

  it.each([0, 1, 2])('return to step %i when its removal is undone after another edit', (index) => {
    const page = open({ steps });
    removeStep(page, index);
    updateStep(page, 2, { ask: 'E' });
    page.undo();
    expect(outlineOf(page)).toBe('One terms A, B on, Two log C, E');
  });

  it.each([
    [0, 450, 'One terms B on, Two log C, A, D'],
    [2, 650, 'One terms A, B on, Two log D, C'],
    [2, 260, 'One terms A, log C, B on, Two log D'],
    [1, 100, 'One terms B, A on, Two log C, D'],
    [0, 100, 'One terms A, B on, Two log C, D'],
  ])('stay when step %i is moved to %i ms', (index, time, outline) => {
    const page = open({ steps });
    expect(moveStepStartToPlayhead(moveTo(page, time), index)).toBeNull();
    expect(outlineOf(page)).toBe(outline);
  });

  it.each([
    [100, 'One terms ?, A, B on, Two log C, D'],
    [360, 'One terms A, B, ? on, Two log C, D'],
  ])('include a step that is added at %i ms', (time, outline) => {
    const page = open({ steps });
    addStepAtPlayhead(moveTo(page, time));
    expect(outlineOf(page)).toBe(outline);
  });

  it('pass to the next run when the only step of a run is removed', () => {
    const page = open({ steps: steps.slice(0, 1), next: [{ seed: 2, steps: steps.slice(1) }] });
    removeStep(page, 0);
    expect(outlineOf(page)).toBe('One terms B on, Two log C, D');
  });

  it.each([0, 1])('stay with the neighbour that has its own when step %i is removed', (index) => {
    const page = open({ steps: ownChapters });
    removeStep(page, index);
    expect(outlineOf(page)).toBe(['Two log B off, C', 'One terms A off, Two log C'][index]);
  });

  it.each([0, 1])('stay with both neighbours when the removal of step %i is undone', (index) => {
    const page = open({ steps: ownChapters });
    removeStep(page, index);
    updateStep(page, 1, { ask: 'E' });
    page.undo();
    expect(outlineOf(page)).toBe('One terms A on, Two log B off, E');
  });

  it('stay in the first run when a step of the second run is removed', () => {
    const page = open({ steps: steps.slice(0, 2), next: [{ seed: 2, steps: steps.slice(2) }] });
    openLessonStep(page, page.store.getState().runDescription!, 2);
    removeStep(page, 0);
    expect(outlineOf(page)).toBe('One terms A, B on, Two log D');
  });

  it('move with the only step of a chapter', () => {
    const page = open({ steps: stepsWith({ chapter: 'One' }, { chapter: 'Two' }) });
    moveStepStartToPlayhead(moveTo(page, 450), 0);
    expect(outlineOf(page)).toBe('Two B, One A');
  });
});

it('An added question counts, and gets an id that no other question has', () => {
  const page = open({ steps: stepsWith({ id: 0 }, { id: 1, scored: true }) });
  updateStep(page, addStepAtPlayhead(moveTo(page, 260)) as number, { ask: 'New', answers });
  expect(savedSteps(page).map(({ id, scored = true }) => [id, scored])).toEqual([
    [0, false],
    [expect.toSatisfy((id: number) => id > 1), true],
    [1, true],
  ]);
});

it.each(['week-4', 'untitled-abc'])('A lesson keeps its ID %s after an edit', (lesson) => {
  const page = open({ lesson, steps: stepsWith({}) });
  updateStep(page, 0, { ask: 'Changed' });
  expect(lessonIdOf(savedLesson(page))).toBe(lesson);
});

it('Only a question with answers has a box for the score, which is ticked unless it does not count', async () => {
  await loadAllLanguages();
  const page = open({
    steps: stepsWith({}, { scored: false }, { answers: undefined, points: ['So.'] }),
  });
  const boxes = stepsWithStartMoments(savedLesson(page).lesson!.parts[0]!).map((placed, index) =>
    /<input type="checkbox"[^>]*>/
      .exec(renderInPage(page, createElement(StepFields, { index, placed })))?.[0]
      .includes('checked'),
  );
  expect(boxes).toEqual([true, false, undefined]);
});

it('Stepping moves the run and keeps the editor open, if the author was taking the lesson', () => {
  const page = open({ steps: stepsWith({}, {}) });
  openLessonStep(page, page.store.getState().runDescription!, 0);
  page.toggleSheet('make');
  const { events } = page.playhead().moment.world;
  page.stepOver(1);
  expect(page.store.getState().sheet).toBe('make');
  expect(page.playhead().moment.world.events).toBeGreaterThan(events);
});

it('An added answer gets an id that no other answer has', () => {
  const page = open({ steps: stepsWith({}) });
  updateStep(page, 0, { answers: [{ ...answers[0]!, id: 1 }, answers[1]!] });
  expect(findCustomLessonProblems(savedLesson(page))).toEqual([]);
});

it('The highlight of a result follows its button to a question that is added before the action', () => {
  const seenAbout = { servers: ['S1'] };
  const agenda = [{ at: 290, do: 'kill', node: 'S1' }];
  const page = open({ agenda, steps: stepsWith({ do: 'Crash', seen: 'Down.', seenAbout }) });
  addStepAtPlayhead(moveTo(page, 260));
  expect(savedSteps(page).map((step) => step.seenAbout)).toEqual([undefined, seenAbout]);
});

it('A lesson that names a scenario keeps its title, version and ending', () => {
  const fields = { title: 'Mine', version: 'fall', ending: { note: 'Bye' } };
  const page = open({ scenario: 'split-vote', steps: stepsWith({}), ...fields });
  updateStep(page, 0, { ask: 'Changed' });
  expect(scenarioToJson(toRunDocument(page))).toMatchObject(fields);
});

it('An edited built-in lesson gets an ID and a version of its own', () => {
  const file = readFileSync('src/teaching/scenarios/lessons/leader.json', 'utf8');
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(page, documentOf(parseScenario(JSON.parse(file))));
  updateStep(page, 0, { ask: 'Changed' });
  const edited = savedLesson(page);
  expect([lessonIdOf(edited), edited.version]).toEqual([expect.stringMatching(/^lesson-/), '1']);
});

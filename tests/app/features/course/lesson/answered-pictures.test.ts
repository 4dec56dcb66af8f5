import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import {
  hidesVoteCount,
  recordsDisplayOf,
} from '../../../../../src/app/diagrams/replication/records.js';
import {
  clientQueueAt,
  followedCommandOf,
  visibleClients,
} from '../../../../../src/app/diagrams/stage/clients/use-visible-clients.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { figureMarksOf } from '../../../../../src/app/features/course/lesson/step-picture.js';
import { loadLessonFile } from '../../../../../src/app/features/course/progress/syllabus.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { NAME } from '../../../../../src/teaching/scenarios/figure-marks.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import { type LessonName } from '../../../../../src/teaching/scenarios/lesson-names.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

/** Opens a step of a built-in lesson, counted from 1. */
async function openStep(name: LessonName, step: number): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, await loadLessonFile(LESSON_LOADERS[name]), step - 1);
  return page;
}

function marksOn({ store }: Raftarium) {
  const state = store.getState();
  return figureMarksOf(activeLessonStep(state)!, state.runDescription!);
}

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

it.each([
  ['the chosen and the right answer', 1, [{ S2: [1] }, { S3: [NAME, 2, 3] }]],
  ['only the right answer, if none was chosen', null, [{ S3: [NAME, 2, 3] }]],
])(
  'A table has no marks until its question is answered, and then those of %s',
  async (_, answer, marks) => {
    const page = await openStep('five-logs', 6);
    expect(marksOn(page)).toEqual([]);
    answerLessonQuestion(page, answer);
    expect(marksOn(page)).toEqual(marks);
  },
);

it('The client that lesson 9 has followed has the bubble when its write is committed', async () => {
  const page = await openStep('own-term', 6);
  answerLessonQuestion(page, 1);
  goToNextStep(page, page.store.getState().runDescription!);
  const state = page.store.getState();
  expect(clientQueueAt(visibleClients(state), 'S1', followedCommandOf(state))).toMatchObject([
    { command: 'SET x = 2', end: { answer: 'done' } },
    { command: 'SET x = 4' },
  ]);
});

it('Lesson 10 shows no count of votes while it asks about nextIndex', async () => {
  const state = (await openStep('figure-2', 4)).store.getState();
  expect(state.moment.world.servers[1]!.node.candidacy).not.toBeNull();
  expect([hidesVoteCount(state), recordsDisplayOf(state, 'S2')]).toEqual([true, 'reserved']);
});

/* Takes lessons as a student would, and checks when the run's headline is shown and announced. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { headlineKindOf } from '../../src/app/diagrams/headline/headline-source.js';
import {
  describeMomentChange,
  describeNewHeadline,
} from '../../src/app/diagrams/headline/screen-reader-announcements.js';
import {
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
} from '../../src/app/features/course/lesson/lesson-runner.js';
import { loadBuiltInLessons } from '../../src/app/features/course/progress/syllabus.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { en } from '../../src/i18n/en/words.js';
import type { RunDescription } from '../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';

beforeEach(() => vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => {} }));

const answers = [{ say: 'Yes', right: true }, { say: 'No' }];

function teachersLesson(firstStep: object = {}, fields: object = {}): RunDescription {
  const read = parseScenario({
    raftarium: 2,
    seed: 1,
    cluster: { nodes: 5 },
    title: 'Homework',
    agenda: [
      { at: 1, do: 'time-out', node: 'S1' },
      { at: 60, do: 'request', to: 'S1', command: 'SET seat = 12A' },
    ],
    from: 1,
    steps: [
      { ask: 'Will S1 win?', answers, until: { at: 60 }, ...firstStep },
      { ask: 'Will the write be committed?', answers, until: { at: 140 } },
    ],
    ...fields,
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.runDescription!;
}

function takeLesson(lesson: RunDescription) {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, lesson, 0);
  /** What screen readers were told about the run, while it played and while it stood still. */
  const heard = { playing: [] as string[], paused: [] as string[] };
  page.store.subscribe((now, before) => {
    const text =
      describeMomentChange(now, before, en) ??
      (now.playing ? describeNewHeadline(before, now, en) : null);
    // An empty text cancels the announcement of the pause that comes just before the step's last event.
    if (text === '') heard.paused.pop();
    if (text) heard[now.playing ? 'playing' : 'paused'].push(text);
  });
  let clock = 0;
  const kind = () => headlineKindOf(page.store.getState());
  /** Answers, and returns the kinds of headline that follow one another until playback stops. */
  function answer(index: number): readonly string[] {
    const kinds = [kind()];
    answerLessonQuestion(page, index);
    for (let frame = 0; frame < 5000; frame++) {
      if (kind() !== kinds.at(-1)) kinds.push(kind());
      if (!page.store.getState().playing) break;
      page.tick(50, (clock += 50));
    }
    return kinds;
  }
  return { page, heard, answer, next: () => goToNextStep(page, lesson) };
}

describe('A teacher’s lesson', () => {
  it.each([0, 1])(
    'describes the run only while it plays after answer %i',
    { tags: 'slow' },
    (index) => {
      const { answer, next } = takeLesson(teachersLesson());
      expect(answer(index)).toEqual(['lesson', 'run', 'lesson']);
      next();
      expect(answer(index)).toEqual(['lesson', 'run', 'lesson']);
    },
  );

  it('tells screen readers about the run while it plays, and not at a question', () => {
    const { answer, next, heard } = takeLesson(teachersLesson());
    answer(1);
    next();
    expect(heard.playing).toContainEqual(expect.stringContaining('S1'));
    expect(heard.paused).toEqual([]);
  });

  it('does not announce the teacher’s last action if a question follows it', () => {
    const actions = [{ at: 1, after: 1, do: 'kill', node: 'S3' }];
    const lesson = teachersLesson({}, { branches: [{ events: 2, actions }] });
    const { page, heard } = takeLesson(lesson);
    page.seekEvent(1);
    page.seekEvent(2);
    expect(page.store.getState().moment.world.event).toMatchObject({ command: { do: 'kill' } });
    expect(heard.paused).toEqual([]);
  });

  it('keeps an open question in the headline when the student moves through the run', () => {
    const { page, heard } = takeLesson(teachersLesson());
    page.seekEvent(page.store.getState().moment.world.events - 1);
    expect(headlineKindOf(page.store.getState())).toBe('lesson');
    expect(heard.paused).toEqual([]);
  });

  it('keeps its own text while it hides terms that it has not introduced', () => {
    expect(takeLesson(teachersLesson({ shows: 'elections' })).answer(0)).toEqual(['lesson']);
  });
});

it(
  'A built-in lesson keeps its own text in the headline in every step',
  { tags: 'slow' },
  async () => {
    for (const description of await loadBuiltInLessons()) {
      const { page } = takeLesson(description);
      const steps = description.lesson?.parts.flatMap((part) => part.steps) ?? [];
      for (const step of steps.keys()) {
        openLessonStep(page, description, step);
        answerLessonQuestion(page, 0);
        expect(headlineKindOf(page.store.getState())).not.toBe('run');
      }
    }
  },
);

import { sum } from 'd3';
import { expect, it } from 'vitest';
import { estimateLessonMinutes } from '../../../../../src/app/features/course/lesson/lesson-duration.js';
import {
  isOptionalLesson,
  loadCourseLessons,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';

it('estimates the course at 70 to 90 minutes, as the manual says', async () => {
  const course = (await loadCourseLessons()).filter((one) => !isOptionalLesson(one));
  const minutes = sum(course, ({ lesson }) => estimateLessonMinutes(lesson!));
  expect(minutes).toBeGreaterThanOrEqual(70);
  expect(minutes).toBeLessThanOrEqual(90);
});

it.each([
  ['nine words', 1, { say: 'word '.repeat(9) }],
  ['a choice', 5, { answers: [{ say: '' }] }],
  ['a written answer', 40, { points: [''] }],
  ['playback', 2, { until: { at: 1 } }],
])('estimates 20 steps with %s at %i min', (_, minutes, step) => {
  const steps = Array.from({ length: 20 }, () => step);
  const read = parseScenario({ raftarium: 12, seed: 1, steps });
  expect(read.ok && estimateLessonMinutes(read.value.runDescription!.lesson!)).toBe(minutes);
});

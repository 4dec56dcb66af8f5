import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/formats/run-file.js';
import { validateLesson } from '../../../src/teaching/scenarios/validate-lesson.js';
import { QUESTION_SET_LOADERS } from '../../../src/teaching/scenarios/lesson-loaders.js';
import { playScenario } from '../../../src/teaching/scenarios/play-scenario.js';

describe.each(Object.entries(QUESTION_SET_LOADERS))(
  'the questions %s',
  { tags: 'slow' },
  (name, load) => {
    it('are a valid lesson without unknown fields', async () => {
      const read = parseScenario((await load()).default);
      expect(read).toMatchObject({ ok: true, value: { runDescription: { lesson: { name } } } });
      const lesson = read.ok ? read.value.runDescription?.lesson : undefined;
      expect(lesson && validateLesson(lesson)).toEqual([]);
      expect(read.ok && read.ignored).toBeFalsy();
    });
  },
);

it('the question about needing every server shows that one crash stops the cluster', async () => {
  const read = parseScenario((await QUESTION_SET_LOADERS['edit-figure-2']()).default);
  const part = read.ok ? read.value.runDescription?.lesson?.parts.at(-1) : undefined;
  const { at } = part!.steps[0]!.until as { at: number };
  const { statuses } = playScenario(part!, [
    { at: 100, committed: 'SET x = 1' },
    { at, role: 'down', on: ['S3'] },
    { at, stored: 'SET x = 2', on: ['S1', 'S2'] },
    { never: 5000, committed: 'SET x = 2' },
  ]);
  expect(statuses.map(({ is }) => is)).toEqual(['met', 'met', 'met', 'met']);
});

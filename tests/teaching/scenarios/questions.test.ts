import { describe, expect, it } from 'vitest';
import { readScenario } from '../../../src/teaching/scenarios/document.js';
import { faultsIn } from '../../../src/teaching/scenarios/validate-lesson.js';
import { questions } from '../../../src/teaching/scenarios/lessons.js';
import { play } from '../../../src/teaching/scenarios/play.js';

describe.each(Object.entries(questions))('the questions %s', (name, load) => {
  it('are a valid lesson without unknown fields', async () => {
    const read = readScenario((await load()).default);
    expect(read).toMatchObject({ ok: true, value: { subject: { lesson: { name } } } });
    const lesson = read.ok ? read.value.subject?.lesson : undefined;
    expect(lesson && faultsIn(lesson)).toEqual([]);
    expect(read.ok && read.ignored).toBeFalsy();
  });
});

it('the question about needing every server shows that one crash stops the cluster', async () => {
  const read = readScenario((await questions['edit-figure-2']()).default);
  const part = read.ok ? read.value.subject?.lesson?.parts.at(-1) : undefined;
  const { at } = part!.steps[0]!.until as { at: number };
  const { standings } = play(part!, [
    { at: 100, committed: 'SET x = 1' },
    { at, role: 'down', on: ['S3'] },
    { at, stored: 'SET x = 2', on: ['S1', 'S2'] },
    { never: 5000, committed: 'SET x = 2' },
  ]);
  expect(standings.map(({ is }) => is)).toEqual(['met', 'met', 'met', 'met']);
});

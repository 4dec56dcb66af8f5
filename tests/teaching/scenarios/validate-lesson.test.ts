import { describe, expect, it } from 'vitest';
import type { Lesson } from '../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { validateLesson } from '../../../src/teaching/scenarios/validate-lesson.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';

const right = { say: 'Yes', reply: 'Yes.', right: true };
const wrong = { say: 'No' };
const good = { ask: 'Is it?', answers: [right, wrong] };

function lessonWith(steps: readonly object[], more: object = {}): Lesson {
  const read = parseScenario({ raftarium: 2, title: 'Own', seed: 1, from: 430, steps, ...more });
  const lesson = read.ok ? read.value.runDescription?.lesson : undefined;
  if (lesson === undefined) throw new Error(JSON.stringify(read));
  return lesson;
}

describe('The problems with a lesson', () => {
  it.each([
    ['one-answer', { ask: 'Is it?', answers: [right] }],
    ['not-one-right', { ask: 'Is it?', answers: [wrong, wrong] }],
    ['not-one-right', { ask: 'Is it?', answers: [right, right] }],
    ['half-a-question', { answers: [right, wrong], do: 'Go' }],
    ['same-id', { ask: 'Is it?', answers: [right, { ...wrong, id: 0 }] }],
    ['same-id', { ...good, id: 0 }],
    ['never-there', { ...good, until: { leader: 'S1', term: 99 } }],
    ['nothing-to-do', { do: 'Crash S1' }],
    ['nothing-to-do', { do: 'Crash S1', command: 3 }],
    ['only-says', { say: 'Look.' }],
  ])('include %s, with its step', (fault, step) => {
    expect(validateLesson(lessonWith([good, step, { ...good, id: 7 }]))).toContainEqual({
      fault,
      run: null,
      step: 2,
    });
  });

  it('name the run if there are several', () => {
    const next = [{ raftarium: 2, seed: 1, steps: [{ say: 'Look.' }] }];
    expect(validateLesson(lessonWith([good], { next }))).toEqual([
      { fault: 'only-says', run: 2, step: 1 },
    ]);
  });

  it('are empty for a valid lesson', () => {
    expect(validateLesson(lessonWith([good]))).toEqual([]);
  });
});

it('A step whose end condition never holds ends at once, and does not affect the next step', () => {
  const agenda = [{ at: 500, do: 'kill', node: 'S3' }];
  const [lost, next] = computeStepRanges(
    lessonWith([{ ...good, until: { leader: 'S1', term: 99 } }, { do: 'Crash S3' }], { agenda })
      .parts[0] as Lesson['parts'][number],
  );
  expect(lost).toMatchObject({ lacks: 'until', ends: lost?.begins });
  expect(next).toMatchObject({ lacks: null, at: 500 });
});

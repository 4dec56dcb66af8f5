import { expect, it } from 'vitest';
import { headlineOfStep } from '../../../../../src/app/features/course/lesson/step-headline.js';
import { textInFirstLanguage } from '../../../../../src/teaching/scenarios/localized-text.js';

it.each([
  [{ say: 'S1 leads. S2 waits. So does S3.' }, 'S1 leads.', 'S2 waits. So does S3.'],
  [{ say: 'S1 是领导者。S2 在等它。' }, 'S1 是领导者。', 'S2 在等它。'],
  [{ say: 'S1 leads. S2 waits.', ask: 'Who is next?' }, 'Who is next?', 'S1 leads. S2 waits.'],
  [{ do: 'Crash S1' }, 'Crash S1', ''],
])('The headline of the step %j has all of its text', (step, title, why) => {
  expect(headlineOfStep(step, textInFirstLanguage)).toEqual({ title, why });
});

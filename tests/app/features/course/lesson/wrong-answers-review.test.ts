import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { saveLessonAnswer } from '../../../../../src/app/features/course/progress/progress-storage.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { WrongAnswersReview } from '../../../../../src/app/features/course/lesson/wrong-answers-review.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { AppProvider, type AppContextValue } from '../../../../../src/app/ui/app-context.js';
import { scoreLessonResult } from '../../../../../src/formats/lesson-result.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

it.each([
  ['the first correct answer', [true, true, false], 0, 0],
  ['the second correct answer', [true, true, false], 1, 0],
  ['a wrong answer', [true, true, false], 2, 1],
  ['no answer', [true, true, false], null, 1],
  ['a question without a correct answer', [false, false], 0, 0],
])('The review of a test agrees with its score for %s', (title, rights, chosen, wrong) => {
  const answers = rights.map((right, i) => ({ say: `Answer ${i}`, right }));
  const steps = [{ ask: 'Which?', answers }];
  const parsed = parseScenario({ raftarium: 1, seed: 1, title, test: true, steps });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const runDescription = parsed.value.runDescription!;
  saveLessonAnswer(runDescription, 0, chosen);
  const { right, questions } = scoreLessonResult(buildLessonResult(runDescription, () => ''));
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const markup = renderToStaticMarkup(
    createElement(
      AppProvider,
      { value: { raftarium } as AppContextValue },
      createElement(WrongAnswersReview, { runDescription }),
    ),
  );
  expect([questions - right, markup.split('Which?').length - 1]).toEqual([wrong, wrong]);
});

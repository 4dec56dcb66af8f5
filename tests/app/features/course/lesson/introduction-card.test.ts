import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { IntroductionCard } from '../../../../../src/app/features/course/lesson/introduction-card.js';
import { saveCurrentStep } from '../../../../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import { loadBuiltInLessons } from '../../../../../src/app/features/course/progress/syllabus.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const [introduction, ...course] = await loadBuiltInLessons();
const LAST = countLessonSteps(introduction.lesson!) - 1;

/** Lists the card's buttons after visits to these steps. The main button has a star. */
function buttonsAfter(steps: readonly number[], hasNext: boolean): readonly string[] {
  for (const step of steps) saveCurrentStep(introduction, step);
  const props = { runDescription: introduction, next: hasNext ? course[6] : undefined };
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const html = renderInPage(page, createElement(IntroductionCard, props));
  return Array.from(
    html.matchAll(/<button([^>]*)>(.*?)<\/button>/g),
    ([, attributes, text]) =>
      `${attributes!.includes('primary') ? '*' : ''}${text!.replaceAll(/<.*?>/g, '').trim()}`,
  );
}

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

it.each([
  ['is new', [], true, ['*Start']],
  ['is one step from the end', [LAST - 1], true, ['Go to step 1', '*Continue']],
  ['is at the end', [LAST], true, ['Go to step 1', 'See your result', '*Continue with lesson 7']],
  ['has no lesson left', [LAST], false, ['Go to step 1', '*See your result']],
  [
    'has gone back from the end',
    [LAST, 3],
    true,
    ['Go to step 1', 'See your result', 'Continue', '*Continue with lesson 7'],
  ],
])('The introduction’s card leads on a learner who %s', (_, steps, hasNext, expected) => {
  expect(buttonsAfter(steps, hasNext)).toEqual(expected);
});

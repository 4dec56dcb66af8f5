import { createElement } from 'react';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import * as lazyLesson from '../../../src/app/features/course/lesson/lazy.js';
import { PROGRESS_STORAGE_KEY } from '../../../src/formats/lesson-progress.js';
import { FirstLessonOffer } from '../../../src/app/shell/headline/newcomer-greeting.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import { INTRODUCTION_NAME } from '../../../src/teaching/scenarios/lesson-names.js';
import { MemoryStorage } from '../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';

beforeAll(() => loadLanguage('en'));

const { startLesson, continueLesson } = en.greeting;

it.each([
  ['is new', {}, startLesson, ''],
  ['is begun', { step: 1 }, continueLesson, continueLesson],
  ['is finished', { done: true }, 'the next lesson', ''],
])(
  'The home page and other free play have their offers when the introduction %s',
  (_, progress, home, elsewhere) => {
    const offer = vi
      .spyOn(lazyLesson, 'NextLessonOffer')
      .mockReturnValue(createElement('p', null, 'the next lesson'));
    onTestFinished(() => offer.mockRestore());
    const stored = JSON.stringify({ [INTRODUCTION_NAME]: progress });
    vi.stubGlobal('localStorage', new MemoryStorage([[PROGRESS_STORAGE_KEY, stored]]));
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const offers = [true, false].map((offersFirstLesson) => {
      page.store.setState({ offersFirstLesson });
      return renderInPage(page, createElement(FirstLessonOffer)).replaceAll(/<.*?>/g, '').trim();
    });
    expect(offers).toEqual([home, elsewhere]);
  },
);

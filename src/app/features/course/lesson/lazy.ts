import { lazyComponent, lazyModule } from '../../../ui/lazy-component.js';
import { loadValues } from '../../panels/values/lazy.js';

/** What a student needs to take a lesson. Its logs can have values beside them. */
const lesson = lazyModule(async () => (await Promise.all([import('./index.js'), loadValues()]))[0]);

export const loadLesson = lesson.load;

export const LessonPage = lesson.component((module) => module.LessonPage);
export const NextLessonOffer = lesson.component((module) => module.NextLessonOffer, null);
export const WarnIfLessonHasProblems = lesson.component((module) => module.WarnIfLessonHasProblems);
export const UnlessEditIsUndecided = lesson.component((module) => module.UnlessEditIsUndecided);

export const LessonListSheet = lazyComponent(
  async () => (await import('./lesson-list.js')).LessonListSheet,
);

import { lazyComponent, lazyModule } from '../../../ui/lazy-component.js';

/** What a student needs to take a lesson. */
const lesson = lazyModule(() => import('./index.js'));

export const loadLesson = lesson.load;

export const LessonPage = lesson.component((module) => module.LessonPage);
export const NextLessonOffer = lesson.component((module) => module.NextLessonOffer, null);
export const WarnIfLessonHasProblems = lesson.component((module) => module.WarnIfLessonHasProblems);

export const LessonListSheet = lazyComponent(
  async () => (await import('./lesson-list.js')).LessonListSheet,
);

import { lazyComponent, lazyModule } from '../../../ui/lazy-component.js';

/** What a student needs to take a lesson. */
const lesson = lazyModule(() => import('./index.js'));

export const loadLesson = lesson.load;

export const LessonPage = lesson.component((module) => module.LessonPage);
export const SubmitChallengeForm = lesson.component((module) => module.SubmitChallengeForm);
export const SubmitResultForm = lesson.component((module) => module.SubmitResultForm);
export const WarnIfLessonHasProblems = lesson.component((module) => module.WarnIfLessonHasProblems);

export const LessonEditorSheet = lazyComponent(
  async () =>
    (await import('../../teacher-tools/lesson-editor/lesson-editor.js')).LessonEditorSheet,
);
export const LessonListSheet = lazyComponent(
  async () => (await import('./lesson-list.js')).LessonListSheet,
);
export const StudentResultsChecker = lazyComponent(
  async () =>
    (await import('../../teacher-tools/marking/student-results-checker.js')).StudentResultsChecker,
);

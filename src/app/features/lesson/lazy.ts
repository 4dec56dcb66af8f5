import { lazyComponent } from '../../ui/lazy-component.js';

export const loadLesson = () => import('./index.js');

export const LessonCard = lazyComponent(async () => (await loadLesson()).LessonCard);
export const SubmitChallengeForm = lazyComponent(
  async () => (await loadLesson()).SubmitChallengeForm,
);
export const LessonEditorSheet = lazyComponent(async () => (await loadLesson()).LessonEditorSheet);
export const WarnIfLessonHasProblems = lazyComponent(
  async () => (await loadLesson()).WarnIfLessonHasProblems,
);
export const LessonListSheet = lazyComponent(async () => (await loadLesson()).LessonListSheet);

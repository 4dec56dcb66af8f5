import { lazyComponent } from '../../ui/lazy-component.js';

export const loadLesson = () => import('./index.js');

export const LessonCard = lazyComponent(async () => (await loadLesson()).LessonCard);
export const LessonControls = lazyComponent(async () => (await loadLesson()).LessonControls, null);
export const LessonHeadline = lazyComponent(async () => (await loadLesson()).LessonHeadline);
export const LessonStepTrack = lazyComponent(
  async () => (await loadLesson()).LessonStepTrack,
  null,
);
export const SubmitChallengeForm = lazyComponent(
  async () => (await loadLesson()).SubmitChallengeForm,
);
export const SubmitResultForm = lazyComponent(async () => (await loadLesson()).SubmitResultForm);
export const LessonEditorSheet = lazyComponent(async () => (await loadLesson()).LessonEditorSheet);
export const WarnIfLessonHasProblems = lazyComponent(
  async () => (await loadLesson()).WarnIfLessonHasProblems,
);
export const LessonListSheet = lazyComponent(async () => (await loadLesson()).LessonListSheet);
export const StudentResultsChecker = lazyComponent(
  async () => (await loadLesson()).StudentResultsChecker,
);

import { lazyComponent } from '../../../ui/lazy-component.js';

export const loadLogQuestions = () => import('./index.js');

export const LogQuestionSheet = lazyComponent(
  async () => (await loadLogQuestions()).LogQuestionSheet,
);
export const AssignmentSheet = lazyComponent(
  async () => (await loadLogQuestions()).AssignmentSheet,
);
export const ExerciseSheet = lazyComponent(async () => (await loadLogQuestions()).ExerciseSheet);

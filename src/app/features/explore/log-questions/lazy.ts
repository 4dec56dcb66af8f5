import { lazyModule } from '../../../ui/lazy-component.js';

const { load, component, findLoaded } = lazyModule(() => import('./index.js'));

export const loadLogQuestions = load;

/** A key press must be handled at once. Until the code is loaded, there is no sheet to page through. */
export const findLoadedLogQuestions = findLoaded;

export const LogQuestionSheet = component((module) => module.LogQuestionSheet);
export const AssignmentSheet = component((module) => module.AssignmentSheet);
export const ExerciseSheet = component((module) => module.ExerciseSheet);

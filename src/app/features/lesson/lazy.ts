import { fetched } from '../../ui/lazy-component.js';

export const loadLesson = () => import('./index.js');

export const LessonCard = fetched(async () => (await loadLesson()).LessonCard);
export const HandInRun = fetched(async () => (await loadLesson()).HandInRun);
export const MakeSheet = fetched(async () => (await loadLesson()).MakeSheet);
export const UnlessFaulty = fetched(async () => (await loadLesson()).UnlessFaulty);
export const LessonsSheet = fetched(async () => (await loadLesson()).LessonsSheet);

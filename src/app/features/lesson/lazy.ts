import { fetched } from '../../ui/lazy-component.js';

const load = () => import('./parts.js');

/* Fetched when the user first opens a lesson or the list of lessons. */
export const LessonCard = fetched(async () => (await load()).LessonCard);
export const HandInRun = fetched(async () => (await load()).HandInRun);
export const MakeSheet = fetched(async () => (await import('./maker.js')).MakeSheet);
export const UnlessFaulty = fetched(async () => (await import('./unless-faulty.js')).UnlessFaulty);
export const LessonsSheet = fetched(async () => (await load()).LessonsSheet);

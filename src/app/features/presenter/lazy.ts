import { fetched } from '../../ui/lazy-component.js';

/* Fetched when a lecturer plans or holds a class. */
export const ClassPlan = fetched(async () => (await import('./plan.js')).ClassPlan);

export const ClassOrder = fetched(async () => (await import('./class-order.js')).ClassOrder);

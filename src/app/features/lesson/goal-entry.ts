export { GoalCard } from './goal-card.js';
export { openGoal } from './goal-runner.js';

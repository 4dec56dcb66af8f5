export { GoalCard } from './goal-card.js';
export { replayGoalAttempt } from './goal-runner.js';

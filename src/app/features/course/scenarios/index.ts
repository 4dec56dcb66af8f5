import './scenarios.css';

export { ScenarioHeadline } from './stop-headline.js';
export { openSuggestedScenario, returnToEarlierScenario } from './scenario-sequels.js';
export { RunDescriptionCard } from './run-description-card.js';
export { ScenarioButtons } from './scenario-buttons.js';
export { CatalogRunTitle } from './words.js';
export { openComparisonByName, openQuestionByName, openScenarioByName } from './open-scenario.js';
export { showChallengeCardWhenSolved } from './show-card-when-solved.js';
export { ChallengeGoalButton, ChallengeSolvedButton } from './challenge-goal-button.js';

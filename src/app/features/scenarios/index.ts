import './scenarios.css';

export { BookmarkCaption } from './caption.js';
export { RunDescriptionCard } from './card.js';
export { ChallengesDialog } from './challenges.js';
export { ScenarioList } from './list.js';
export { ScenarioTitle } from './words.js';
export { openScenarioByName } from './open.js';
export { showRecordingDescription, openBundledRecording } from './recordings.js';
export { showChallengeCardWhenSolved } from './solving.js';

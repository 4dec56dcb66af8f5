import './scenarios.css';

export { BookmarkCaption } from './bookmark-caption.js';
export { RunDescriptionCard } from './description-card.js';
export { RunIntroHeadline } from './description-headline.js';
export { ScenarioButtons } from './scenario-buttons.js';
export { ChallengeList } from './challenge-list.js';
export { RunTitle } from './words.js';
export { openScenarioByName } from './open-scenario.js';
export { showRecordingDescription, openBundledRecording } from './open-recording.js';
export { showChallengeCardWhenSolved } from './show-when-solved.js';

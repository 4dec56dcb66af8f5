import './scenarios.css';

export { Caption } from './caption.js';
export { SubjectCard } from './card.js';
export { Challenges } from './challenges.js';
export { ScenarioList } from './list.js';
export { ScenarioTitle } from './words.js';
export { openNamed } from './open.js';
export { introduce, openRecording } from './recordings.js';
export { showWhenSolved } from './solving.js';

export { blackOutScreen } from './black-screen.js';
export { LectureMenu } from './playlist-view.js';
export { LectureSlideHeadline } from './lecture-slide-headline.js';
export { openLectureFromHash, resumeLectureFromHash } from './lecture-runner.js';

export { LectureMenu } from './class-menu.js';
export { LectureSlideHeadline } from './class-slide-headline.js';
export { openLectureFromHash, resumeLectureFromHash } from './class-runner.js';

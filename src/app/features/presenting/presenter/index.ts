export { blackOutScreen } from './black-screen.js';
export { LectureMenu } from '../class/class-menu.js';
export { LectureSlideHeadline } from '../class/class-slide-headline.js';
export { openLectureFromHash, resumeLectureFromHash } from '../class/class-runner.js';

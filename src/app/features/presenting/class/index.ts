export { ClassMenu } from './class-menu.js';
export { ClassSlideHeadline } from './class-slide-headline.js';
export { openClassFromHash, resumeClassFromHash } from './class-runner.js';

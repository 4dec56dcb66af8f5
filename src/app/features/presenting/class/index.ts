export { ClassMenu } from './class-menu.js';
export { ClassSlideHeadline } from './class-slide-headline.js';
export { EditClassButton } from './edit-class-button.js';
export {
  openClassFiles,
  openClassFromHash,
  openPastedClassLink,
  resumeClassFromHash,
} from './open-class.js';

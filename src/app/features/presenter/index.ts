export { blackOutScreen } from './black-screen.js';
export { LecturePlaylistView } from './playlist-view.js';
export { LecturePlaylistEditor } from './playlist-editor.js';
export { LectureSlideHeadline } from './lecture-slide-headline.js';
export { openLectureFromHash, resumeLectureFromHash } from './lecture-runner.js';
export { EndDetourButton } from './end-detour-button.js';
export { ExitPresenterButton } from './exit-presenter-button.js';

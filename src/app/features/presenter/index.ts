export { blackOutScreen } from './black.js';
export { LecturePlaylistView } from './class-order.js';
export { LecturePlaylistEditor } from './plan.js';
export { LectureSlideHeadline } from './sign.js';
export { openLectureFromHash, resumeLectureFromHash } from './teaching.js';
export { EndDetourButton } from './way-home.js';
export { ExitPresenterButton } from './way-out.js';

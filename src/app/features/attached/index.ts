export { LiveNodeActions } from './actions.js';
export { AttachedStatusBar } from './bar.js';
export { AttachDialog } from './dialog.js';
export { LiveActionErrorNotice } from './notice.js';
export { SaveRecordingButton } from './save.js';

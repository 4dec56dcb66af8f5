export { LiveClusterButtons } from './live-cluster-buttons.js';
export { AttachDialog } from './attach-dialog.js';
export { LiveActionErrorNotice } from './action-error-notice.js';
export { SaveRecordingButton } from './save-recording-button.js';

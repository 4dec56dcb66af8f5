export { LiveClusterButtons } from './live-cluster-buttons.js';
export { ConnectSheet } from './connect-sheet.js';
export { LiveActionErrorNotice } from './action-error-notice.js';
export { SaveRecordingButton } from './save-recording-button.js';

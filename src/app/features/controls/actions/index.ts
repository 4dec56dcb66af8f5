export { MoreActions } from './more-actions.js';
export { SelectionMenu } from './selection-menu.js';

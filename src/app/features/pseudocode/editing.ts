/* Fetched when a line of Figure 2 is edited. */
export { EditedLine } from './edited-line.js';
export { SurvivalPanel } from './search-panel.js';

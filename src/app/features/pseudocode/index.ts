export { CodePanel } from './code-panel.js';

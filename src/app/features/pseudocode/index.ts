export { PseudocodePanel } from './code-panel.js';

export { PseudocodePanel } from './pseudocode-panel.js';

export { HelpSheet } from './help-sheet.js';
export { GlossaryTooltip } from './glossary-tooltip.js';

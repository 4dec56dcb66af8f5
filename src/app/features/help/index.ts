export { HelpDialog } from './help-dialog.js';
export { GlossaryTooltip } from './glossary-tooltip.js';

export { HelpDialog } from './help-dialog.js';
export { NewcomerInvitation } from './newcomer-invitation.js';
export { GlossaryTooltip } from './glossary-tooltip.js';

export { HelpDialog } from './help.js';
export { NewcomerInvitation } from './invitation.js';
export { GlossaryTooltip } from './meaning.js';

export { Help } from './help.js';
export { Invitation } from './invitation.js';
export { Meaning } from './meaning.js';

import { checkboxDraftKey } from '../../../store/state/drafts.js';

/** True if the Votes tab shows the diagram of roles instead of its table. */
export const SHOWS_ROLES_DRAFT_KEY = checkboxDraftKey('shows-roles');

import { textDraftKey } from '../../../store/state/drafts.js';

export const SCENARIO_SEARCH_DRAFT_KEY = textDraftKey('scenarios.search');

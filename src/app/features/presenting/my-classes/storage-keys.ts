import { OLD_CLASS_KEY } from '../../../../formats/migrations/records/class-key.js';
import { textDraftKey, type Drafts } from '../../../store/state/drafts.js';
import { readStoredFields, storedKeys } from '../../../store/util/browser-storage.js';

/** Each class has its own key in local storage, so an edit never reads or writes another class. */
export const CLASS_KEY_PREFIX = 'raftarium.classes.';

/** The ID of the class that this tab edits. */
export const CURRENT_CLASS_DRAFT = textDraftKey('class.current');

export const hasBegunClass = (drafts: Drafts): boolean =>
  drafts.read(CURRENT_CLASS_DRAFT) !== undefined ||
  storedKeys('local', CLASS_KEY_PREFIX).length > 0 ||
  0 in readStoredFields('local', OLD_CLASS_KEY);

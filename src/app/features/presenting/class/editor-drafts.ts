/* Draft keys shared by the page and Plan a class. The editor itself loads on demand. */
import {
  integerRangeValidator,
  objectValidator,
  boundedStringValidator,
  listValidator,
} from '../../../../core/history/json-validators.js';
import { checkboxDraftKey, textDraftKey, type DraftKey } from '../../../store/state/drafts.js';

/** Asks the editor to add the current run when it opens. The value is the note that was typed in Share. */
export const ADDS_CURRENT_RUN = textDraftKey('playlist.adding');

/** Asks the editor to add the typed logs when it opens. */
export const ADDS_TYPED_LOGS = checkboxDraftKey('class.adding-logs');

/** The files of the classes that the editor is asked to open. */
export const CLASSES_TO_EDIT: DraftKey<readonly string[]> = {
  name: 'class.to-edit',
  validate: listValidator(Infinity, boundedStringValidator(Infinity)),
};

const index = integerRangeValidator(0, 1000);

/** The indexes of the item and the stop at which the lecturer left the class. */
export const LEFT_CLASS_AT: DraftKey<{ readonly item: number; readonly stop: number }> = {
  name: 'playlist.left',
  validate: objectValidator({ item: index, stop: index }),
};

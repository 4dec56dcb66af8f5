/* Draft keys shared by the page and Plan a class. The editor itself loads on demand. */
import {
  integerRangeValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import { checkboxDraftKey, type DraftKey } from '../../../store/state/drafts.js';

/** Set while a class that was started from the editor is being presented. */
export const STARTED_FROM_EDITOR = checkboxDraftKey('playlist.presented');

/** Asks the editor to add the current run when it opens. */
export const ADDS_CURRENT_RUN = checkboxDraftKey('playlist.adding');

const index = integerRangeValidator(0, 1000);

/** The indexes of the item and the stop at which the lecturer left the class. */
export const LEFT_CLASS_AT: DraftKey<{ readonly item: number; readonly stop: number }> = {
  name: 'playlist.left',
  validate: objectValidator({ item: index, stop: index }),
};

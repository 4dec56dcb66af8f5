/* Draft keys shared by the page and Plan a class. The editor itself loads on demand. */
import {
  integerRangeValidator,
  objectValidator,
  boundedStringValidator,
  listValidator,
} from '../../../../core/history/json-validators.js';
import type { ClassItem } from '../../../../formats/class-document.js';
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

/** The IDs that the items of the presented class have in the editor, in the presented order. */
export const PRESENTED_ITEM_IDS: DraftKey<readonly string[]> = {
  name: 'class.presented-ids',
  validate: listValidator(Infinity, boundedStringValidator(Infinity)),
};

/** A slide of a presented class. Another tab may have reordered or edited that class since. */
export interface LeftSlide {
  /** The item as it was presented, and its index at that time. */
  readonly item: ClassItem;
  readonly index: number;
  /** The index of the stop in that version of the item. */
  readonly stop: number;
}

const index = integerRangeValidator(0, 1000);

/** The slide at which the lecturer left the class. */
export const LEFT_SLIDE: DraftKey<LeftSlide> = {
  name: 'class.left',
  validate: objectValidator({ item: (item) => item as ClassItem, index, stop: index }),
};

import type { ClassItem } from '../../../../formats/class-document.js';
import { LESSON_HASH_PREFIX } from '../../../urls/page-urls.js';
import { openClassItem } from '../../presenting/class/open-class-item.js';
import type { HandOutPart } from './hand-out-pages.js';

/** Returns an item of a class as a part of its hand-out. Answers that the item hides stay hidden. */
export function handOutPartOfItem(item: ClassItem, title: string): HandOutPart {
  return {
    title,
    open: (scratch) =>
      openClassItem(scratch, item, 1, ({ logSheet, problems }) => {
        if (problems !== undefined) throw new Error(JSON.stringify(problems));
        if (logSheet !== undefined) scratch.showLogSheet(logSheet);
        if ('comparison' in item) scratch.setComparison(item.comparison);
      }),
    ...('lesson' in item && { hash: `${LESSON_HASH_PREFIX}${item.lesson}` }),
  };
}

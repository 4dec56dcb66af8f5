import {
  logSheetOfItem,
  logSlideOfItem,
  type ClassItem,
  type LogsItem,
} from '../../../../formats/class-document.js';
import { LOG_ANSWER_NAMES, type LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { answerLogQuestion } from '../../../../teaching/log-questions/solver/answer-log-question.js';
import { LESSON_HASH_PREFIX, LOGS_HASH_PREFIX } from '../../../urls/page-urls.js';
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
    ...('logs' in item && {
      logSlides: () => slidesToPrint(item),
      hash: LOGS_HASH_PREFIX + item.logs,
    }),
    ...('lesson' in item && { hash: `${LESSON_HASH_PREFIX}${item.lesson}` }),
  };
}

/** If logs cannot occur, the other two questions have no answers. */
function slidesToPrint(item: LogsItem): readonly LogSheet[] {
  const { question, hidden } = logSheetOfItem(item);
  const answered = answerLogQuestion(question).possible ? LOG_ANSWER_NAMES : (['occur'] as const);
  return [null, ...answered.filter((name) => !hidden.includes(name))].map((name) =>
    logSlideOfItem(item, name),
  );
}

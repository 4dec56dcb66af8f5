import {
  logSheetOfItem,
  logSlideOfItem,
  type LogsItem,
} from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { LOG_ANSWER_NAMES, answerOnSlide } from '../../../../teaching/log-questions/log-sheet.js';
import { STOP_TEXT_LIMITS } from '../../../../teaching/scenarios/scenario-stops.js';
import { useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { ToggleSwitch } from '../../../ui/toggle-switch.js';
import { useLogSheetWords } from '../../explore/log-questions/words.js';
import type { ClassEditor } from './class-editor.js';
import { logsTextOf, saveLogsItem } from './item-actions.js';
import { useTypedText } from './use-typed-text.js';

/** The text of typed logs, and a button for each of their pages. */
export function LogsFields({
  editor,
  item,
}: {
  readonly editor: ClassEditor;
  readonly item: LogsItem;
}): Markup {
  const { raftarium: scratch } = useApp();
  const { editor: words, logs } = useLocalizedCatalog(presenterWords);
  const { questions, hideAnswers } = useLogSheetWords();
  const shown = useAppState(({ logSheet }) => logSheet && answerOnSlide(logSheet));
  const { headline = item.title, ...withoutHeadline } = item;
  const { why = '', ...withoutWhy } = item;
  const headlineField = useTypedText(editor, headline, STOP_TEXT_LIMITS.title, (text) =>
    saveLogsItem(editor, text.trim() === '' ? withoutHeadline : { ...item, headline: text }),
  );
  const whyField = useTypedText(editor, why, STOP_TEXT_LIMITS.why, (text) =>
    saveLogsItem(editor, text === '' ? withoutWhy : { ...item, why: text }),
  );
  const { question, hidden } = logSheetOfItem(item);
  const setHidden = (hides: boolean): void =>
    saveLogsItem(editor, {
      ...item,
      logs: logsTextOf({ question, hidden: hides ? LOG_ANSWER_NAMES : [] }),
    });
  // The fields belong to the first page, so the preview returns to it.
  const showFirstPage = (): void => scratch.showLogSheet(logSlideOfItem(item, null));
  return (
    <>
      <div className="class-editor-strip">
        {[null, ...LOG_ANSWER_NAMES].map((answer) => (
          <button
            key={answer ?? 'logs'}
            type="button"
            className="plain"
            aria-current={answer === shown}
            onClick={() => scratch.showLogSheet(logSlideOfItem(item, answer))}
          >
            {answer === null ? logs.title : questions[answer]}
          </button>
        ))}
      </div>
      <div className="class-editor-fields stack scrolling">
        <label className="stack">
          {words.headline}
          <textarea rows={2} onFocus={showFirstPage} {...headlineField} />
        </label>
        <label className="stack">
          {words.explanation}
          <textarea rows={3} onFocus={showFirstPage} {...whyField} />
        </label>
        <ToggleSwitch checked={hidden.length > 0} onChange={setHidden}>
          {hideAnswers}
        </ToggleSwitch>
        <p className="caption">{logs.answersNote}</p>
      </div>
    </>
  );
}

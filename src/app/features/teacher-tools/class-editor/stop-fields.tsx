import { useId } from 'react';
import { MAX_TITLE_LENGTH } from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { STOP_VIEWS, type StopView } from '../../../../teaching/scenarios/picture-needs.js';
import { STOP_TEXT_LIMITS } from '../../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { stopHeadlineOf } from '../../../diagrams/headline/stop-headline.js';
import { useApp, useAppState, useLocalizedCatalog, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { CopyPictureButton } from '../../sharing/hand-out/copy-picture-button.js';
import { openingTextOf } from '../../course/scenarios/document-with-stops.js';
import { useLocalizedText, useRunTitle } from '../../course/scenarios/words.js';
import type { ClassEditor } from './class-editor.js';
import { renameItem } from './item-actions.js';
import { editableStopsOf } from './scratch-item.js';
import {
  deleteStop,
  findMissingOpening,
  restoreOpening,
  saveStop,
  startAtStop,
  applyViewToItem,
  duplicateStop,
} from './stop-actions.js';
import {
  hasTypedText,
  indexOfStop,
  stopKeyOf,
  withTypedText,
  withRestoredText,
} from './stop-editing.js';
import { stopLabelOf } from './stop-strip.js';
import { viewOfStop, withStyle } from './stop-styles.js';
import { useTypedText } from './use-typed-text.js';

/** Returns the text of the run's start, and whether its headline is the run's title. */
function useStartText(): {
  readonly title: string;
  readonly why: string;
  readonly isRunTitle: boolean;
} {
  const description = useAppState((state) => state.runDescription);
  const { title = null, why = null } = openingTextOf(description);
  const runTitle = useRunTitle(description);
  return {
    title: useLocalizedText(title) ?? runTitle,
    why: useLocalizedText(why) ?? '',
    isRunTitle: title === null,
  };
}

/** The text of the selected stop, and its buttons. */
export function StopFields({
  editor,
  stop,
}: {
  readonly editor: ClassEditor;
  readonly stop: StoryStop;
}): Markup {
  const { raftarium: scratch } = useApp();
  const words = useLocalizedCatalog(presenterWords).editor;
  const pageWords = useWords();
  const stops = useAppState(editableStopsOf);
  const startText = useStartText();
  const shown = useAppState((state) => stopHeadlineOf(state, pageWords)) ?? startText;
  const isStart = stop.place === 'start';
  const renames = isStart && startText.isRunTitle;
  const limits = isStart
    ? { title: renames ? MAX_TITLE_LENGTH : SCENARIO_LIMITS.watch, why: SCENARIO_LIMITS.watch }
    : STOP_TEXT_LIMITS;
  const title = useTypedText(editor, shown.title, limits.title, (text) =>
    renames ? renameItem(editor, text) : saveStop(editor, withTypedText(stop, 'title', text)),
  );
  const why = useTypedText(editor, shown.why ?? '', limits.why, (text) =>
    saveStop(editor, withTypedText(stop, 'why', text)),
  );
  const index = indexOfStop(stops, stop);
  return (
    <>
      <b>{stopLabelOf(stop, stops, words)}</b>
      <label className="stack">
        {words.headline}
        <textarea rows={2} {...title} />
      </label>
      <label className="stack">
        {words.explanation}
        <textarea rows={3} {...why} />
      </label>
      <PictureField editor={editor} stop={stop} />
      <div className="row">
        <button
          type="button"
          disabled={isStart || !hasTypedText(stop)}
          onClick={() => saveStop(editor, withRestoredText(stop))}
        >
          {words.restore}
        </button>
        <button type="button" disabled={isStart} onClick={() => duplicateStop(editor, index)}>
          {words.duplicateStop}
        </button>
        <button type="button" onClick={() => deleteStop(editor, index)}>
          {words.deleteStop}
        </button>
        {index === 0 && findMissingOpening(scratch) !== null ? (
          <button type="button" onClick={() => void restoreOpening(editor)}>
            {words.restoreOpening}
          </button>
        ) : (
          <button
            type="button"
            title={words.startHereHint}
            disabled={stop.number <= 1}
            onClick={() => startAtStop(editor, index)}
          >
            {words.startHere}
          </button>
        )}
        <CopyPictureButton page={scratch} stop={stop} />
      </div>
      {(stop.watch ?? stop.name) !== undefined && (
        <details key={stopKeyOf(stop, stops)}>
          <summary>{words.moreText}</summary>
          <ShortTextField editor={editor} stop={stop} field="watch" />
          <ShortTextField editor={editor} stop={stop} field="name" />
        </details>
      )}
    </>
  );
}

function PictureField({
  editor,
  stop,
}: {
  readonly editor: ClassEditor;
  readonly stop: StoryStop;
}): Markup {
  const words = useLocalizedCatalog(presenterWords).editor;
  const { view: mainView, logView } = useWords();
  const names = { ...mainView.names, ...logView.names, text: words.textAlone };
  const view = viewOfStop(stop);
  const isEverywhere = useAppState((state) =>
    editableStopsOf(state).every((one) => viewOfStop(one) === view),
  );
  const id = useId();
  return (
    <div className="row">
      <label htmlFor={id}>{words.view}</label>
      <select
        id={id}
        value={view}
        onChange={({ target }) =>
          saveStop(editor, withStyle(stop, { view: target.value as StopView }))
        }
      >
        {STOP_VIEWS.map((name) => (
          <option key={name} value={name}>
            {names[name]}
          </option>
        ))}
      </select>
      <button type="button" disabled={isEverywhere} onClick={() => applyViewToItem(editor, view)}>
        {words.applyView}
      </button>
    </div>
  );
}

/** Edits a text that only a written scenario has, so that all of it can be translated. */
function ShortTextField({
  editor,
  stop,
  field,
}: {
  readonly editor: ClassEditor;
  readonly stop: StoryStop;
  readonly field: 'watch' | 'name';
}): Markup {
  const label = useLocalizedCatalog(presenterWords).editor.shortTexts[field];
  const saved = useLocalizedText(stop[field] ?? null) ?? '';
  const props = useTypedText(editor, saved, STOP_TEXT_LIMITS[field], (text) =>
    saveStop(editor, { ...stop, [field]: text }),
  );
  return stop[field] === undefined ? null : (
    <label className="stack">
      {label}
      <input {...props} />
    </label>
  );
}

import { useState } from 'react';
import {
  MAX_TITLE_LENGTH,
  contentOfItem,
  type ClassItem,
} from '../../../../formats/class-document.js';
import { decodeOwnItem } from '../../../../formats/class-link.js';
import { fileProblemWords, formatFileProblem } from '../../../../i18n/catalogs/file-problems.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { LOG_ANSWER_NAMES } from '../../../../teaching/log-questions/log-sheet.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { useLocalizedCatalog, useApp } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLocalizer } from '../../../ui/use-lesson-words.js';
import { openPastedClassLink } from '../../presenting/class/open-class.js';
import { logsTextOf } from './item-actions.js';
import '../../../ui/check.css';

const LINK_DRAFT = textDraftKey('playlist.link');
const TITLE_DRAFT = textDraftKey('playlist.title', MAX_TITLE_LENGTH);

interface Props {
  readonly onAdd: (item: ClassItem) => void;
  /** Called if the link is that of a class, which opens as a class of its own. */
  readonly onOpenClass: () => void;
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** Adds the lecturer's own run, logs or lesson to the class, or says why its link cannot be added. */
export function AddLinkForm({ onAdd, onOpenClass }: Props) {
  const { ownItem: words, editor } = useLocalizedCatalog(presenterWords);
  const problemWords = useLocalizedCatalog(fileProblemWords);
  const localize = useLocalizer();
  const [link = '', setLink] = usePersistedDraft(LINK_DRAFT);
  const [title = '', setTitle] = usePersistedDraft(TITLE_DRAFT);
  const [hidesAnswers, setHidesAnswers] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const { raftarium } = useApp();
  const [, kind, text = ''] = /#(run|logs)=(.+)/s.exec(link.trim()) ?? [];

  /** Returns the reason if the link is refused. */
  async function add(): Promise<string | null> {
    if (kind === 'run' || kind === 'logs') {
      const result = await decodeOwnItem(kind, '', text);
      if (!result.ok)
        return result.problems.map((problem) => formatFileProblem(problem, problemWords)).join(' ');
      const { document, logSheet } = contentOfItem(result.value);
      const ownTitle = localize(document?.runDescription?.title ?? '').slice(0, MAX_TITLE_LENGTH);
      onAdd({
        ...result.value,
        title: title.trim() || ownTitle || editor.kinds[kind],
        ...(logSheet &&
          hidesAnswers && { logs: logsTextOf({ ...logSheet, hidden: LOG_ANSWER_NAMES }) }),
      });
    } else if (await openPastedClassLink(raftarium, link)) onOpenClass();
    else return /[?&]lesson=|#trace=/.test(link) ? words.remote : words.notALink;
    setLink(undefined);
    setTitle(undefined);
    return null;
  }

  return (
    <Form className="stack" onSubmit={() => void add().then(setRefusal)}>
      <label className="stack">
        {words.link}{' '}
        <input inputMode="url" value={link} onChange={({ target }) => setLink(target.value)} />
      </label>
      <div className="row">
        <label>
          {words.title}{' '}
          <input
            value={title}
            maxLength={MAX_TITLE_LENGTH}
            onChange={({ target }) => setTitle(target.value)}
          />
        </label>
        {kind === 'logs' && (
          <label className="check">
            <input
              type="checkbox"
              checked={hidesAnswers}
              onChange={() => setHidesAnswers(!hidesAnswers)}
            />
            {words.hideAnswers}
          </label>
        )}
        <button type="submit">{words.add}</button>
      </div>
      {refusal !== null && (
        <p role="alert" key={refusal} ref={reveal}>
          {refusal}
        </p>
      )}
    </Form>
  );
}

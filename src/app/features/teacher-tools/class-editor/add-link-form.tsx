import { useState } from 'react';
import { fileProblemWords, formatFileProblem } from '../../../../i18n/catalogs/file-problems.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLocalizer } from '../../../ui/use-lesson-words.js';
import {
  linkedItemOf,
  readLinkedItem,
  withAnswersHidden,
} from '../../presenting/class/linked-item.js';
import {
  MAX_CLASS_LINK_LENGTH,
  MAX_TITLE_LENGTH,
  classItemName,
} from '../../presenting/class/class-items.js';
import '../../../ui/check.css';

const LINK_DRAFT = textDraftKey('playlist.link', MAX_CLASS_LINK_LENGTH);
const TITLE_DRAFT = textDraftKey('playlist.title', MAX_TITLE_LENGTH);

interface Props {
  /** The current length of the class's link. */
  readonly usedLength: number;
  readonly onAdd: (name: string) => void;
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** Adds the lecturer's own run, logs or lesson to the class, or says why its link cannot be added. */
export function AddLinkForm({ usedLength, onAdd }: Props) {
  const { ownItem: words, editor } = useLocalizedCatalog(presenterWords);
  const problemWords = useLocalizedCatalog(fileProblemWords);
  const localize = useLocalizer();
  const [link = '', setLink] = usePersistedDraft(LINK_DRAFT);
  const [title = '', setTitle] = usePersistedDraft(TITLE_DRAFT);
  const [hidesAnswers, setHidesAnswers] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const pasted = linkedItemOf(link, title);

  /** Returns the reason if the link is refused. */
  async function add(): Promise<string | null> {
    if (pasted === null) return /[?&]lesson=|#trace=/.test(link) ? words.remote : words.notALink;
    const { document, logSheet, problems } = await readLinkedItem(pasted);
    if (problems !== undefined)
      return problems.map((problem) => formatFileProblem(problem, problemWords)).join(' ');
    const item = {
      ...pasted,
      title:
        pasted.title ||
        localize(document?.runDescription?.title ?? '') ||
        editor.kinds[pasted.kind],
    };
    const name = classItemName(logSheet && hidesAnswers ? withAnswersHidden(item, logSheet) : item);
    if (usedLength + name.length >= MAX_CLASS_LINK_LENGTH) return words.tooLong;
    onAdd(name);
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
        {pasted?.kind === 'logs' && (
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

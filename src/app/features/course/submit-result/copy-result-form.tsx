import { Copy } from 'lucide-react';
import { useRef, useState } from 'react';
import { formatResultLine, type UnsignedResult } from '../../../../formats/lesson-result.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

interface Props {
  readonly result: UnsignedResult;
  /** The student's name, or undefined if the form has to ask for it. */
  readonly student: string | undefined;
}

/** Returns the time at which the component first rendered with the current value, in ms since 1970. */
function useTimeOfChange(value: string | undefined): number {
  const [seen, setSeen] = useState(() => ({ value, at: Date.now() }));
  if (seen.value !== value) setSeen(() => ({ value, at: Date.now() }));
  return seen.at;
}

/**
 * A form that copies a student's result as a line of text. The button and the instruction are next to the name field,
 * so that they stay visible while a phone's keyboard is open.
 */
export function CopyResultForm({ result, student }: Props): Markup {
  const words = useLessonWords().submit;
  const { byHand } = useLocalizedCatalog(shareWords);
  const [typedName = '', setTypedName] = usePersistedDraft(textDraftKey('submit.name'));
  const copiedAt = useTimeOfChange(JSON.stringify(result.written));
  const [copiedLine, setCopiedLine] = useState<string | null>(null);
  const [isCopyBlocked, setCopyBlocked] = useState(false);
  const lineField = useRef<HTMLInputElement>(null);
  const studentName = (student ?? typedName).trim();
  const line = formatResultLine({ ...result, studentName, ...(result.written && { copiedAt }) });
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(line);
      setCopiedLine(line);
    } catch {
      lineField.current?.focus();
      setCopyBlocked(true);
    }
  }
  return (
    <Form className="copy-result row" onSubmit={() => void copy()}>
      <p role="status">{line === copiedLine ? words.copied : words.note}</p>
      {student === undefined && (
        <input
          autoComplete="name"
          enterKeyHint="done"
          aria-label={words.who}
          placeholder={words.who}
          value={typedName}
          maxLength={60}
          onChange={({ target }) => setTypedName(target.value)}
        />
      )}
      <button
        type="submit"
        className="primary"
        disabled={studentName === ''}
        // Keep the focus in the name field. Otherwise, the layout would change and move the button during the click.
        onMouseDown={(event) => event.preventDefault()}
      >
        <Copy size={16} /> {words.copy}
      </button>
      {isCopyBlocked && <p role="alert">{byHand}</p>}
      {studentName !== '' && (
        <input
          className="code-field"
          ref={lineField}
          readOnly
          value={line}
          aria-label={words.line}
          onFocus={({ target }) => target.select()}
        />
      )}
    </Form>
  );
}

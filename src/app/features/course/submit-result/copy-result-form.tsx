import { Copy } from 'lucide-react';
import { useRef, useState } from 'react';
import { formatResultLine, type UnsignedResult } from '../../../../formats/lesson-result.js';
import { shareWords } from '../../../../i18n/catalogs/share.js';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import { textDraftKey, type DraftKey } from '../../../store/state/drafts.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { Form } from '../../../ui/form.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import {
  MAX_STUDENT_NAME_LENGTH,
  mayHandInAs,
  recordHandIn,
  studentInTab,
} from '../progress/lesson-students.js';

/** The name that was last entered in this tab. */
export const SUBMITTED_NAME_KEY: DraftKey<string> = textDraftKey('submit.name');

interface Props {
  readonly result: UnsignedResult;
  /** The student's name, or undefined if the form has to ask for it. */
  readonly student: string | undefined;
  /** The lesson whose saved work the result describes, or null if no such work gets the name. */
  readonly lessonId: string | null;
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
export function CopyResultForm({ result, student, lessonId }: Props): Markup {
  const words = useLessonWords().submit;
  const { byHand } = useLocalizedCatalog(shareWords);
  const [lastName = '', setLastName] = usePersistedDraft(SUBMITTED_NAME_KEY);
  const [editedName, setEditedName] = useState<string>();
  const owner = lessonId === null ? undefined : studentInTab(lessonId)?.names[0];
  const typedName = editedName ?? owner ?? lastName;
  const copiedAt = useTimeOfChange(JSON.stringify(result.written));
  const [copiedLine, setCopiedLine] = useState<string | null>(null);
  const [isCopyBlocked, setCopyBlocked] = useState(false);
  const lineField = useRef<HTMLInputElement>(null);
  const studentName = (student ?? typedName).trim();
  const hasName = normalizeName(studentName) !== '';
  const isForeign = hasName && lessonId !== null && !mayHandInAs(lessonId, studentName);
  // Copies of one attempt can differ in their written answers, or in their edition of a teacher's lesson.
  const canChange = result.written !== undefined || result.title !== undefined;
  const line = formatResultLine({ ...result, studentName, ...(canChange && { copiedAt }) });
  const instruction = line === copiedLine ? words.copied : words.note;
  function nameWork(): void {
    if (lessonId !== null) recordHandIn(lessonId, studentName);
  }
  async function copy(): Promise<void> {
    nameWork();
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
      <p role="status">{isForeign ? words.foreign(owner ?? '') : instruction}</p>
      {student === undefined && (
        <input
          autoComplete="name"
          enterKeyHint="done"
          aria-label={words.who}
          placeholder={words.who}
          value={typedName}
          maxLength={MAX_STUDENT_NAME_LENGTH}
          onChange={({ target }) => {
            setEditedName(target.value);
            setLastName(target.value);
          }}
        />
      )}
      <button
        type="submit"
        className="primary"
        disabled={!hasName || isForeign}
        // Keep the focus in the name field. Otherwise, the layout would change and move the button during the click.
        onMouseDown={(event) => event.preventDefault()}
      >
        <Copy size={16} /> {words.copy}
      </button>
      {isCopyBlocked && <p role="alert">{byHand}</p>}
      {hasName && !isForeign && (
        <input
          className="code-field"
          ref={lineField}
          readOnly
          value={line}
          aria-label={words.line}
          onFocus={({ target }) => {
            target.select();
            nameWork();
          }}
        />
      )}
    </Form>
  );
}

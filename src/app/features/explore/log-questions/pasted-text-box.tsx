import type { LogInputProblem } from '../../../../teaching/log-questions/log-question.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLogSheetWords } from './words.js';

/** The ID of the message that says what is wrong with the input. */
export const LOG_FEEDBACK_ID = 'log-feedback';

/**
 * Edits a pasted text, and marks the line with the problem. A text area cannot style one line, so an invisible copy of
 * the text lies under it. That copy carries the mark, and sets the height.
 */
export function PastedTextBox({
  text,
  problem,
  onChange,
}: {
  readonly text: string;
  readonly problem: LogInputProblem | null;
  readonly onChange: (text: string) => void;
}): Markup {
  const words = useLogSheetWords();
  const lines = text.split('\n').map((line) => `${line}\n`);
  const faulty = (problem?.line ?? Infinity) - 1;
  return (
    <div className="pasted-logs" translate="no">
      <div aria-hidden="true">
        {lines.slice(0, faulty).join('')}
        {faulty < lines.length && <mark>{lines[faulty]}</mark>}
        {lines.slice(faulty + 1).join('')}
      </div>
      <textarea
        aria-label={words.pastedText}
        aria-invalid={problem !== null}
        aria-describedby={LOG_FEEDBACK_ID}
        autoCapitalize="off"
        spellCheck={false}
        rows={1}
        value={text}
        onChange={({ target }) => onChange(target.value)}
      />
    </div>
  );
}

import { useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import {
  LOG_QUESTION_LIMITS,
  type LogQuestion,
} from '../../../../teaching/log-questions/log-question.js';
import { findLogLimitViolation } from '../../../../teaching/log-questions/reader/log-limits.js';
import { logOf, userEnteredServerName } from '../../../../teaching/log-questions/term-logs.js';
import { withServerLog, withEntryTermRaised } from './edit-question.js';
import { TermCells, type CellClassNameGetter } from './log-rows.js';
import {
  fieldTextOf,
  parseEditedLogField,
  parseTermNumbers,
  type DigitGroupingMode,
} from './type-in-log.js';
import { useLogSheetWords } from './words.js';

/** A selection of the log entries with indexes `from + 1` to `to`. If `from` equals `to`, there is only a caret. */
interface Selection {
  readonly from: number;
  readonly to: number;
  readonly mode: DigitGroupingMode;
}

const caretAt = (at: number, mode: DigitGroupingMode = 'digits'): Selection => ({
  from: at,
  to: at,
  mode,
});

/**
 * Edits one log in a text field. The text is invisible, and the entries and the caret are drawn over it. Input that
 * cannot be drawn as entries (`draft`) is shown as plain text.
 */
export function LogField({
  question,
  server,
  draft,
  markCell,
  onChange,
  onDraft,
  onText,
  onFinish,
  onLeave,
}: {
  readonly question: LogQuestion;
  readonly server: number;
  readonly draft: string | undefined;
  readonly markCell: CellClassNameGetter;
  readonly onChange: (question: LogQuestion) => void;
  /** Called with the field's whole text if it cannot be drawn as entries. */
  readonly onDraft: (text: string) => void;
  /** Called with text that a phone's keyboard inserts all at once. */
  readonly onText: (text: string) => void;
  readonly onFinish: () => void;
  /** Moves the focus to the next or previous log. Enter and `|` set `addsLog`, which adds a log after the last one. */
  readonly onLeave: (direction: 1 | -1, addsLog?: boolean) => void;
}) {
  const words = useLogSheetWords();
  const log = logOf(question.logs, server);
  const input = useRef<HTMLInputElement>(null);
  const [selection, setSelection] = useState<Selection | null>(null);
  // Hold the text that an input method (IME) is composing, and parse it only when the composition ends.
  const [composition, setComposition] = useState<string | null>(null);
  const offsetOf = (entries: number) => fieldTextOf(log.slice(0, entries)).length;
  useLayoutEffect(() => {
    if (selection !== null && draft === undefined && composition === null)
      input.current?.setSelectionRange(offsetOf(selection.from), offsetOf(selection.to));
  });

  function onInput({ value, selectionStart }: HTMLInputElement, typed: string): void {
    const at = selectionStart ?? value.length;
    if (draft !== undefined) return editDraft(value);
    if (/../su.test(typed)) return onText(typed);
    const mode = selection?.mode ?? 'digits';
    const result = parseEditedLogField(value.slice(0, at), value.slice(at), typed, mode);
    if (typeof result === 'string') return editDraft(result);
    const next = withServerLog(question, server, result.log);
    if (findLogLimitViolation(next) !== null) return editDraft(result.log.join(' '));
    onChange(next);
    setSelection(caretAt(result.caret, result.mode));
  }

  function editDraft(text: string): void {
    onDraft(text);
    setSelection(caretAt(parseTermNumbers(text).length));
  }

  function addEntry(): void {
    input.current?.focus();
    onChange(withServerLog(question, server, [...log, log.at(-1) ?? 1]));
    setSelection(caretAt(log.length + 1));
  }

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>): void {
    if (composition !== null) return;
    const { from, to } = selection ?? caretAt(log.length);
    const select = (start: number, end: number) =>
      setSelection({ from: Math.max(0, start), to: Math.min(log.length, end), mode: 'digits' });
    const left = Math.max(0, from - 1);
    const right = Math.min(log.length, to + 1);
    const endsLog = ['Enter', '|', ';'].includes(event.key);
    // In the last possible row, Enter cannot add another log. Move the focus away instead, so that further digits are
    // not appended to this log.
    if (event.key === 'Enter' && server === LOG_QUESTION_LIMITS.maxServers - 1)
      event.currentTarget.closest<HTMLElement>('.sheet')?.focus({ preventScroll: true });
    else if (event.key === 'ArrowUp') onLeave(-1);
    else if (endsLog || event.key === 'ArrowDown') onLeave(1, endsLog);
    else if (draft !== undefined) return;
    else if (event.key === 'ArrowLeft') select(left, event.shiftKey ? to : left);
    else if (event.key === 'ArrowRight') select(event.shiftKey ? from : right, right);
    else if (event.key === 'Home') select(0, event.shiftKey ? to : 0);
    else if (event.key === 'End') select(event.shiftKey ? from : log.length, log.length);
    else return;
    event.preventDefault();
  }

  /** Updates the selected entries when the browser changes the text selection, as with Select all. */
  function onSelect({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    const { value, selectionStart, selectionEnd } = currentTarget;
    const [from = 0, to = 0] = [selectionStart, selectionEnd].map(
      (offset) => parseTermNumbers(value.slice(0, offset ?? 0)).length,
    );
    const isUnchanged = from === selection?.from && to === selection.to;
    if (from !== to && !isUnchanged) setSelection({ from, to, mode: 'digits' });
  }

  const toEnd = () => setSelection(caretAt(log.length));
  return (
    <div className="term-log log-field">
      <input
        ref={input}
        aria-label={words.logOf(userEnteredServerName(question, server))}
        title={question.commands?.[server]?.join(', ')}
        autoCapitalize="off"
        spellCheck={false}
        enterKeyHint="next"
        autoComplete="off"
        data-server={server}
        className={draft === undefined ? undefined : 'draft'}
        value={composition ?? draft ?? fieldTextOf(log)}
        onChange={({ target, nativeEvent }) =>
          composition === null
            ? onInput(target, (nativeEvent as InputEvent).data ?? '')
            : setComposition(target.value)
        }
        onCompositionStart={({ currentTarget }) => setComposition(currentTarget.value)}
        onCompositionEnd={({ currentTarget, data }) => {
          setComposition(null);
          onInput(currentTarget, data);
        }}
        onKeyDown={onKeyDown}
        onSelect={onSelect}
        onFocus={toEnd}
        onClick={toEnd}
        onBlur={() => {
          setSelection(null);
          if (draft !== undefined) onFinish();
        }}
      />
      <TermCells
        question={question}
        server={server}
        markCell={markCell}
        onPress={(cell) => onChange(withEntryTermRaised(question, cell))}
      />
      <span className="term-cell new-entry" aria-hidden="true" onClick={addEntry}>
        +
      </span>
      {selection !== null && (
        <span
          className={selection.from === selection.to ? 'log-caret' : 'log-selection'}
          style={{ gridColumn: `${selection.from + 1} / ${selection.to + 1}` }}
        />
      )}
    </div>
  );
}

import { useId, useRef, useState } from 'react';
import {
  EDITABLE_LINES,
  variablesOfEditableLine,
  type EditableLineName,
} from '../../../../core/edits/editable-lines.js';
import type { ExpressionType } from '../../../../core/edits/expression-types.js';
import { validateEditedLine } from '../../../../core/edits/validate-line.js';
import { suggestNameForError } from '../../../../core/history/did-you-mean.js';
import { counterexampleSearchWords } from '../../../../i18n/catalogs/counterexample-search.js';
import { expressionErrorWords } from '../../../../i18n/catalogs/expression-errors.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import './rule-expression-field.css';

interface Props {
  readonly name: EditableLineName;
  readonly text: string;
  readonly isLastEdit: boolean;
  readonly isAnswered: boolean;
  readonly onChange: (text: string) => void;
  readonly onFindOut: () => void;
}

/** Shows one rule, with its expression in a text field. Enter does the same as the "Find out" button. */
export function RuleExpressionField({
  name,
  text,
  isLastEdit,
  isAnswered,
  onChange,
  onFindOut,
}: Props) {
  const words = useLocalizedCatalog(counterexampleSearchWords);
  const describeError = useLocalizedCatalog(expressionErrorWords);
  const { label, text: original, type } = EDITABLE_LINES[name];
  const scope = variablesOfEditableLine(name);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  // The buttons that insert names stay visible after blur, so that the fields below do not move during a click.
  const [hasTyped, setTyped] = useState(false);
  const parsed = validateEditedLine(name, text);
  const isEdited = text !== original;

  function insert(word: string): void {
    const input = field.current;
    if (input === null) return;
    input.focus();
    input.setRangeText(word, input.selectionStart, input.selectionEnd, 'end');
    onChange(input.value);
  }

  function undo(): void {
    field.current?.focus();
    onChange(original);
  }

  return (
    <div className={isEdited ? 'rule edited' : 'rule'}>
      <div className="rule-line row">
        <label htmlFor={id}>
          <code lang="en" translate="no">
            {label}
          </code>
        </label>
        <span className="grows" data-text={text}>
          <textarea
            rows={1}
            enterKeyHint="go"
            id={id}
            ref={field}
            value={text}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            autoCorrect="off"
            aria-invalid={!parsed.ok}
            aria-describedby={`${id}-error`}
            onChange={({ target }) => {
              setTyped(true);
              onChange(target.value.replaceAll('\n', ' '));
            }}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.preventDefault();
              onFindOut();
            }}
          />
        </span>
        {isEdited && (
          <span className="rule-buttons">
            {isLastEdit && (
              <button
                type="button"
                className={isAnswered ? 'compact' : 'compact primary'}
                onClick={onFindOut}
              >
                {words.find}
              </button>
            )}
            <button type="button" className="compact plain" onClick={undo}>
              {words.undo}
            </button>
          </span>
        )}
      </div>
      <p id={`${id}-error`} className="rule-error" role="status">
        {!parsed.ok && (
          <>
            <code translate="no">
              {text.slice(0, parsed.error.from)}
              <u>{text.slice(parsed.error.from, parsed.error.to) || ' '}</u>
              {text.slice(parsed.error.to)}
            </code>{' '}
            {describeError(parsed.error.reason, suggestNameForError(parsed.error))}
          </>
        )}
      </p>
      {isEdited && (
        <p className="rule-note muted">
          {words.was}{' '}
          <code lang="en" translate="no">
            {original}
          </code>
        </p>
      )}
      {isEdited && hasTyped && (
        <p className="rule-note can-use muted">
          {words.canUse}{' '}
          {[
            ...scope.map(([word]) => word),
            ...literalsFor([type, ...scope.map(([, one]) => one)]),
          ].map((word) => (
            <button key={word} type="button" onMouseDown={keepFocus} onClick={() => insert(word)}>
              <code translate="no">{word}</code>
            </button>
          ))}
        </p>
      )}
    </div>
  );
}

const literalsFor = (types: readonly ExpressionType[]) => [
  ...(types.includes('node') ? ['null'] : []),
  ...(types.includes('boolean') ? ['true', 'false'] : []),
];

/** Keeps the focus in the field while a button inserts a name. */
const keepFocus = (event: { readonly preventDefault: () => void }) => event.preventDefault();

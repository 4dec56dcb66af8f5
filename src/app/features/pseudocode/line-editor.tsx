import { useEffect, useId, useMemo, useRef, useState } from 'react';
import {
  EDITABLE_LINES,
  type LineEdits,
  type EditableLineName,
} from '../../../core/edits/editable-lines.js';
import { validateEditedLine } from '../../../core/edits/validate-line.js';
import type { ExpressionType } from '../../../core/edits/expression-types.js';
import { suggestNameForError } from '../../../core/history/did-you-mean.js';
import { expressionErrorWords } from '../../../i18n/catalogs/expression-errors.js';
import { counterexampleSearchWords } from '../../../i18n/catalogs/counterexample-search.js';
import { findDecisiveEdits } from '../../../teaching/model-check/decisive-edits.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { searchControllerFor } from './search-controller.js';
import { useCurrentCounterexampleStep } from './use-search.js';
import './line-editor.css';

interface Props {
  readonly name: EditableLineName;
  /** True while the user works on the line, and needs the names that it can use. */
  readonly isOpen: boolean;
  readonly onOpen: () => void;
}

/** A line of Figure 2 as a text field. The typed text applies to the run on Enter or blur, if it parses. */
export function PseudocodeLineEditor({ name, isOpen, onOpen }: Props) {
  const words = useCatalogWords(counterexampleSearchWords);
  const describeError = useCatalogWords(expressionErrorWords);
  const { raftarium } = useApp();
  const edits = useAppState((state) => state.moment.world.edits);
  const { text: original, scope, type } = EDITABLE_LINES[name];
  const applied = edits[name] ?? original;
  const [typed, setTyped] = useState<string | null>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const shown = typed ?? applied;
  const parsed = validateEditedLine(name, shown);
  const isEdited = shown !== original;
  const isDecisive = useIsDecisive(name);

  // The edit button moves the focus to the first field, so that typed letters don't trigger shortcuts.
  useEffect(() => {
    const input = field.current;
    if (!isOpen || input === null || input.closest('li')?.querySelector('textarea:focus')) return;
    input.focus();
    input.select();
  }, [isOpen]);

  const change = (text: string) => {
    searchControllerFor(raftarium).reset();
    setTyped(text.replaceAll('\n', ' '));
  };
  const apply = (text: string) => {
    const line = validateEditedLine(name, text);
    if (!line.ok) return;
    setTyped(null);
    if (line.text === applied) return;
    searchControllerFor(raftarium).reset();
    raftarium.dispatch({ do: 'edit', edits: withLine(edits, name, line.text) });
  };
  const insert = (word: string) => {
    const input = field.current;
    if (input === null) return;
    input.focus();
    input.setRangeText(word, input.selectionStart, input.selectionEnd, 'end');
    change(input.value);
  };
  return (
    <div className={isDecisive ? 'edited decides' : 'edited'} translate="no">
      <label htmlFor={id}>
        <code lang="en">{EDITABLE_LINES[name].label}</code>
      </label>
      {isDecisive && <span className="in-words">{words.decides}</span>}
      <span className="edited-field">
        <span className="grows" data-text={shown}>
          <textarea
            rows={1}
            enterKeyHint="done"
            id={id}
            ref={field}
            value={shown}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            autoCorrect="off"
            aria-invalid={!parsed.ok}
            aria-describedby={`${id}-slip`}
            onFocus={onOpen}
            onChange={({ target }) => change(target.value)}
            onBlur={({ target }) => apply(target.value)}
            onKeyDown={(event) => {
              if (event.key === 'Escape') setTyped(null);
              if (event.key !== 'Enter') return;
              event.preventDefault();
              apply(event.currentTarget.value);
            }}
          />
        </span>
        {isEdited && (
          <button
            type="button"
            onMouseDown={keepFocus}
            onClick={() => (field.current?.focus(), apply(original))}
          >
            {words.undo}
          </button>
        )}
      </span>
      <p id={`${id}-slip`} className="slip" role="status">
        {!parsed.ok && (
          <>
            <code>
              {shown.slice(0, parsed.error.from)}
              <u>{shown.slice(parsed.error.from, parsed.error.to) || ' '}</u>
              {shown.slice(parsed.error.to)}
            </code>{' '}
            {describeError(parsed.error.reason, suggestNameForError(parsed.error))}
          </>
        )}
      </p>
      {isEdited && (
        <p className="note">
          {words.was}{' '}
          <s>
            <code lang="en">{original}</code>
          </s>
        </p>
      )}
      <p className="can-use note" hidden={!isOpen}>
        {words.canUse}{' '}
        {[
          ...scope.map(([word]) => word),
          ...literalsFor([type, ...scope.map(([, one]) => one)]),
        ].map((word) => (
          <button key={word} type="button" onMouseDown={keepFocus} onClick={() => insert(word)}>
            <code>{word}</code>
          </button>
        ))}
      </p>
    </div>
  );
}

const literalsFor = (types: readonly ExpressionType[]) => [
  ...(types.includes('node') ? ['null'] : []),
  ...(types.includes('truth') ? ['true', 'false'] : []),
];

/** True if the edit changed the outcome: of this step of the counterexample, or else of the last event. */
function useIsDecisive(name: EditableLineName): boolean {
  const { raftarium } = useApp();
  const world = useAppState((state) => state.moment.world);
  const branch = useAppState((state) => state.branch.id);
  const step = useCurrentCounterexampleStep();
  return useMemo(() => {
    if (step !== undefined) return step.lines.includes(name);
    if (!Object.hasOwn(world.edits, name) || world.events === 0) return false;
    return findDecisiveEdits(raftarium.run().at(branch, world.events - 1).world, world).includes(
      name,
    );
  }, [branch, name, raftarium, step, world]);
}

/** Keeps the focus in the field while a button inserts a name. */
const keepFocus = (event: { readonly preventDefault: () => void }) => event.preventDefault();

/** Adds an edited line, or removes it if its text matches Figure 2 again. */
function withLine(edits: LineEdits, name: EditableLineName, text: string): LineEdits {
  const { [name]: _, ...others } = edits;
  return text === EDITABLE_LINES[name].text ? others : { ...others, [name]: text };
}

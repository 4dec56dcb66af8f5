import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { lines, type Edits, type LineName } from '../../../core/edits/lines.js';
import { readLine } from '../../../core/edits/read-line.js';
import type { Type } from '../../../core/edits/types.js';
import { meantBy } from '../../../core/history/did-you-mean.js';
import { slipWords } from '../../../i18n/catalogs/slips.js';
import { survivalWords } from '../../../i18n/catalogs/survival.js';
import { decidingLines } from '../../../teaching/model-check/decides.js';
import { useApp, useSlice, useWordsOf } from '../../ui/app-context.js';
import { surveyorOf } from './search-controller.js';
import { useStep } from './use-survey.js';
import './edited-line.css';

interface Props {
  readonly name: LineName;
  /** True while the user works on the line, and needs the names that it can use. */
  readonly isOpen: boolean;
  readonly onOpen: () => void;
}

/** A line of Figure 2 as a text field. The typed text applies to the run on Enter or blur, if it parses. */
export function EditedLine({ name, isOpen, onOpen }: Props) {
  const words = useWordsOf(survivalWords);
  const slips = useWordsOf(slipWords);
  const { raftarium } = useApp();
  const edits = useSlice((state) => state.moment.world.edits);
  const { text: plain, scope, type } = lines[name];
  const now = edits[name] ?? plain;
  const [typed, setTyped] = useState<string | null>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const shown = typed ?? now;
  const read = readLine(name, shown);
  const isEdited = shown !== plain;
  const decides = useDecides(name);

  // The edit button moves the focus to the first field, so that typed letters don't trigger shortcuts.
  useEffect(() => {
    const input = field.current;
    if (!isOpen || input === null || input.closest('li')?.querySelector('textarea:focus')) return;
    input.focus();
    input.select();
  }, [isOpen]);

  const change = (text: string) => {
    surveyorOf(raftarium).forget();
    setTyped(text.replaceAll('\n', ' '));
  };
  const apply = (text: string) => {
    const line = readLine(name, text);
    if (!line.ok) return;
    setTyped(null);
    if (line.text === now) return;
    surveyorOf(raftarium).forget();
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
    <div className={decides ? 'edited decides' : 'edited'} translate="no">
      <label htmlFor={id}>
        <code lang="en">{lines[name].label}</code>
      </label>
      {decides && <span className="in-words">{words.decides}</span>}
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
            aria-invalid={!read.ok}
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
            onMouseDown={hold}
            onClick={() => (field.current?.focus(), apply(plain))}
          >
            {words.undo}
          </button>
        )}
      </span>
      <p id={`${id}-slip`} className="slip" role="status">
        {!read.ok && (
          <>
            <code>
              {shown.slice(0, read.slip.from)}
              <u>{shown.slice(read.slip.from, read.slip.to) || ' '}</u>
              {shown.slice(read.slip.to)}
            </code>{' '}
            {slips(read.slip.reason, meantBy(read.slip))}
          </>
        )}
      </p>
      {isEdited && (
        <p className="note">
          {words.was}{' '}
          <s>
            <code lang="en">{plain}</code>
          </s>
        </p>
      )}
      <p className="can-use note" hidden={!isOpen}>
        {words.canUse}{' '}
        {[
          ...scope.map(([word]) => word),
          ...constantsFor([type, ...scope.map(([, one]) => one)]),
        ].map((word) => (
          <button key={word} type="button" onMouseDown={hold} onClick={() => insert(word)}>
            <code>{word}</code>
          </button>
        ))}
      </p>
    </div>
  );
}

const constantsFor = (types: readonly Type[]) => [
  ...(types.includes('node') ? ['null'] : []),
  ...(types.includes('truth') ? ['true', 'false'] : []),
];

/** True if the edit changed the outcome: of this step of the counterexample, or else of the last event. */
function useDecides(name: LineName): boolean {
  const { raftarium } = useApp();
  const world = useSlice((state) => state.moment.world);
  const branch = useSlice((state) => state.branch.id);
  const step = useStep();
  return useMemo(() => {
    if (step !== undefined) return step.lines.includes(name);
    if (!Object.hasOwn(world.edits, name) || world.events === 0) return false;
    return decidingLines(raftarium.run().at(branch, world.events - 1).world, world).includes(name);
  }, [branch, name, raftarium, step, world]);
}

/** Keeps the focus in the field while a button inserts a name. */
const hold = (event: { readonly preventDefault: () => void }) => event.preventDefault();

/** Adds an edited line, or removes it if its text matches Figure 2 again. */
function withLine(edits: Edits, name: LineName, text: string): Edits {
  const { [name]: _, ...others } = edits;
  return text === lines[name].text ? others : { ...others, [name]: text };
}

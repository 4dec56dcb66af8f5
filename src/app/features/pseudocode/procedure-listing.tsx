import { Pencil } from 'lucide-react';
import { Suspense } from 'react';
import type { LineMark, PseudocodeProcedure } from '../../../teaching/explain/pseudocode.js';
import type { PseudocodeWords } from '../../../i18n/en/pseudocode.js';
import type { PseudocodeEditorState } from './editor-state.js';
import { PseudocodeLineEditor } from './line-editor.js';
import { CounterexampleSearchPanel } from './search-panel.js';

/** A procedure with a mark for each line; null for lines that did not run. */
export interface MarkedProcedure {
  readonly procedure: PseudocodeProcedure;
  readonly marks: readonly (LineMark | null)[];
  readonly ran: boolean;
}

interface Props {
  readonly marked: MarkedProcedure;
  readonly words: PseudocodeWords['procedures'][PseudocodeProcedure['id']];
  /** Announced with each marked line, and with lines that the node did not follow. */
  readonly ran: string;
  readonly otherwise: string;
  readonly edit: PseudocodeWords['edit'];
  readonly editor: PseudocodeEditorState;
}

/** A procedure: its name, the reason for it, and its lines. */
export function ProcedureListing({
  marked: { procedure, marks, ran },
  words,
  edit,
  editor,
  ...markLabels
}: Props) {
  const titleId = `code-${procedure.id}`;
  return (
    <section className={ran ? 'ran' : undefined} aria-labelledby={titleId}>
      <h3 id={titleId}>{words.name}</h3>
      <p className="note">{words.why}</p>
      <ol className="listing" translate="no">
        <li>
          <code lang="en">{procedure.head}</code>
        </li>
        {procedure.lines.map(({ text, depth }, i) => (
          <li key={`${procedure.id} ${text} ${marks.length - i}`} className={`depth-${depth}`}>
            <MarkedLine text={text} mark={marks[i] ?? null} {...markLabels} />
            <LineEditing editor={editor} lineKey={`${procedure.id} ${text}`} label={edit(text)} />
          </li>
        ))}
      </ol>
    </section>
  );
}

/** A line's edit button, its fields, and the search for a counterexample. */
function LineEditing({
  editor,
  lineKey,
  label,
}: {
  readonly editor: PseudocodeEditorState;
  readonly lineKey: string;
  readonly label: string;
}) {
  const names = editor.editableLines.get(lineKey) ?? [];
  if (names.length === 0) return null;
  const isOpen = editor.openKey === lineKey;
  return (
    <>
      <button
        type="button"
        className="pencil"
        aria-label={label}
        aria-expanded={isOpen}
        onClick={() => editor.select(lineKey, !isOpen)}
      >
        <Pencil size={14} />
      </button>
      <Suspense fallback={null}>
        {names
          .filter((name) => isOpen || editor.isEdited(name))
          .map((name) => (
            <PseudocodeLineEditor
              key={name}
              name={name}
              isOpen={isOpen}
              onOpen={() => editor.select(lineKey, true)}
            />
          ))}
        {editor.searchPanelKey === lineKey && (
          <CounterexampleSearchPanel
            onSearch={() => editor.select(lineKey, !names.some(editor.isEdited))}
          />
        )}
      </Suspense>
    </>
  );
}

function MarkedLine({
  text,
  mark,
  ran,
  otherwise,
}: {
  readonly text: string;
  readonly mark: LineMark | null;
} & Pick<Props, 'ran' | 'otherwise'>) {
  if (mark === null) return <code lang="en">{text}</code>;
  return (
    <mark className={mark.asWritten ? undefined : 'otherwise'}>
      {mark.asWritten && <span className="in-words">{ran}: </span>}
      <code lang="en">{text}</code>
      {!mark.asWritten && <span className="not-so">{otherwise}</span>}
      {mark.values !== '' && <code className="values">{mark.values}</code>}
    </mark>
  );
}

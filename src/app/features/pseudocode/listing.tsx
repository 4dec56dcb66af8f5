import { Pencil } from 'lucide-react';
import { Suspense } from 'react';
import type { Mark, Procedure } from '../../../teaching/explain/pseudocode.js';
import type { CodeWords } from '../../../i18n/en/code.js';
import type { Bench } from './editor-state.js';
import { EditedLine } from './edited-line.js';
import { SurvivalPanel } from './search-panel.js';

/** A procedure with a mark for each line; null for lines that did not run. */
export interface Marked {
  readonly procedure: Procedure;
  readonly marks: readonly (Mark | null)[];
  readonly ran: boolean;
}

interface Props {
  readonly marked: Marked;
  readonly words: CodeWords['procedures'][Procedure['id']];
  /** Announced with each marked line, and with lines that the node did not follow. */
  readonly ran: string;
  readonly otherwise: string;
  readonly edit: CodeWords['edit'];
  readonly bench: Bench;
}

/** A procedure: its name, the reason for it, and its lines. */
export function Listing({ marked: { procedure, marks, ran }, words, edit, bench, ...said }: Props) {
  const title = `code-${procedure.id}`;
  return (
    <section className={ran ? 'ran' : undefined} aria-labelledby={title}>
      <h3 id={title}>{words.name}</h3>
      <p className="note">{words.why}</p>
      <ol className="listing" translate="no">
        <li>
          <code lang="en">{procedure.head}</code>
        </li>
        {procedure.lines.map(({ text, depth }, i) => (
          <li key={`${procedure.id} ${text} ${marks.length - i}`} className={`depth-${depth}`}>
            <MarkedLine text={text} mark={marks[i] ?? null} {...said} />
            <Editing bench={bench} place={`${procedure.id} ${text}`} label={edit(text)} />
          </li>
        ))}
      </ol>
    </section>
  );
}

/** A line's edit button, its fields, and the search for a counterexample. */
function Editing({
  bench,
  place,
  label,
}: {
  readonly bench: Bench;
  readonly place: string;
  readonly label: string;
}) {
  const names = bench.names.get(place) ?? [];
  if (names.length === 0) return null;
  const isOpen = bench.open === place;
  return (
    <>
      <button
        type="button"
        className="pencil"
        aria-label={label}
        aria-expanded={isOpen}
        onClick={() => bench.turnTo(place, !isOpen)}
      >
        <Pencil size={14} />
      </button>
      <Suspense fallback={null}>
        {names
          .filter((name) => isOpen || bench.isEdited(name))
          .map((name) => (
            <EditedLine
              key={name}
              name={name}
              isOpen={isOpen}
              onOpen={() => bench.turnTo(place, true)}
            />
          ))}
        {bench.current === place && (
          <SurvivalPanel onAsk={() => bench.turnTo(place, !names.some(bench.isEdited))} />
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
  readonly mark: Mark | null;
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

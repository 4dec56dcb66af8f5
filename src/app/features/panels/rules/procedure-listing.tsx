import {
  EDITABLE_LINES,
  type EditableLineName,
  type LineEdits,
} from '../../../../core/edits/editable-lines.js';
import type {
  LineExecution,
  PseudocodeProcedure,
} from '../../../../teaching/explain/pseudocode/pseudocode-line.js';
import type { PseudocodeWords } from '../../../../i18n/en/pseudocode.js';

/** A procedure with a record of how each line was executed, or null for lines that did not run. */
export interface ProcedureWithLineMarkers {
  readonly procedure: PseudocodeProcedure;
  readonly markers: readonly (LineExecution | null)[];
  readonly ran: boolean;
}

interface Props {
  readonly marked: ProcedureWithLineMarkers;
  readonly words: PseudocodeWords;
  readonly edits: LineEdits;
}

/** A procedure: its name, the reason for it, and its lines. */
export function ProcedureListing({ marked: { procedure, markers, ran }, words, edits }: Props) {
  const { name, why } = words.procedures[procedure.id];
  const titleId = `code-${procedure.id}`;
  return (
    <section className={ran ? 'ran' : undefined} aria-labelledby={titleId}>
      <h3 id={titleId}>{name}</h3>
      <p className="note">{why}</p>
      <ol className="listing" translate="no">
        <li>
          <code lang="en">{procedure.head}</code>
        </li>
        {procedure.lines.map(({ text, depth, editable = [] }, i) => (
          <li key={`${procedure.id} ${text} ${markers.length - i}`} style={{ '--depth': depth }}>
            <MarkedLine
              text={text}
              marker={markers[i] ?? null}
              ran={words.ran}
              otherwise={markers[i]?.panics ? words.panics : words.otherwise}
            />
            {editable.map((part) => (
              <EditedPart key={part} part={part} edits={edits} words={words} />
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

/**
 * Shows the user's edit to a part of a pseudocode line, beside the struck-out original. It renders nothing if that part
 * is unedited.
 */
function EditedPart({
  part,
  edits,
  words,
}: Omit<Props, 'marked'> & { readonly part: EditableLineName }) {
  const text = edits[part];
  if (text === undefined) return null;
  return (
    <p className="edited-part warning">
      <b>{words.edited}</b>{' '}
      <del className="muted" lang="en">
        {EDITABLE_LINES[part].text}
      </del>{' '}
      <ins lang="en">{text}</ins>
    </p>
  );
}

function MarkedLine({
  text,
  marker,
  ran,
  otherwise,
}: {
  readonly text: string;
  readonly marker: LineExecution | null;
} & Pick<PseudocodeWords, 'ran' | 'otherwise'>) {
  if (marker === null) return <code lang="en">{text}</code>;
  return (
    <mark className={marker.asWritten ? undefined : 'otherwise'}>
      {marker.asWritten && <span className="in-words">{ran}: </span>}
      <code lang="en">{text}</code>
      {!marker.asWritten && <span className="not-so">{otherwise}</span>}
      {marker.values !== '' && <code className="values">{marker.values}</code>}
    </mark>
  );
}

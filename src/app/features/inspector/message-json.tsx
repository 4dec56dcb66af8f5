import {
  GLOSSARY_PAPER_REFERENCES,
  type GlossaryId,
} from '../../../i18n/glossary-paper-references.js';
import type { Entry } from '../../../core/raft/node.js';
import { GlossaryTerm } from '../../ui/glossary-term.js';
import { termColorClass } from '../../ui/formatting.js';

interface Props {
  readonly value: object;
  /** The fields that a check compared. They are marked. */
  readonly compared: readonly string[];
}

/** The body of a message as JSON. Log entries have the colour of their term. */
export function MessageBodyJson({ value, compared }: Props) {
  const fields = Object.entries(value) as readonly (readonly [string, unknown])[];
  return (
    <pre className="json" tabIndex={0}>
      {'{ '}
      {fields.map(([name, field], i) => (
        <span key={name} className={compared.includes(name) ? 'json-field compared' : 'json-field'}>
          <FieldName name={name} />:{' '}
          {isEntries(field) ? <Entries entries={field} /> : <b>{JSON.stringify(field)}</b>}
          {i < fields.length - 1 ? ', ' : ''}
        </span>
      ))}
      {' }'}
    </pre>
  );
}

/** Field names have an explanation. `matchIndex` in a reply differs from the leader's field of the same name. */
function FieldName({ name }: { readonly name: string }) {
  const field = name === 'matchIndex' ? 'vouched' : name;
  if (!(field in GLOSSARY_PAPER_REFERENCES)) return <>{JSON.stringify(name)}</>;
  return <GlossaryTerm field={field as GlossaryId}>{JSON.stringify(name)}</GlossaryTerm>;
}

function isEntries(value: unknown): value is readonly Entry[] {
  return Array.isArray(value);
}

function Entries({ entries }: { readonly entries: readonly Entry[] }) {
  return (
    <>
      {'['}
      {entries.map((entry, i) => (
        <span key={i} className={`entry ${termColorClass(entry.term)}`}>
          {JSON.stringify(entry)}
          {i < entries.length - 1 ? ', ' : ''}
        </span>
      ))}
      {']'}
    </>
  );
}

import type { GlossaryId } from '../../../../i18n/glossary-paper-references.js';
import type { KvState } from '../../../../core/kv/machine.js';
import { useUnrecordedFields } from '../../../ui/app-context.js';
import { GlossaryTerm } from '../../../ui/glossary-term.js';
import { useShownValues } from '../../../ui/use-shown-values.js';

export function InspectorSection({
  title,
  note,
  children,
}: {
  readonly title: React.ReactNode;
  readonly note?: string | undefined;
  readonly children: React.ReactNode;
}) {
  return (
    <section className="group">
      <h3>
        {title} {note !== undefined && <span className="note">{note}</span>}
      </h3>
      {children}
    </section>
  );
}

/** Shows one of the Raft paper's variables with its value. */
export function InspectorField({
  field,
  children,
}: {
  readonly field: GlossaryId;
  readonly children: React.ReactNode;
}) {
  const isUnknown = useUnrecordedFields().has(field);
  return (
    <p className="field spread">
      <code>
        <GlossaryTerm field={field}>{field}</GlossaryTerm>
      </code>
      <span>{isUnknown ? '?' : children}</span>
    </p>
  );
}

export function KeyValueList({ machine }: { readonly machine: KvState }) {
  const values = useShownValues(machine);
  return (
    <dl translate="no" className="machine">
      {values.map(([key, value]) => (
        <div className="spread" key={key}>
          <dt>{key}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

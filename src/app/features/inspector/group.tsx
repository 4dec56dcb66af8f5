import type { FieldId } from '../../../i18n/sources.js';
import type { Machine } from '../../../core/kv/machine.js';
import { useUntold } from '../../ui/app-context.js';
import { Explained } from '../../ui/glossary-term.js';

export function Group({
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

/** A field of the paper. Lists have brackets, as in the paper. */
export function Field({
  field,
  list = false,
  children,
}: {
  readonly field: FieldId;
  readonly list?: boolean;
  readonly children: React.ReactNode;
}) {
  const isUntold = useUntold().has(field);
  return (
    <p className="field">
      <code>
        <Explained field={field}>
          {field}
          {list && '[]'}
        </Explained>
      </code>
      <span>{isUntold ? '?' : children}</span>
    </p>
  );
}

export function Values({ machine }: { readonly machine: Machine }) {
  return (
    <dl className="machine">
      {Object.entries(machine).map(([key, value]) => (
        <div key={key}>
          <dt>{key}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

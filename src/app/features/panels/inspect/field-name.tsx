import { GLOSSARY_PAPER_REFERENCES } from '../../../../i18n/glossary-paper-references.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';

/**
 * Shows a field's name from the Raft paper. If the glossary has `field`, its meaning appears on hover, focus or tap.
 */
export function FieldName({
  field,
  children,
}: {
  readonly field: string;
  readonly children: string;
}): Markup {
  if (!Object.hasOwn(GLOSSARY_PAPER_REFERENCES, field)) return <code>{children}</code>;
  return (
    <code className="explained" data-field={field} tabIndex={0}>
      {children}
    </code>
  );
}

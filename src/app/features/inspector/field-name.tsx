import { GLOSSARY_PAPER_REFERENCES } from '../../../i18n/glossary-paper-references.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';

/** A name of the paper, with its meaning on hover, focus and tap if the glossary has `field`. */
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

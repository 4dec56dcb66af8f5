import type { ReactNode } from 'react';
import type { GlossaryId } from '../../i18n/glossary-paper-references.js';

/** A name with an explanation on hover, focus and tap. Other controls have their own `data-field`. */
export function GlossaryTerm({
  field,
  tabIndex,
  children,
}: {
  readonly field: GlossaryId;
  readonly tabIndex?: number;
  readonly children: ReactNode;
}) {
  return (
    <button type="button" className="explained" data-field={field} tabIndex={tabIndex}>
      {children}
    </button>
  );
}

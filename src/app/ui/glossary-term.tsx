import type { ReactNode } from 'react';
import type { GlossaryId } from '../../i18n/glossary-paper-references.js';

/**
 * Shows a term whose glossary tooltip opens on hover, focus or tap. An existing control needs no such wrapper, and can
 * set `data-field` itself.
 */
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

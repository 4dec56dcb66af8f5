import type { ReactNode } from 'react';
import type { FieldId } from '../../i18n/sources.js';

/** A name with an explanation on hover, focus and tap. Other controls have their own `data-field`. */
export function Explained({
  field,
  tabIndex,
  children,
}: {
  readonly field: FieldId;
  readonly tabIndex?: number;
  readonly children: ReactNode;
}) {
  return (
    <button type="button" className="explained" data-field={field} tabIndex={tabIndex}>
      {children}
    </button>
  );
}

import { Suspense, useEffect, useState, type ReactNode } from 'react';
import type { FieldId } from '../../i18n/sources.js';
import { fetched } from './lazy-component.js';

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

/** Fetched when the user first reaches a name with an explanation. */
const Meaning = fetched(async () => (await import('../features/help/meaning.js')).Meaning, null);

/** Shows the explanation of any element with a `data-field`. */
export function Meanings() {
  const [first, setFirst] = useState<Element | null>(null);
  useEffect(() => {
    if (first !== null) return undefined;
    const ask = ({ target }: Event) => setFirst((target as Element).closest('[data-field]'));
    document.addEventListener('pointermove', ask);
    document.addEventListener('focusin', ask);
    return () => {
      document.removeEventListener('pointermove', ask);
      document.removeEventListener('focusin', ask);
    };
  }, [first]);
  return <Suspense>{first !== null && <Meaning first={first} />}</Suspense>;
}

import { Suspense, useEffect, useState } from 'react';
import { Meaning } from '../features/help/lazy.js';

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

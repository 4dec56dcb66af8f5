import { Suspense, useEffect, useState } from 'react';
import { GlossaryTooltip } from '../features/panels/help/lazy.js';

/** Shows the explanation of any element with a `data-field`. */
export function GlossaryTooltipLoader() {
  const [first, setFirst] = useState<Element | null>(null);
  useEffect(() => {
    if (first !== null) return undefined;
    const onReach = ({ target }: Event) => setFirst((target as Element).closest('[data-field]'));
    document.addEventListener('pointermove', onReach);
    document.addEventListener('focusin', onReach);
    return () => {
      document.removeEventListener('pointermove', onReach);
      document.removeEventListener('focusin', onReach);
    };
  }, [first]);
  return <Suspense>{first !== null && <GlossaryTooltip initialTarget={first} />}</Suspense>;
}

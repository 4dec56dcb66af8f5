import { Minimize2 } from 'lucide-react';
import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { useApp, useWordsOf } from '../../ui/app-context.js';

/** Presenter mode hides the top bar, so it needs its own exit. */
export function WayOut() {
  const { wayOut } = useWordsOf(presentingWords);
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="way-out"
      aria-label={wayOut}
      title={wayOut}
      onClick={() => raftarium.present(false)}
    >
      <Minimize2 size="1.2em" aria-hidden="true" />
    </button>
  );
}

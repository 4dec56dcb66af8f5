import { Undo2 } from 'lucide-react';
import { shareWords } from '../../i18n/catalogs/share.js';
import { useApp, useCatalogWords } from './app-context.js';

/** Returns to the previous run as it was, and from there to this one. */
export function PreviousRunButton() {
  const { raftarium } = useApp();
  const { back } = useCatalogWords(shareWords);
  return (
    <button
      type="button"
      className="icon"
      aria-label={back}
      title={back}
      onClick={() => raftarium.returnToPreviousRun()}
    >
      <Undo2 size={18} aria-hidden="true" />
    </button>
  );
}

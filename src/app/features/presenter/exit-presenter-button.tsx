import { Minimize2 } from 'lucide-react';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';

/** Presenter mode hides the top bar, so it needs its own exit. */
export function ExitPresenterButton() {
  const { stopPresenting } = useCatalogWords(presenterWords);
  const { raftarium } = useApp();
  return (
    <button
      type="button"
      className="way-out"
      aria-label={stopPresenting}
      title={stopPresenting}
      onClick={() => raftarium.setPresenting(false)}
    >
      <Minimize2 size="1.2em" aria-hidden="true" />
    </button>
  );
}

import { playbackWords } from '../../../i18n/catalogs/go-to.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import './whole-run.css';

/** Shows that the timeline is zoomed, and undoes it. */
export function ResetZoomButton() {
  const { whole } = useCatalogWords(playbackWords);
  const { raftarium } = useApp();
  return (
    <button type="button" className="whole-run" onClick={() => raftarium.setTimeWindow(null)}>
      {whole}
    </button>
  );
}

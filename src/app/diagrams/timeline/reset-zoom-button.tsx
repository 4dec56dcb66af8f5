import { playbackWords } from '../../../i18n/catalogs/playback.js';
import { useApp, useCatalogWords } from '../../ui/app-context.js';
import './reset-zoom-button.css';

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

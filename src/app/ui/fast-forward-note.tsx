import { FastForward } from 'lucide-react';
import { betweenStopsWords } from '../../i18n/catalogs/between-stops.js';
import { useAppState, useLocalizedCatalog } from './app-context.js';
import './fast-forward-note.css';

/** A label shown while playback fast-forwards through routine events. */
export function FastForwardNote() {
  const words = useLocalizedCatalog(betweenStopsWords);
  if (!useAppState((state) => state.isFastForwarding)) return null;
  return (
    <span className="fast-forward">
      <FastForward size="1em" fill="currentColor" aria-hidden="true" /> {words.fastForward}
    </span>
  );
}

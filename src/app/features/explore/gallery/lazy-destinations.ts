/*
 * The runs, the search and the downloads are many times larger than the sheet that lists them, so they are loaded after
 * it has been drawn.
 */
import { useEffect, useState } from 'react';
import type { Raftarium } from '../../../store/store.js';
import { runWhenIdle } from '../../../ui/idle.js';
import { lazyModule } from '../../../ui/lazy-component.js';
import type { SearchDestination } from './open-search-destination.js';

const destinations = lazyModule(() => import('./destinations.js'));

export const SearchResults = destinations.component((module) => module.SearchResults);
export const TraceRecorderDownloads = destinations.component(
  (module) => module.TraceRecorderDownloads,
);
export const ImplementerGuideDownloads = destinations.component(
  (module) => module.ImplementerGuideDownloads,
  null,
);

/** Loads the destinations once the page is idle. Returns true if that has failed. */
export function usePrefetchedDestinations(): boolean {
  const [hasFailed, setHasFailed] = useState(false);
  useEffect(() => runWhenIdle(() => void destinations.load().catch(() => setHasFailed(true))), []);
  return hasFailed;
}

/** Opens a destination, unless the user leaves the sheet while it is loading. */
export async function openFromGallery(
  raftarium: Raftarium,
  place: SearchDestination,
): Promise<void> {
  // The sheet reports a failed download.
  const module = destinations.findLoaded() ?? (await destinations.load().catch(() => null));
  if (raftarium.store.getState().sheet === 'scenarios')
    await module?.openSearchDestination(raftarium, place);
}

import { useEffect, useState } from 'react';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { headlineHeldForReading } from './caption-pacing.js';
import type { HeadlineContent } from './headline-content.js';

/** Minimum real time between two checks for the next caption. */
const POLL_INTERVAL_MS = 150;

/** While the run plays, the headline changes only after there was time to read it. */
export function useHeadlineContent(): HeadlineContent {
  const words = useWords();
  const { raftarium, frames } = useApp();
  const playing = useAppState((state) => state.playing);
  // The headline is read from the store, so a change of these two must render it again.
  useAppState((state) => state.preferences);
  // Until the first caption, the text of the pause stays.
  useAppState(
    (state) => state.moment,
    (before, now) => before === now || raftarium.store.getState().playing,
  );
  const [, setContent] = useState<HeadlineContent>();
  useEffect(() => {
    // The next one can be due while nothing happens.
    return playing
      ? frames.add(() => setContent(headlineHeldForReading(raftarium, words)), POLL_INTERVAL_MS)
      : undefined;
  }, [playing, frames, raftarium, words]);
  return headlineHeldForReading(raftarium, words);
}

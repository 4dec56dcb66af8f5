import { useEffect, useState } from 'react';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { headlineHeldForReading } from './caption-pacing.js';
import type { HeadlineContent } from './headline-content.js';

/** Minimum real time between two checks for the next caption. */
const POLL_INTERVAL_MS = 150;

/** While the run plays, the headline changes once it has been read or is outdated. */
export function useHeadlineContent(): HeadlineContent {
  const words = useWords();
  const { raftarium, frames } = useApp();
  const playing = useAppState((state) => state.playing);
  // The headline is read from the store, so a change of these two must render it again.
  useAppState((state) => state.preferences);
  // While the run plays, a noteworthy event can make the headline false at once. Other changes can wait for the next check.
  useAppState(
    (state) => state.moment,
    (before, now) =>
      before === now || (before.feed === now.feed && raftarium.store.getState().playing),
  );
  const [, setShownText] = useState('');
  useEffect(() => {
    // The next one can be due while nothing happens.
    return playing
      ? frames.add(
          () => setShownText(JSON.stringify(headlineHeldForReading(raftarium, words))),
          POLL_INTERVAL_MS,
        )
      : undefined;
  }, [playing, frames, raftarium, words]);
  return headlineHeldForReading(raftarium, words);
}

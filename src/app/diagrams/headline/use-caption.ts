import { useEffect, useState } from 'react';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { captionOf } from './captions.js';
import { sayingAt, type Saying } from './paused-headline.js';

/** Minimum real time between two checks for the next caption. */
const OFTEN = 150;

/** While the run plays, the headline changes only after there was time to read it. */
export function useCaption(): Saying {
  const words = useMessages();
  const { raftarium, frames } = useApp();
  const playing = useSlice((state) => state.playing);
  const preferences = useSlice((state) => state.preferences);
  // Until the first caption, the text of the pause stays.
  const moment = useSlice(
    (state) => state.moment,
    (before, now) => before === now || raftarium.store.getState().playing,
  );
  const [, say] = useState<Saying>();
  useEffect(() => {
    // The next one can be due while nothing happens.
    return playing ? frames.add(() => say(captionOf(raftarium, words)), OFTEN) : undefined;
  }, [playing, frames, raftarium, words]);
  return captionOf(raftarium, words) ?? sayingAt({ moment, preferences }, words);
}

import { useLayoutEffect, useState } from 'react';
import type { Playhead } from '../../../store/state/playhead.js';
import { isClockHeld } from '../../../store/playback/clock-hold.js';
import { useApp } from '../../../ui/app-context.js';
import { skipUnchangedWrites } from '../../../ui/frame-loop.js';

/** Returns the playhead while the run is paused or a menu holds its clock. Returns null while the rings move. */
export function useStillPlayhead(): Playhead | null {
  const { raftarium, frames } = useApp();
  const [playhead, setPlayhead] = useState<Playhead | null>(null);
  useLayoutEffect(() => {
    const write = skipUnchangedWrites<Playhead | null>(setPlayhead);
    function update(): void {
      const state = raftarium.store.getState();
      const isMoving = state.isAnimatingStep || (state.playing && !isClockHeld(state));
      write(isMoving ? null : raftarium.playhead());
    }
    // The store reports a command or a menu at once, but only the frames notice a move between two events.
    const unsubscribers = [raftarium.store.subscribe(update), frames.add(update)];
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  }, [raftarium, frames]);
  return playhead;
}

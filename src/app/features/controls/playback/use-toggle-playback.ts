import { useEffect, useRef, type MouseEvent } from 'react';
import { useApp } from '../../../ui/app-context.js';

/** Time that a user needs to notice that Pause has turned into Play, in ms. */
const REACTION_TIME_MS = 300;

/** The handler of the play button. A click that was meant for Pause does not resume a run that just paused by itself. */
export function useTogglePlayback(onBeforePlay?: () => void): (event: MouseEvent) => void {
  const { raftarium } = useApp();
  const pausedAt = useRef(-Infinity);
  useEffect(() => {
    const listening = new AbortController();
    // Ignore pauses that the user caused. These window listeners run after the handlers that pause the run.
    for (const type of ['click', 'keyup'])
      window.addEventListener(type, () => (pausedAt.current = -Infinity), {
        signal: listening.signal,
      });
    const unsubscribe = raftarium.store.subscribe(({ playing }, before) => {
      if (playing !== before.playing) pausedAt.current = playing ? -Infinity : performance.now();
    });
    return () => {
      listening.abort();
      unsubscribe();
    };
  }, [raftarium]);
  return ({ detail: clicks }) => {
    if (clicks > 0 && performance.now() - pausedAt.current <= REACTION_TIME_MS) return;
    if (!raftarium.store.getState().playing) onBeforePlay?.();
    raftarium.togglePlayback();
  };
}

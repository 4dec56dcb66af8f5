import { Suspense, type ReactNode } from 'react';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { TimelineView } from '../../diagrams/timeline/timeline.js';
import { PlaybackClock } from './playback-clock.js';
import { PlaybackButtons } from './playback-buttons.js';
import { ResetZoomButton } from '../../diagrams/timeline/reset-zoom-button.js';

/**
 * Play, pause, single steps, the time and the timeline, at the bottom of the page. On a narrow page, the timeline is
 * above the rest. Children are placed at the end.
 */
export function PlaybackBar({ children }: { readonly children?: ReactNode }) {
  const words = useWords().playback;
  const { raftarium } = useApp();
  const playing = useAppState((state) => state.playing);
  const atStart = useAppState(
    ({ moment, tool }) => moment.world.events === 0 && tool?.onStepBack === undefined,
  );
  // The space-time diagram has its own button.
  const isZoomed = useAppState(
    ({ timeWindow, view }) => timeWindow !== null && view !== 'space-time',
  );
  // A canvas keeps its colours, so each theme needs a new one.
  const theme = useAppState((state) => state.preferences.theme);
  return (
    <section className="transport" aria-label={words.title}>
      <PlaybackButtons
        playing={playing}
        isAtStart={atStart}
        toggle={() => raftarium.togglePlayback()}
        step={(direction) => raftarium.stepOver(direction)}
      />
      <PlaybackClock />
      <Suspense>{isZoomed && <ResetZoomButton />}</Suspense>
      <TimelineView key={theme} />
      <div className="foot-menu">{children}</div>
    </section>
  );
}

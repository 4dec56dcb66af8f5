import { Suspense, type ReactNode } from 'react';
import { useApp, useMessages, useSlice } from '../../ui/app-context.js';
import { TimelineView } from '../../diagrams/timeline/timeline.js';
import { Clock } from './clock.js';
import { PlaybackButtons } from './playback-buttons.js';
import { WholeRun } from '../../diagrams/timeline/whole-run.js';

/**
 * Play, pause, single steps, the time and the timeline, at the bottom of the page. On a narrow page, the timeline is
 * above the rest. Children are placed at the end.
 */
export function Transport({ children }: { readonly children?: ReactNode }) {
  const words = useMessages().transport;
  const { raftarium } = useApp();
  const playing = useSlice((state) => state.playing);
  const atStart = useSlice(
    ({ moment, tool }) => moment.world.events === 0 && tool?.goBack === undefined,
  );
  // The space-time diagram has its own button.
  const isZoomed = useSlice(({ window, view }) => window !== null && view !== 'space-time');
  // A canvas keeps its colours, so each theme needs a new one.
  const theme = useSlice((state) => state.preferences.theme);
  return (
    <section className="transport" aria-label={words.title}>
      <PlaybackButtons
        playing={playing}
        isAtStart={atStart}
        toggle={() => raftarium.toggle()}
        step={(direction) => raftarium.stepOver(direction)}
      />
      <Clock />
      <Suspense>{isZoomed && <WholeRun />}</Suspense>
      <TimelineView key={theme} />
      <div className="foot-menu">{children}</div>
    </section>
  );
}

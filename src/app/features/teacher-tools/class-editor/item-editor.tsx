import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { fileProblemWords, formatFileProblem } from '../../../../i18n/catalogs/file-problems.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { Timeline } from '../../../diagrams/timeline/timeline.js';
import { currentStop } from '../../../store/playback/scenario-stops.js';
import type { Raftarium } from '../../../store/store.js';
import { createAnimationLoop } from '../../../ui/animation-loop.js';
import { AppProvider, useApp, useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { FrameLoop } from '../../../ui/frame-loop.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { createAnnouncer } from '../../../ui/screen-reader-announcer.js';
import { goToStoryItem } from '../../../ui/use-story-items.js';
import { useTimelineItems } from '../../controls/playback/use-timeline-items.js';
import type { ClassPlan } from './class-editor.js';
import { LivePicture } from './live-picture.js';
import { addStopAtPlayhead } from './class-actions.js';
import { editableStopsOf } from './open-entry.js';
import { StopFields } from './stop-fields.js';
import { StopStrip } from './stop-strip.js';

/** Draws once after each change. The editor never plays its run. */
const stillFramesOf = (scratch: Raftarium): FrameLoop => ({
  add(draw) {
    const loop = createAnimationLoop(
      () => false,
      () => draw(scratch.playhead()),
    );
    const unsubscribe = scratch.store.subscribe(loop.request);
    draw(scratch.playhead());
    return () => {
      unsubscribe();
      loop.cancel();
    };
  },
});

/** Shows the selected item. The components inside read the scratch store instead of the page's. */
export function ItemEditor({
  plan,
  scratch,
}: {
  readonly plan: ClassPlan;
  readonly scratch: Raftarium;
}): Markup {
  const { root } = useApp();
  const { withoutStops } = useLocalizedCatalog(presenterWords).plan;
  const problemWords = useLocalizedCatalog(fileProblemWords);
  const preferences = useAppState((state) => state.preferences);
  useLayoutEffect(() => scratch.updatePreferences(preferences), [scratch, preferences]);
  const app = useMemo(
    () => ({
      raftarium: scratch,
      frames: stillFramesOf(scratch),
      announcer: createAnnouncer(),
      root,
    }),
    [scratch, root],
  );
  const hasStops = useStore(scratch.store, (state) => editableStopsOf(state).length > 0);
  const { sheet, problems } = scratch.store.getState();
  if (!hasStops && sheet !== 'logs')
    return (
      <p className="plan-placeholder muted">
        {problems.map((problem) => formatFileProblem(problem, problemWords)).join(' ') ||
          withoutStops}
      </p>
    );
  return (
    <AppProvider value={app}>
      <LivePicture />
      {hasStops ? <StopEditor plan={plan} /> : <p className="plan-fields muted">{withoutStops}</p>}
    </AppProvider>
  );
}

function StopEditor({ plan }: { readonly plan: ClassPlan }): Markup {
  const { raftarium: scratch } = useApp();
  const words = useLocalizedCatalog(presenterWords).plan;
  const stop = useAppState(currentStop);
  const timelineItems = useTimelineItems();
  const fields = useRef<HTMLDivElement>(null);
  function addStop(): void {
    flushSync(() => addStopAtPlayhead(plan));
    fields.current?.querySelector('textarea')?.focus();
  }
  return (
    <>
      <StopStrip plan={plan} />
      <div className="plan-fields stack scrolling" ref={fields}>
        {stop === null ? (
          <p className="muted">{words.betweenStops}</p>
        ) : (
          <StopFields plan={plan} stop={stop} />
        )}
      </div>
      {/* The timeline has a button for each stop, so it comes last in the tab order. */}
      <div className="plan-steps row">
        <button
          type="button"
          className="plan-step"
          aria-label={words.stepBack}
          title={words.stepBack}
          onClick={() => scratch.stepOver(-1)}
        >
          <ChevronLeft size="1.25em" />
        </button>
        <button
          type="button"
          className="plan-step"
          aria-label={words.stepForward}
          title={words.stepForward}
          onClick={() => scratch.stepOver(1)}
        >
          <ChevronRight size="1.25em" />
        </button>
        <button type="button" disabled={stop !== null} onClick={addStop}>
          {words.addStop}
        </button>
        <div className="plan-timeline">
          <Timeline {...timelineItems} onPress={(item) => goToStoryItem(scratch, item)} />
        </div>
      </div>
    </>
  );
}

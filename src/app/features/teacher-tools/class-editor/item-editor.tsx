import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { contentOfItem, type ClassItem } from '../../../../formats/class-document.js';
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
import type { ClassEditor } from './class-editor.js';
import { LivePicture } from './live-picture.js';
import { LogsFields } from './logs-fields.js';
import { editableStopsOf } from './scratch-item.js';
import { addStopAtPlayhead } from './stop-actions.js';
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

const isLesson = (item: ClassItem): boolean =>
  'lesson' in item || contentOfItem(item).document?.runDescription?.lesson !== undefined;

/** Shows the selected item. The components inside read the scratch store instead of the page's. */
export function ItemEditor({
  editor,
  item,
  scratch,
}: {
  readonly item: ClassItem;
  readonly editor: ClassEditor;
  readonly scratch: Raftarium;
}): Markup {
  const { root } = useApp();
  const { withoutStops, lessonNote } = useLocalizedCatalog(presenterWords).editor;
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
  const { problems, comparison } = scratch.store.getState();
  if (comparison !== null)
    return (
      <AppProvider value={app}>
        <LivePicture />
        <p className="class-editor-fields muted">{withoutStops}</p>
      </AppProvider>
    );
  if (!hasStops && !('logs' in item))
    return (
      <p className="class-editor-placeholder muted">
        {problems.map((problem) => formatFileProblem(problem, problemWords)).join(' ') ||
          (isLesson(item) ? lessonNote : withoutStops)}
      </p>
    );
  return (
    <AppProvider value={app}>
      <LivePicture />
      {'logs' in item ? <LogsFields editor={editor} item={item} /> : <StopEditor editor={editor} />}
    </AppProvider>
  );
}

function StopEditor({ editor }: { readonly editor: ClassEditor }): Markup {
  const { raftarium: scratch } = useApp();
  const words = useLocalizedCatalog(presenterWords).editor;
  const stop = useAppState(currentStop);
  const timelineItems = useTimelineItems();
  const fields = useRef<HTMLDivElement>(null);
  function addStop(): void {
    flushSync(() => addStopAtPlayhead(editor));
    fields.current?.querySelector('textarea')?.focus();
  }
  return (
    <>
      <StopStrip editor={editor} />
      <div className="class-editor-fields stack scrolling" ref={fields}>
        {stop === null ? (
          <p className="muted">{words.betweenStops}</p>
        ) : (
          <StopFields editor={editor} stop={stop} />
        )}
      </div>
      {/* The timeline has a button for each stop, so it comes last in the tab order. */}
      <div className="class-editor-steps row">
        <button
          type="button"
          className="class-editor-step"
          aria-label={words.stepBack}
          title={words.stepBack}
          onClick={() => scratch.stepOver(-1)}
        >
          <ChevronLeft size="1.25em" />
        </button>
        <button
          type="button"
          className="class-editor-step"
          aria-label={words.stepForward}
          title={words.stepForward}
          onClick={() => scratch.stepOver(1)}
        >
          <ChevronRight size="1.25em" />
        </button>
        <button type="button" disabled={stop !== null} onClick={addStop}>
          {words.addStop}
        </button>
        <div className="class-editor-timeline">
          <Timeline {...timelineItems} onPress={(item) => goToStoryItem(scratch, item)} />
        </div>
      </div>
    </>
  );
}

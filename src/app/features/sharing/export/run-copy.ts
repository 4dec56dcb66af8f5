/* The store from which pictures and clips are drawn. */
import { visibleLogSheet } from '../../../store/actions/log-sheet-actions.js';
import type { Preferences } from '../../../store/state/preferences.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';
import type { ClipFrame } from './clip-timing.js';
import type { PictureView } from './picture-content.js';
import { chosenPictureOf } from './scratch-page.js';

/** A copy of the run with its own playhead. */
export function copyRun(
  raftarium: Raftarium,
  {
    theme,
    language,
    subject: pictureView,
  }: Pick<Preferences, 'theme' | 'language'> & { readonly subject: PictureView },
): Raftarium {
  const state = raftarium.store.getState();
  const { preferences, causalChain, viewpoint, liveSource, comparison, tab, tool, modeStack } =
    state;
  // Unless the user has opened Inspect, a selection is only left over from a menu.
  const selection = state.baseTab === 'inspect' ? state.selection : null;
  const copy = createRaftarium(
    raftarium.run().origin,
    { ...preferences, theme, language },
    { lingersAtStops: pictureView === 'all', pausesAtEnd: pictureView === 'all' },
  );
  const { run, branch, playhead, runDescription } = raftarium.simulatedPosition();
  if (liveSource === null) copy.openRun(run, branch, playhead, runDescription);
  else copy.attachLiveSource({ ...liveSource, close() {} });
  const offsetMs = raftarium.playhead().time - copy.playhead().time;
  if (offsetMs !== 0) copy.seekBy(offsetMs);
  copy.store.setState({
    selection,
    causalChain,
    viewpoint,
    ...chosenPictureOf(state),
    comparison,
    describedMoment: state.describedMoment,
  });
  // The tool's handlers are not copied, because they act on the real page.
  if (tool?.name === 'lesson') {
    const { name, lessonProgress, shownTexts, headlineAt, worldAtStepStart, goal } = tool;
    copy.store.setState({
      tool: { name, lessonProgress, shownTexts, headlineAt, worldAtStepStart, goal },
      tab,
      modeStack,
    });
  }
  const logSheet = visibleLogSheet(raftarium.store.getState());
  if (logSheet !== null) copy.showLogSheet(logSheet);
  return copy;
}

/**
 * Moves a copy to a clip's frame. Unless that is a still, the copy counts as playing, so that its annotations and
 * headline match the clip's speed. It leaves any lesson, because a clip can outlast a lesson's step.
 */
export function showClipFrame(
  copy: Raftarium,
  { speed, isStill = false, highlightEvent, events = highlightEvent, ...position }: ClipFrame,
): void {
  if (events === undefined) copy.seekBy(position.time - copy.playhead().time);
  else copy.seekEvent(events);
  copy.store.setState({ speed, tool: null });
  copy.showAsPlaying(position);
  if (!isStill) return;
  const isAtEvent = position.time === copy.playhead().moment.world.time;
  // Between events, pause as the user does, which keeps a conclusion in the headline.
  if (!isAtEvent) return copy.togglePlayback();
  copy.pause();
  copy.explainAsStep();
}

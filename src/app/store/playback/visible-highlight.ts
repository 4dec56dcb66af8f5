import { factTrait } from '../../../core/history/fact-traits.js';
import {
  isTargetReferencedByText,
  type Highlight,
  type AnnotatedEvent,
  type DeletionAnnotation,
} from '../../../teaching/annotations/annotation-types.js';
import { lessonGoalOf, lessonToolOf, type AppState } from '../state/app-state.js';
import { currentLessonStep, partsHiddenByLesson } from '../modes/lesson-view.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';
import { nextStop } from './scenario-stops.js';

/** Returns whether playback pauses for highlight animations. It does not at high speeds, or for real servers. */
export const pausesForAnimations = ({ speed, liveSource }: AppState): boolean =>
  liveSource === null && animationTimeScaleAt(speed) > 0;

/**
 * Returns whether an event may be highlighted. Elections are not highlighted in a lesson that has not introduced them
 * yet.
 */
const isExplained = (state: AppState, { fact }: AnnotatedEvent): boolean =>
  isTargetReferencedByText(fact) ||
  factTrait(fact, 'topic') !== 'elections' ||
  !partsHiddenByLesson(state).includes('elections');

/** True for an event that a lesson's previous step has shown. Highlighting it again would make it look like a new one. */
const isFromEarlierStep = ({ tool }: AppState, { fact, after }: AnnotatedEvent): boolean =>
  !isTargetReferencedByText(fact) &&
  after.events <= (lessonToolOf(tool)?.worldAtStepStart?.().events ?? -1);

/**
 * Returns whether playback explains how an edited rule changed an event. A scenario explains this at its stops instead,
 * and fast playback leaves no time for it.
 */
export const explainsEditedRules = (state: AppState): boolean =>
  pausesForAnimations(state) && nextStop(state) === null && state.tool?.name !== 'lesson';

/**
 * Returns the real duration in ms of a highlight animation that takes `fullMs` at the default speed. It is halved if a
 * lesson hides the logs, as there is less to draw. It is doubled in a step that follows a leader's check.
 */
export function animationPauseMs(state: AppState, event: AnnotatedEvent, fullMs: number): number {
  if (!isExplained(state, event)) return 0;
  const hidesLogs = partsHiddenByLesson(state).includes('log');
  const followsCheck = currentLessonStep(state)?.picture?.marks?.includes('check');
  return fullMs * (hidesLogs ? 0.5 : followsCheck ? 2 : 1) * animationTimeScaleAt(state.speed);
}

/**
 * Returns the highlight to draw, or null. Nothing is highlighted while the cluster is shown from one server's
 * viewpoint. If playback does not pause for animations, only won elections and deleted entries are highlighted.
 */
export function visibleHighlight(state: AppState): Highlight | null {
  const { highlight, playing, viewpoint } = state;
  if (highlight === null || viewpoint !== null || !isExplained(state, highlight.latest))
    return null;
  // Before a goal's first move, the latest event is only a part of its setup.
  if (lessonGoalOf(state.tool)?.turn === null) return null;
  if (playing && (state.isHighlightSkipped || isFromEarlierStep(state, highlight.latest)))
    return null;
  if (!playing || pausesForAnimations(state)) return highlight;
  const staysAtSpeed = highlight.latest.annotations.some(
    (annotation) =>
      annotation.kind === 'strike' ||
      (annotation.kind === 'tally' && annotation.result === 'elected'),
  );
  return staysAtSpeed ? highlight : null;
}

/** Returns the deleted entries to draw. One server's view has none, because it cannot know them. */
export const visibleStruckOutEntries = ({
  struckOutEntries,
  viewpoint,
}: AppState): readonly DeletionAnnotation[] => (viewpoint === null ? struckOutEntries : []);

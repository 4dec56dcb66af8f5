/*
 * The subject is what the text on the screen is about. The cluster and the logs give it words and room first.
 * Everything else keeps its shape and colour, but has no words.
 *
 * The subject comes from the highlight, and from the author's `picture` or the facts behind the run's own headline.
 * Wording never hides anything.
 */
import type { NodeId } from '../../../core/raft/node.js';
import { listFinalSettings } from '../../../teaching/story/staged-settings.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { visibleHighlight } from '../../store/playback/visible-highlight.js';
import type { AppState } from '../../store/state/app-state.js';
import { authoredSubjectOf } from './authored-subject.js';
import { headlineSubjectOf, type TextSubject } from './headline-subject.js';
import { logSubjectOf, type LogSubject } from './log-subject.js';

/** The subject's messages are in `message-subject.ts`, because the animation loop reads them without React. */
export interface Subject extends LogSubject, Pick<TextSubject, 'keepsClients'> {
  readonly servers: readonly NodeId[];
  /** True if every server shows its countdown in words. */
  readonly hasCountdowns: boolean;
}

/** True at a generated stop whose text gives the values to which timers were set. */
const isAtTimerStop = (state: AppState): boolean =>
  currentStop(state)?.explains !== undefined &&
  listFinalSettings(state.moment).some(({ kind }) => kind === 'timer-set');

export function subjectOf(state: AppState): Subject {
  const highlight = visibleHighlight(state);
  const ofText = authoredSubjectOf(state) ?? headlineSubjectOf(state);
  return {
    servers: highlight?.highlightedServers ?? [],
    hasCountdowns: ofText.marks.includes('countdowns') || isAtTimerStop(state),
    keepsClients: ofText.keepsClients,
    ...logSubjectOf(ofText, highlight, state),
  };
}

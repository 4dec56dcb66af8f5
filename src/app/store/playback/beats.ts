import { factTrait } from '../../../core/history/fact-traits.js';
import {
  isNamedSubject,
  type Beat,
  type MarkedEvent,
  type StrikeMark,
} from '../../../teaching/marks/mark-types.js';
import type { AppState } from '../app-state.js';
import { partsHiddenByLesson } from '../modes/lesson-view.js';
import { beatScaleAt } from './playback-speeds.js';
import { nextStop } from './scenario-stops.js';

/** Real time to read what a server did through an edit, and what it would do without it. */
const DEVIATION_MS = 10_000;

/** True if the clock of a playing run stands still for beats. Real servers do not wait. */
export const hasBeats = ({ speed, liveSource }: AppState): boolean =>
  liveSource === null && beatScaleAt(speed) > 0;

/** False for an election in a lesson that has not introduced them. */
const isExplained = (state: AppState, { fact }: MarkedEvent): boolean =>
  isNamedSubject(fact) ||
  factTrait(fact, 'topic') !== 'elections' ||
  !partsHiddenByLesson(state).includes('elections');

/** True if a playing run waits to explain an event's deviation. A scenario leaves that to its stops. */
export const waitsForDeviation = (state: AppState, event: MarkedEvent | undefined): boolean =>
  event?.isDecisive === true && nextStop(state) === null && state.tool?.name !== 'lesson';

/** The real time in ms of an event's beat that takes `fullMs` at the default speed. Without logs, a lesson has little to draw. */
export function beatMsOnPage(state: AppState, event: MarkedEvent, fullMs: number): number {
  if (!isExplained(state, event)) return 0;
  if (fullMs > 0 && waitsForDeviation(state, event)) return DEVIATION_MS * beatScaleAt(state.speed);
  const hidesLogs = partsHiddenByLesson(state).includes('log');
  return (hidesLogs ? fullMs / 2 : fullMs) * beatScaleAt(state.speed);
}

/** The beat to draw. One server's view has none, and a clock that never waits leaves time only for tallies and strikes. */
export function visibleBeat(state: AppState): Beat | null {
  const { beat, playing, viewpoint } = state;
  if (beat === null || viewpoint !== null || !isExplained(state, beat.latest)) return null;
  if (playing && state.isBeatSkipped) return null;
  if (!playing || hasBeats(state)) return beat;
  const staysAtSpeed = beat.latest.marks.some(
    (mark) => mark.kind === 'strike' || (mark.kind === 'tally' && mark.result === 'elected'),
  );
  return staysAtSpeed ? beat : null;
}

export const visibleStrikes = ({ strikes, viewpoint }: AppState): readonly StrikeMark[] =>
  viewpoint === null ? strikes : [];

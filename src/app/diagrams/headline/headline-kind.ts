import { predictionStateOf, type AppState } from '../../store/state/app-state.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { visibleSenderNote } from '../../store/actions/view-actions.js';
import {
  followsLessonStep,
  hidesRunHeadlines,
  isTeachersStepPlaying,
} from '../../store/modes/lesson-view.js';
import { isUnscriptedPanic } from '../../store/playback/unscripted-panic.js';

export type HeadlineKind = ReturnType<typeof chooseHeadlineKind>;

/** Chooses what the headline area shows. The conditions are checked in order of priority. */
export function chooseHeadlineKind(state: AppState) {
  const { loadProgress, problems, loadNotes, moment, tool, viewpoint, causalChain } = state;
  if (loadProgress !== null) return 'load-progress';
  if (problems.length > 0) return 'load-problems';
  if (loadNotes !== null) return 'load-warnings';
  if (visibleSenderNote(state) !== null) return 'sender-note';
  const slide = state.activeClass?.slideAt(state);
  if (slide === 'end') return 'class-slide';
  const isInvestigating = viewpoint !== null || causalChain !== null;
  if (tool?.name === 'lesson' && hidesRunHeadlines(state) && !isInvestigating) return 'lesson';
  const stop = currentStop(state);
  // A scenario stop takes priority over a safety violation, because its author's text explains the violation.
  if ((stop?.title ?? stop?.why) !== undefined && !isInvestigating) return 'stop';
  if (moment.safety.violations.some(({ event }) => event === moment.world.events)) return 'broken';
  if (tool?.name === 'partition') return 'tool';
  const pending = predictionStateOf(tool)?.pending;
  if (pending?.answer === null && pending.moment === moment) return 'question';
  if (viewpoint !== null) return 'node-view';
  if (causalChain?.entry?.events === moment.world.events) return 'entry';
  if (moment.safety.violations.length > 0) return stop?.explains ? 'stop' : 'broken';
  if (tool?.name === 'members') return 'members';
  if (!state.playing && isUnscriptedPanic(state, moment)) return 'broken';
  if (followsLessonStep(state) && !isInvestigating)
    return isTeachersStepPlaying(state) === true ? 'run' : 'lesson';
  if (slide === 'title') return 'description';
  if (stop !== null && stop.place !== 'start') return 'stop';
  const isAtDescription = state.describedMoment === moment && state.lastStop === null;
  const isAtStart = stop !== null || isAtDescription;
  if (isAtStart && !state.playing && tool === null) return 'description';
  return state.showsGreeting && tool?.name !== 'by-hand' ? 'greeting' : 'run';
}

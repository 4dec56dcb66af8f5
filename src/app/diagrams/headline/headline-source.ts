/*
 * Decides what the headline is about, without any words. The text, the subject, the strip, pictures, the lecturer's
 * window, announcements and embeds all read this one answer.
 */
import type { DemonstrationEnd } from '../../../teaching/bug-lab/demonstration-end.js';
import type { RecentDeviation } from '../../../teaching/episodes/recent-deviation.js';
import type { RecordingFinding } from '../../../teaching/scenarios/run-description.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { QuietSummary } from '../../../teaching/spans/quiet-summary.js';
import type { SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentStop, showsEventsOfStop } from '../../store/playback/scenario-stops.js';
import { editedStopToKeep, stopToHintAt } from '../../store/playback/stop-hint.js';
import { currentEpisode } from '../../store/state/current-episode.js';
import { explainsEditedRules } from '../../store/playback/visible-highlight.js';
import { visibleSenderNote } from '../../store/actions/view-actions.js';
import {
  followsLessonStep,
  hidesRunHeadlines,
  isTeachersStepPlaying,
} from '../../store/modes/lesson-view.js';
import {
  isAtDemonstrationEnd,
  reachedDemonstrationEnd,
} from '../../store/playback/reached-demonstration-end.js';
import { isUnscriptedPanic } from '../../store/playback/unscripted-panic.js';
import { isAtCounterexampleStart } from './counterexample-headline.js';
import { currentFinding } from './finding-headline.js';
import { findLeaderAttemptStatus, type LeaderAttemptStatus } from './leader-attempt-headline.js';
import { latestLoggedFact } from './logged-headline.js';
import { isAtMoment } from '../../store/state/moment-id.js';
import { predictionAtPlayhead } from '../../store/state/prediction-at-playhead.js';

export interface HeadlineSource {
  /** What the headline area shows: a notice, a tool, an author's text, or the run's own headline. */
  readonly kind: HeadlineKind;
  /** What the run's own headline says instead of describing its events, or null. */
  readonly remark: HeadlineRemark | null;
  readonly events: HeadlineEvents;
}

export type HeadlineKind = ReturnType<typeof chooseKind>;

/** While playing, the headline follows an episode. While paused, it explains the move that led there. */
export type HeadlineEvents =
  | { readonly kind: 'episode' | 'between-events' }
  | { readonly kind: 'fold'; readonly skipped: QuietSummary }
  | { readonly kind: 'span'; readonly span: SpanSummary };

export type HeadlineRemark =
  | { readonly kind: 'greeting' | 'logged' | 'counterexample' }
  | { readonly kind: 'demonstration-end'; readonly end: DemonstrationEnd }
  | { readonly kind: 'deviation'; readonly step: RecentDeviation }
  | { readonly kind: 'finding'; readonly finding: RecordingFinding }
  | { readonly kind: 'make-leader'; readonly status: LeaderAttemptStatus }
  | { readonly kind: 'edited-stop' | 'hint'; readonly stop: StoryStop };

/** Many components and the animation loop ask about the same state. */
const cache = new WeakMap<AppState, HeadlineSource>();

export function headlineSourceOf(state: AppState): HeadlineSource {
  let source = cache.get(state);
  if (source === undefined) {
    const events = chooseEvents(state);
    const kind = chooseKind(state);
    const remark = chooseRemark(state, events);
    // A finding replaces the report of a violation, because it names the step that was wrong.
    source = {
      kind: kind === 'broken' && remark?.kind === 'finding' ? 'run' : kind,
      remark,
      events,
    };
    cache.set(state, source);
  }
  return source;
}

export const headlineKindOf = (state: AppState): HeadlineKind => headlineSourceOf(state).kind;

/** Returns true if the headline area shows a recording's finding. */
export function showsFinding(state: AppState): boolean {
  const { kind, remark } = headlineSourceOf(state);
  return kind === 'run' && remark?.kind === 'finding';
}

function chooseEvents(state: AppState): HeadlineEvents {
  const { playing, keepsConclusion, skipped, span } = state;
  if ((playing || keepsConclusion) && !showsEventsOfStop(state)) return { kind: 'episode' };
  if (skipped !== null) return { kind: 'fold', skipped };
  return span === null ? { kind: 'between-events' } : { kind: 'span', span };
}

function chooseRemark(state: AppState, events: HeadlineEvents): HeadlineRemark | null {
  if (state.showsGreeting) return { kind: 'greeting' };
  const finding = currentFinding(state);
  if (finding !== null) return { kind: 'finding', finding };
  if (latestLoggedFact(state.moment) !== null) return { kind: 'logged' };
  if (isAtCounterexampleStart(state)) return { kind: 'counterexample' };
  const end = state.playing ? null : reachedDemonstrationEnd(state, state.moment);
  if (end?.event === state.moment.world.events) return { kind: 'demonstration-end', end };
  const status = findLeaderAttemptStatus(state);
  if (status !== null) return { kind: 'make-leader', status };
  if (events.kind !== 'episode') return null;
  const step = explainsEditedRules(state) && !state.isAtStop ? deviationToTell(state) : null;
  if (step !== null) return { kind: 'deviation', step };
  const edited = editedStopToKeep(state);
  if (edited !== null) return { kind: 'edited-stop', stop: edited };
  const next = stopToHintAt(state);
  return next && { kind: 'hint', stop: next };
}

/** A repeated deviation is no news, unless playback pauses at it because it leads to a violation. */
function deviationToTell(state: AppState): RecentDeviation | null {
  const { moment, highlight, isAnimatingHighlight } = state;
  const { world, deviations } = moment;
  const decisive = isAnimatingHighlight && highlight?.latest.isDecisive ? deviations.current : null;
  return (
    currentEpisode(state).deviation ??
    (decisive && { event: world.events, deviation: decisive, facts: world.event.facts })
  );
}

/** The conditions are checked in order of priority. */
function chooseKind(state: AppState) {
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
  if (predictionAtPlayhead(state)?.answer === null) return 'question';
  if (viewpoint !== null) return 'node-view';
  if (causalChain?.entry?.events === moment.world.events) return 'entry';
  if (moment.safety.violations.length > 0) return stop?.explains ? 'stop' : 'broken';
  if (tool?.name === 'members') return 'members';
  const showsHarm = isUnscriptedPanic(state, moment) || isAtDemonstrationEnd(state, moment);
  if (!state.playing && showsHarm) return 'broken';
  if (followsLessonStep(state) && !isInvestigating)
    return isTeachersStepPlaying(state) === true ? 'run' : 'lesson';
  if (slide === 'title') return 'description';
  if (stop !== null && stop.place !== 'start') return 'stop';
  const isAtDescription = isAtMoment(state, state.describedMoment) && state.lastStop === null;
  // A counterexample has stops, but no description.
  const isAtStart = (stop !== null && state.runDescription !== null) || isAtDescription;
  if (isAtStart && !state.playing && tool === null) return 'description';
  return state.showsGreeting && tool?.name !== 'by-hand' ? 'greeting' : 'run';
}

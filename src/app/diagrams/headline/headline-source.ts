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
import { isInClass } from '../../store/modes/class-item.js';
import { isUnscriptedPanic } from '../../store/playback/unscripted-panic.js';
import { isAtCounterexampleStart } from './counterexample-headline.js';
import { currentFinding } from './finding-headline.js';
import { findLeaderAttemptStatus, type LeaderAttemptStatus } from './leader-attempt-headline.js';
import { latestLoggedFact } from './logged-headline.js';
import { isAtMoment } from '../../store/state/moment-id.js';
import { predictionAtPlayhead } from '../../store/state/prediction-at-playhead.js';

/** A notice, a tool or an author's text that takes the place of the run's own headline. */
type CoverName =
  | ('load-progress' | 'load-problems' | 'load-warnings' | 'sender-note')
  | ('tool' | 'members' | 'question' | 'node-view' | 'entry' | 'broken')
  | ('class-slide' | 'lesson' | 'stop' | 'description' | 'greeting');

/** What the headline area shows. */
export type HeadlineKind = CoverName | 'run';

/** What the run's own headline is about. */
export type HeadlineSource =
  | { readonly kind: 'greeting' | 'logged' | 'counterexample' }
  | { readonly kind: 'finding'; readonly finding: RecordingFinding }
  | { readonly kind: 'demonstration-end'; readonly end: DemonstrationEnd }
  | { readonly kind: 'make-leader'; readonly status: LeaderAttemptStatus }
  | { readonly kind: 'deviation'; readonly step: RecentDeviation }
  | { readonly kind: 'edited-stop' | 'hint'; readonly stop: StoryStop }
  | { readonly kind: 'fold'; readonly skipped: QuietSummary }
  | { readonly kind: 'span'; readonly span: SpanSummary }
  | { readonly kind: 'episode' | 'cycle' | 'between-events' };

type Candidate = HeadlineSource | { readonly kind: 'cover'; readonly name: CoverName };

const cover = (name: CoverName): Candidate => ({ kind: 'cover', name });

/**
 * Lists what the headline could be about, in order of priority. The page shows the first entry. Announcements and
 * pictures need the run's own headline even while it is covered, so they take the first entry that is not a cover.
 */
function* listHeadlineSources(state: AppState): Generator<Candidate, void> {
  const { moment, playing, tool, viewpoint, causalChain, recap, span } = state;
  if (state.loadProgress !== null) yield cover('load-progress');
  if (state.problems.length > 0) yield cover('load-problems');
  if (state.loadNotes !== null) yield cover('load-warnings');
  if (visibleSenderNote(state) !== null) yield cover('sender-note');

  const slide = state.activeClass?.slideAt(state);
  if (slide === 'end') yield cover('class-slide');
  const isInvestigating = viewpoint !== null || causalChain !== null;
  if (tool?.name === 'lesson' && hidesRunHeadlines(state) && !isInvestigating)
    yield cover('lesson');
  const stop = currentStop(state);
  // A scenario stop takes priority over a safety violation, because its author's text explains the violation.
  if ((stop?.title ?? stop?.why) !== undefined && !isInvestigating) yield cover('stop');

  const { violations } = moment.safety;
  const finding = currentFinding(state);
  // A recording's finding replaces the report of a violation, because it names the step that was wrong.
  const harm: Candidate = finding === null ? cover('broken') : { kind: 'finding', finding };
  if (violations.some(({ event }) => event === moment.world.events)) yield harm;
  if (tool?.name === 'partition') yield cover('tool');
  if (predictionAtPlayhead(state)?.answer === null) yield cover('question');
  if (viewpoint !== null) yield cover('node-view');
  if (causalChain?.entry?.events === moment.world.events) yield cover('entry');
  if (violations.length > 0) yield stop?.explains ? cover('stop') : harm;
  if (tool?.name === 'members') yield cover('members');
  if (!playing && (isUnscriptedPanic(state, moment) || isAtDemonstrationEnd(state, moment)))
    yield harm;

  if (followsLessonStep(state) && !isInvestigating) {
    if (isTeachersStepPlaying(state) !== true) yield cover('lesson');
  } else {
    if (slide === 'title') yield cover('description');
    if (stop !== null && stop.place !== 'start') yield cover('stop');
    if (!playing && tool === null && isAtDescription(state)) yield cover('description');
    if (state.showsGreeting && tool?.name !== 'by-hand') yield cover('greeting');
  }

  if (state.showsGreeting) yield { kind: 'greeting' };
  if (finding !== null) yield { kind: 'finding', finding };
  if (latestLoggedFact(moment) !== null) yield { kind: 'logged' };
  if (isAtCounterexampleStart(state)) yield { kind: 'counterexample' };
  const end = playing ? null : reachedDemonstrationEnd(state, moment);
  if (end?.event === moment.world.events) yield { kind: 'demonstration-end', end };
  const status = findLeaderAttemptStatus(state);
  if (status !== null) yield { kind: 'make-leader', status };

  if (followsEpisode(state)) {
    const step = explainsEditedRules(state) && !state.isAtStop ? deviationToTell(state) : null;
    if (step !== null) yield { kind: 'deviation', step };
    const edited = editedStopToKeep(state);
    if (edited !== null) yield { kind: 'edited-stop', stop: edited };
    const next = stopToHintAt(state);
    if (next !== null) yield { kind: 'hint', stop: next };
    yield { kind: 'episode' };
  }
  if (recap !== null && recap.kind !== 'conclusion') yield recap;
  if (span !== null) yield { kind: 'span', span };
}

interface HeadlineChoice {
  readonly kind: HeadlineKind;
  readonly source: HeadlineSource;
}

function chooseHeadline(state: AppState): HeadlineChoice {
  let kind: HeadlineKind = 'run';
  for (const source of listHeadlineSources(state)) {
    if (source.kind !== 'cover') return { kind, source };
    if (kind === 'run') kind = source.name;
  }
  return { kind, source: { kind: 'between-events' } };
}

/** Many components and the animation loop ask about the same state. */
const cache = new WeakMap<AppState, HeadlineChoice>();

function choiceOf(state: AppState): HeadlineChoice {
  const choice = cache.get(state) ?? chooseHeadline(state);
  cache.set(state, choice);
  return choice;
}

export const headlineKindOf = (state: AppState): HeadlineKind => choiceOf(state).kind;

/** Returns what the run's own headline is about, whether or not it is covered. */
export const headlineSourceOf = (state: AppState): HeadlineSource => choiceOf(state).source;

/** Returns true if the headline area shows a recording's finding. */
export const showsFinding = (state: AppState): boolean =>
  headlineKindOf(state) === 'run' && headlineSourceOf(state).kind === 'finding';

/** Returns true if an explanation must be shown whole, because it is a lecturer's own slide and a clicker cannot open Why?. */
export const showsWholeExplanation = (state: AppState): boolean =>
  isInClass(state) && state.runDescription?.name == null;

/** While playing, the page follows an episode. While paused, it explains the move that led there. */
export const followsEpisode = (state: AppState): boolean =>
  (state.playing || state.recap?.kind === 'conclusion') && !showsEventsOfStop(state);

/** Returns the events that the picture and the announcements explain, even if the headline is about something else. */
export const explainedSpanOf = (state: AppState): SpanSummary | null =>
  followsEpisode(state) || state.recap?.kind === 'fold' ? null : state.span;

/** A counterexample has stops, but no description. */
const isAtDescription = (state: AppState): boolean =>
  (currentStop(state) !== null && state.runDescription !== null) ||
  (isAtMoment(state, state.describedMoment) && state.lastStop === null);

/** A repeated deviation is no news, unless playback pauses at it because it leads to a violation. */
function deviationToTell(state: AppState): RecentDeviation | null {
  const { moment, highlight, isAnimatingHighlight } = state;
  const { world, deviations } = moment;
  const decisive = isAnimatingHighlight && highlight?.latest.isDecisive ? deviations.current : null;
  return (
    currentEpisode(state).deviation ??
    (decisive && { event: world.events, deviation: decisive, world })
  );
}

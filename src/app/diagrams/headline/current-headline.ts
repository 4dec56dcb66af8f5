import { type World } from '../../../core/simulation/world.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatHeadline, joinSentences } from '../../../i18n/phrases.js';
import type { GreetingStep } from '../../../teaching/episodes/greeting-step.js';
import { findLeaderCycle } from '../../../teaching/episodes/leader-cycle.js';
import type { RecentDeviation } from '../../../teaching/episodes/recent-deviation.js';
import { chooseReason, firstReason } from '../../../teaching/headline/choose-reason.js';
import { choosePlayingSubject } from '../../../teaching/headline/playing-subject.js';
import { listApplyingReasons } from '../../../teaching/headline/reasons/applying-reasons.js';
import { listSideDeviationReasons } from '../../../teaching/headline/reasons/bug-reasons.js';
import {
  chooseDeviationSubject,
  chooseEventSubject,
  chooseStepSubject,
} from '../../../teaching/headline/step-subject.js';
import type { SubjectAtMoment } from '../../../teaching/headline/subject.js';
import type { Reason } from '../../../teaching/headline/subject-reasons.js';
import { logViewOf } from '../../store/modes/authored-picture.js';
import { skippedByStep, type AppState } from '../../store/state/app-state.js';
import { pausesForAnimations } from '../../store/playback/visible-highlight.js';
import { currentEpisode, currentGreetingStep } from '../../store/state/current-episode.js';
import { differOnlyInAnimatedParts } from '../../store/playback/redraw-throttle.js';
import { hintHeadline, typedTextOfStop } from '../../store/playback/stop-hint.js';
import { counterexampleHeadline, demonstrationEndHeadline } from './counterexample-headline.js';
import { findingHeadline } from './finding-headline.js';
import { formatSubject, type HeadlineContent } from './headline-content.js';
import { headlineSourceOf } from './headline-source.js';
import { leaderAttemptHeadline } from './leader-attempt-headline.js';
import { loggedHeadline } from './logged-headline.js';
import { skippedHeadline } from './quiet-headline.js';
import { findCycleSubject } from '../../../teaching/headline/cycle-subject.js';

/** The headline and the announcements both ask for the headline of the same state. */
const headlineCache = new WeakMap<AppState, readonly [Words, HeadlineContent]>();

/** Returns the run's own headline, whether or not the headline area shows it. */
export function currentHeadline(state: AppState, words: Words): HeadlineContent {
  const [cachedWords, cached] = headlineCache.get(state) ?? [];
  const headline = (cachedWords === words && cached) || formatHeadlineOf(state, words);
  headlineCache.set(state, [words, headline]);
  return headline;
}

function formatHeadlineOf(state: AppState, words: Words): HeadlineContent {
  const { moment, playing } = state;
  const source = headlineSourceOf(state);
  switch (source.kind) {
    case 'greeting':
      return greetingHeadline(currentGreetingStep(state)!, playing, words);
    case 'finding':
      return findingHeadline(source.finding, words.language);
    case 'logged':
      return loggedHeadline(moment, words, playing ? undefined : skippedByStep(state)?.ms)!;
    case 'counterexample':
      return counterexampleHeadline(moment.world, words);
    case 'demonstration-end':
      return demonstrationEndHeadline(source.end, state.moment, words);
    case 'make-leader':
      return leaderAttemptHeadline(source.status, state, words);
    case 'deviation':
      return deviationHeadline(source.step, state, words);
    case 'edited-stop':
      return typedTextOfStop(source.stop, words.language);
    case 'hint':
      return hintHeadline(source.stop, words.language);
    case 'fold':
      return withRestNote(skippedHeadline(source.skipped, words), state, words);
    case 'episode':
    case 'cycle':
    case 'span':
    case 'between-events': {
      const chosen = currentSubjectOf(state)!;
      const reason = chooseShownReason(chosen, state);
      const headline = formatSubject(chosen, words, state.cellsShowCommands, reason);
      return withRestNote(headline, state, words);
    }
  }
}

/** With Values open, a step names the value that followers change. A saved stop keeps its text in every view. */
function chooseShownReason({ subject, moment }: SubjectAtMoment, state: AppState): Reason | null {
  const own = chooseReason(subject, moment);
  const source = headlineSourceOf(state);
  if (source.kind !== 'span' || state.isAtStop || logViewOf(state) !== 'values') return own;
  const events = source.span.subject?.events ?? [];
  return firstReason(listApplyingReasons(events, own?.kind, state.moment.world), moment) ?? own;
}

function withRestNote(headline: HeadlineContent, state: AppState, words: Words): HeadlineContent {
  if (!state.isAtRest || state.playing) return headline;
  return {
    ...headline,
    why: joinSentences(words.facts, [headline.why ?? '', words.headline.quiet.atRest]),
  };
}

/** Returns the subject of the run's own headline, or null if its source has a text of its own. */
export function currentSubjectOf(state: AppState): SubjectAtMoment | null {
  const { moment } = state;
  const source = headlineSourceOf(state);
  if (source.kind === 'span') return chooseStepSubject(source.span);
  if (source.kind === 'cycle') return { subject: findCycleSubject(moment)!, moment };
  if (source.kind === 'between-events') return { subject: chooseEventSubject(moment, []), moment };
  if (source.kind !== 'episode') return null;
  const report = currentEpisode(state);
  return {
    subject: choosePlayingSubject(report, !pausesForAnimations(state)),
    moment: report.moment,
  };
}

/** A repeated deviation leaves the title alone, which would otherwise have to come back afterwards. */
function deviationHeadline(
  { deviation, world }: RecentDeviation,
  state: AppState,
  words: Words,
): HeadlineContent {
  const { moment } = state;
  if (!deviation.isRepeat)
    return formatSubject(
      { subject: chooseDeviationSubject(deviation, world, moment), moment },
      words,
    );
  const subject = choosePlayingSubject(currentEpisode(state), false);
  return formatSubject(
    { subject, moment },
    words,
    true,
    firstReason(listSideDeviationReasons(deviation), moment),
  );
}

function greetingHeadline(step: GreetingStep, playing: boolean, words: Words): HeadlineContent {
  const { story, pressPlay } = words.greeting;
  const { title, why = '' } = formatHeadline(story, greetingPhrases(step));
  const waitsForVisitor = step.kind === 'question' || step.kind === 'answer';
  return {
    title,
    why: playing || waitsForVisitor ? why : `${pressPlay}${story.grammar.gap}${why}`,
  };
}

/** Returns the world after the main event of a paused headline, or null if the headline describes no event. */
export const worldAfterHeadlineEvent = ({ span }: AppState): World | null =>
  span?.subject?.events.at(-1)?.after ?? null;

const HEADLINE_FIELDS = [
  'speed',
  'isAnimatingHighlight',
  'lastStop',
  'isAtStop',
  'tool',
  'leaderAttempt',
  'showsGreeting',
  'cellsShowCommands',
] as const;

/** Returns true if a playing run's headline cannot have changed. This avoids recomputing it for every heartbeat. */
export const hasSameHeadline = (before: AppState, now: AppState): boolean =>
  before.playing &&
  now.playing &&
  HEADLINE_FIELDS.every((field) => before[field] === now[field]) &&
  differOnlyInAnimatedParts(before.moment, now.moment) &&
  // A cycle of leaders ends without an event, when its last leader has stayed long enough.
  (before.moment === now.moment || isInCycle(before) === isInCycle(now));

const isInCycle = ({ moment }: AppState): boolean => findLeaderCycle(moment) !== null;

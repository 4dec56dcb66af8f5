import { axisOf } from '../../../core/history/run-axis.js';
import { namesEachChoice, changeTitle } from '../../../i18n/describe/subject-titles.js';
import type { AnnouncementWords } from '../../../i18n/en/screen-reader-announcements.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatFactTitle } from '../../../i18n/format-headlines.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import { visibleClientRequests } from '../../../core/history/tracked-client-requests.js';
import { currentPageMode, countActivePageModes } from '../../store/modes/page-modes.js';
import { formatSpeed } from '../../store/state/playback-speeds.js';
import type { AppState, UndoableAction } from '../../store/state/app-state.js';
import { joinSentences } from '../../ui/screen-reader-announcer.js';
import { isOnDetour } from '../../store/modes/detour.js';
import { isNarratedByLesson } from '../../store/modes/lesson-view.js';
import { pageModeLabel } from '../../ui/page-mode-label.js';
import { formatMs } from '../../ui/formatting.js';
import { currentHeadline, hasSameHeadline } from './current-headline.js';
import { formatSubject, headlineForMoment } from './headline-content.js';
import { userActionLabel } from '../../ui/user-action-label.js';
import { mainViewOf } from '../../store/modes/authored-picture.js';
import { explainedSpanOf } from './headline-source.js';
import { chooseStepSubject } from '../../../teaching/headline/step-subject.js';

/** The page's texts, and those for screen readers only. */
export type ScreenReaderWords = Words & { readonly aloud: AnnouncementWords };

/**
 * Returns the screen reader text after a seek or a pause, which describes the new moment. During playback, it describes
 * only the user's own actions. Returns null if nothing is new, or an empty string to cancel a pending announcement.
 */
export function describeMomentChange(now: AppState, before: AppState, words: Words): string | null {
  const { moment, playing } = now;
  const hasMoved = moment !== before.moment;
  // On a lesson's own branch, the latest action may be the teacher's.
  const isUserAction =
    hasMoved && isAtUserAction(now) && (isOnDetour(now) || !isNarratedByLesson(now));
  // Stay silent while a lesson narrates. When the narration begins, cancel any pending announcement, because a lesson
  // step's run opens shortly before the step itself.
  if (isNarratedByLesson(now) && !isUserAction) return isNarratedByLesson(before) ? null : '';
  // During playback, only the user's own actions are announced immediately.
  const shouldAnnounce = playing ? isUserAction : hasMoved || playing !== before.playing;
  if (!shouldAnnounce) return null;
  if (playing)
    return describeNewHeadline(before, now, words) ?? headlineForMoment(moment, words).title;
  const { title, why = '' } = currentHeadline(now, words);
  const text = joinSentences([title, why, ...describeOtherDecisions(now, words)]);
  return words.headline.at(formatMs(moment.world.time), [text]);
}

/** Says what the servers did in a step besides what its title says, which sighted users see in the picture. */
export function describeOtherDecisions(state: AppState, words: Words): readonly string[] {
  const span = explainedSpanOf(state);
  if (span === null) return [];
  const { subject, otherChanges } = span;
  const choices = subject === null || namesEachChoice(subject.changes) ? [] : subject.changes;
  return [
    ...(state.recap?.kind === 'cycle' ? [formatSubject(chooseStepSubject(span), words).title] : []),
    ...[...choices, ...otherChanges].map((change) =>
      formatPhrase(words.facts, changeTitle(change)),
    ),
  ];
}

/** The parts of a playing run's headline that have changed; null if none has. */
export function describeNewHeadline(before: AppState, now: AppState, words: Words): string | null {
  if (isNarratedByLesson(now) || hasSameHeadline(before, now)) return null;
  const [old, { title, why }] = [currentHeadline(before, words), currentHeadline(now, words)];
  // Treat the title as new when playback leaves a scenario stop, because the title was hidden during the stop.
  const hasLeftStop = before.isAtStop && !now.isAtStop;
  const isNewTitle = title !== old.title || hasLeftStop;
  if (now.isAtStop || (!isNewTitle && why === old.why)) return null;
  return joinSentences([isNewTitle ? title : [], why ?? []].flat()) || null;
}

/** Returns true if the last event is the user's latest action, as opposed to a scenario's scripted command. */
const isAtUserAction = ({ branch, moment }: AppState) =>
  branch.actions.at(-1)?.after === moment.world.events - 1;

/** Names the action that was just undone or redone; null if there is none. */
export function describeUndoOrRedo(
  { undoHistory: now }: AppState,
  { undoHistory: before }: AppState,
  words: ScreenReaderWords,
): string | null {
  const { aloud } = words;
  const nameOf = ({ name }: UndoableAction): string => userActionLabel(name, words);
  const [done, undone] = [now.done.at(-1), now.undone.at(-1)];
  if (undone !== undefined && undone.before === before.done.at(-1)?.before)
    return aloud.undone(nameOf(undone));
  return done !== undefined && done === before.undone.at(-1) ? aloud.redone(nameOf(done)) : null;
}

/** Describes what a keyboard shortcut changed. Controls do not need this, because they announce their own state. */
export function describeShortcutEffects(
  now: AppState,
  before: AppState,
  words: ScreenReaderWords,
): readonly string[] {
  const { aloud, tabs } = words;
  const { skipQuiet } = now.preferences;
  return [
    now.playing && !before.playing && now.tool?.name !== 'lesson' && aloud.playing,
    now.speed !== before.speed && aloud.speed(formatSpeed(now.speed)),
    // Selecting something also opens Inspect. Naming the tab would suggest that the focus is there.
    now.tab !== before.tab && now.selection === before.selection && `${tabs[now.tab]}.`,
    skipQuiet !== before.preferences.skipQuiet && aloud.state(aloud.skipQuiet, skipQuiet),
    hasHighlight(before) && !hasHighlight(now) && aloud.none,
    now.timeWindow !== before.timeWindow &&
      aloud.timeline(
        formatMs(axisOf(now.branch).pointAt(now.timeWindow?.[0] ?? 0).at),
        formatMs(
          now.timeWindow
            ? axisOf(now.branch).pointAt(now.timeWindow[1]).at
            : now.branch.tip.world.time,
        ),
      ),
  ].filter((sentence) => typeof sentence === 'string');
}

/** Describes a change of view or sheet, and any mode that the page has entered or left. */
export function describeViewAndModeChanges(
  now: AppState,
  before: AppState,
  words: ScreenReaderWords,
): readonly string[] {
  const { aloud, view, sheets } = words;
  const [depth, depthBefore] = [countActivePageModes(now), countActivePageModes(before)];
  return [
    mainViewOf(now) !== mainViewOf(before) && `${view.names[mainViewOf(now)]}.`,
    now.sheet !== before.sheet && now.sheet !== null && aloud.opened(sheets[now.sheet]),
    now.sheet === null && before.sheet !== null && aloud.closed(sheets[before.sheet]),
    depth > depthBefore && isAnnounced(now) && aloud.state(pageModeLabel(now, words) ?? '', true),
    depth < depthBefore &&
      isAnnounced(before) &&
      aloud.state(pageModeLabel(before, words) ?? '', false),
    depth === 0 && depthBefore > 0 && before.runDescription !== null && aloud.freePlay,
  ].filter((sentence) => typeof sentence === 'string');
}

/**
 * Returns true if entering or leaving the current mode needs an announcement. Sheets have their own sentences, and
 * scenarios and detours announce themselves.
 */
function isAnnounced(state: AppState): boolean {
  const mode = currentPageMode(state);
  return mode !== 'sheet' && mode !== 'content' && mode !== 'detour';
}

const hasHighlight = ({ selection, causalChain }: AppState) =>
  selection !== null || causalChain !== null;

/** Describes a new reply to the user's request, or returns null if none has arrived since `before`. */
export function describeNewClientReply(
  before: AppState,
  { clientRequest, moment }: AppState,
  words: Words,
): string | null {
  if (clientRequest?.answer == null || clientRequest === before.clientRequest) return null;
  const fact = { kind: 'client-answered', ...clientRequest, answer: clientRequest.answer } as const;
  const reply = `${clientRequest.command}: ${formatFactTitle(words.facts, fact)}`;
  const ms = visibleClientRequests(moment).find(({ call }) => call === fact.call)?.end?.ms;
  return ms === undefined ? reply : joinSentences([reply, words.clientStatus.tookSentence(ms)]);
}

/** Returns true if the announcement of the current step already reports a reply to a client. */
export function reportsClientReplies(state: AppState): boolean {
  return (explainedSpanOf(state)?.events ?? []).some(({ after }) =>
    after.event.facts.some(({ kind }) => kind === 'client-answered'),
  );
}

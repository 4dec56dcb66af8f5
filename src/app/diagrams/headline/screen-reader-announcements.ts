import { classifySituation } from '../../../teaching/explain/classify-cluster-situation.js';
import { findOutcome } from '../../../teaching/explain/outcome.js';
import { mostImportantFact, factPriority } from '../../../core/history/fact-priority.js';
import type { Moment } from '../../../core/history/moment.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import type { AnnouncementWords } from '../../../i18n/en/screen-reader-announcements.js';
import type { Words } from '../../../i18n/en/words.js';
import {
  formatFactHeadline,
  formatSituationHeadline,
  outcomeHeadlinePhrases,
} from '../../../i18n/format-headlines.js';
import { formatHeadline, formatPhrase } from '../../../i18n/phrases.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { linkName, findServer } from '../../../core/simulation/world.js';
import { visibleVerdicts } from '../../store/visible-verdicts.js';
import { currentPageMode, countActivePageModes } from '../../store/page-modes.js';
import { formatSpeed } from '../../store/playback-speeds.js';
import { followsStops } from '../../store/scenario-stops.js';
import { predictionStateOf, type AppState } from '../../store/app-state.js';
import { joinSentences } from '../../ui/screen-reader-announcer.js';
import { isNarratedByLesson } from '../../store/lesson-view.js';
import { pageModeLabel } from '../../ui/page-mode-label.js';
import { formatMs, nodeAriaLabel } from '../../ui/formatting.js';
import { describeMessageInFlight } from '../stage/message-descriptions.js';
import { currentHeadline } from './headline-content.js';

/** The page's texts, and those for screen readers only. */
type ScreenReaderWords = Words & { readonly aloud: AnnouncementWords };

/** Minimum priority for an announcement while the run plays: elections, commits, crashes, failed requests. */
const MIN_ANNOUNCED_PRIORITY = 9;

/**
 * Describes the moment that the user went to or paused at, or the user's action while the run plays. Null if nothing is
 * new; empty to withdraw a pending announcement.
 */
export function describeMomentChange(now: AppState, before: AppState, words: Words): string | null {
  const { moment, playing } = now;
  const hasMoved = moment !== before.moment;
  const isUserAction = hasMoved && isAtUserAction(now);
  // The run of a lesson's next step opens shortly before the step itself.
  if (isNarratedByLesson(now) && !isUserAction) return isNarratedByLesson(before) ? null : '';
  // An event of a playing run can wait, unless the user caused it.
  const shouldAnnounce = playing ? isUserAction : hasMoved || playing !== before.playing;
  if (!shouldAnnounce) return null;
  const { title } = currentHeadline({ ...now, playing: false }, words);
  if (playing) return title;
  const sentences = [
    title,
    ...describeVerdict(now, words),
    ...describeNewSplitVote(moment, before, words),
  ];
  return words.headline.at(formatMs(moment.world.time), sentences);
}

/** The verdict on the playhead's event, with the compared values. */
function describeVerdict(state: AppState, words: Words): readonly string[] {
  return visibleVerdicts(state)
    .filter(({ event }) => event.after.events === state.moment.world.events)
    .flatMap(({ phrase, compared }) => (compared ? [phrase, compared] : [phrase]))
    .map((item) => formatPhrase(words.verdicts, item));
}

/** False for a command that a scenario planned. */
const isAtUserAction = ({ branch, moment }: AppState) =>
  branch.actions.at(-1)?.after === moment.world.events - 1;

/** Null if nothing new is selected. */
export function describeSelectionChange(
  { selection, tool, moment: { world } }: AppState,
  before: AppState,
  words: ScreenReaderWords,
): string | null {
  if (selection === before.selection) return null;
  switch (selection?.kind) {
    case 'node': {
      const server = findServer(world, selection.id);
      return server === undefined ? null : nodeAriaLabel(server, words);
    }
    case 'link': {
      const { from, to } = selection;
      const isCut = [linkName(from, to), linkName(to, from)].some((name) =>
        world.cuts.includes(name),
      );
      return words.aloud.link(from, to, isCut);
    }
    case 'message': {
      const { exchange } = selection;
      const previous = before.selection;
      const isSame = previous?.kind === 'message' && previous.exchange.id === exchange.id;
      // A question about the message names it already.
      return isSame || predictionStateOf(tool) !== undefined
        ? null
        : describeMessageInFlight(exchange, world.time, words);
    }
    default:
      return null;
  }
}

/** Only for shortcuts, because a control announces its own state. */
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
    now.tab !== before.tab && `${tabs[now.tab]}.`,
    skipQuiet !== before.preferences.skipQuiet && aloud.state(aloud.skipQuiet, skipQuiet),
    hasHighlight(before) && !hasHighlight(now) && aloud.none,
    now.timeWindow !== before.timeWindow &&
      aloud.timeline(
        formatMs(now.timeWindow?.[0] ?? 0),
        formatMs(now.timeWindow?.[1] ?? now.branch.tip.world.time),
      ),
  ].filter((sentence) => typeof sentence === 'string');
}

/** A new view, and the mode that the page has entered or left. */
export function describeViewAndModeChanges(
  now: AppState,
  before: AppState,
  words: ScreenReaderWords,
): readonly string[] {
  const { aloud, view } = words;
  const [depth, depthBefore] = [countActivePageModes(now), countActivePageModes(before)];
  return [
    now.view !== before.view && `${view.names[now.view]}.`,
    depth > depthBefore && isAnnounced(now) && aloud.state(pageModeLabel(now, words) ?? '', true),
    depth < depthBefore &&
      isAnnounced(before) &&
      aloud.state(pageModeLabel(before, words) ?? '', false),
    depth === 0 && depthBefore > 0 && before.subject !== null && aloud.freePlay,
  ].filter((sentence) => typeof sentence === 'string');
}

/** A sheet takes the focus, and a scenario and a detour have announcements of their own. */
function isAnnounced(state: AppState): boolean {
  const mode = currentPageMode(state);
  return mode !== 'sheet' && mode !== 'subject' && mode !== 'detour';
}

const hasHighlight = ({ selection, causalChain }: AppState) =>
  selection !== null || causalChain !== null;

/** A failed election is not an event of its own. It is announced with the vote that decided it. */
function describeNewSplitVote(moment: Moment, before: AppState, words: Words): readonly string[] {
  const situation = classifySituation(moment.world);
  if (situation.kind !== 'split' || classifySituation(before.moment.world).kind === 'split')
    return [];
  return [formatSituationHeadline(words.facts, situation).title];
}

/** Only the latest announcement on each topic matters. */
export interface EventAnnouncement {
  readonly topic: string;
  readonly text: string;
}

/** A scenario is often about changes of the network. */
const isWorthAnnouncing = (fact: Fact): boolean =>
  factPriority(fact) >= MIN_ANNOUNCED_PRIORITY || hasFactPurpose(fact, 'sets cuts');

/** The important events between two moments of a playing run, the oldest first, without the user's own actions. */
export function announcementsBetween(
  from: AppState,
  to: AppState,
  words: Words,
): readonly EventAnnouncement[] {
  if (isNarratedByLesson(to)) return [];
  const [now, before] = [to.moment, from.moment];
  const factsByEvent = new Map<number, Fact[]>();
  for (let i = now.feed.length; i > 0 && now.feed.at(i).event > before.world.events; i--) {
    const { event, fact } = now.feed.at(i);
    factsByEvent.set(event, [fact, ...(factsByEvent.get(event) ?? [])]);
  }
  if (isAtUserAction(to)) factsByEvent.delete(now.world.events);
  const announcements = [...factsByEvent.values()].toReversed().flatMap((facts) => {
    const mainFact = mostImportantFact(facts);
    if (mainFact === null || !isWorthAnnouncing(mainFact)) return [];
    const node = 'node' in mainFact ? mainFact.node : '';
    const { title, why } = formatFactHeadline(words.facts, mainFact);
    // Without its reason, this one sounds like a bug.
    const text = mainFact.kind === 'commit-withheld' ? joinSentences([title, why ?? '']) : title;
    return { topic: `${mainFact.kind} ${node}`, text };
  });

  return [
    ...announcements,
    ...describeNewSplitVote(now, from, words).map((text) => ({ topic: 'split', text })),
    ...describeNewOutcome(from, to, words).map((text) => ({ topic: 'outcome', text })),
    ...replyAnnouncementsBetween(from, to, words),
  ];
}

/** The headline on which the run comes to rest, when it first applies. A scenario's stops state their own. */
function describeNewOutcome(from: AppState, to: AppState, words: Words): readonly string[] {
  const title = followsStops(to) ? null : outcomeTitle(to, words);
  return title === null || title === outcomeTitle(from, words) ? [] : [title];
}

/** Null at the action that causes the outcome, because the action is announced first. */
function outcomeTitle(state: AppState, words: Words): string | null {
  const outcome = findOutcome(state.moment);
  if (outcome === null) return null;
  if (isAtUserAction(state) && outcome.event === state.moment.world.events) return null;
  return formatHeadline(words.facts, outcomeHeadlinePhrases(outcome)).title;
}

/** The reply to the user's own request. A failure is left out, because it is announced as an event. */
export function replyAnnouncementsBetween(
  from: AppState,
  { clientRequest }: AppState,
  words: Words,
): readonly EventAnnouncement[] {
  if (clientRequest?.answer == null || clientRequest === from.clientRequest) return [];
  const fact = { kind: 'client-answered', ...clientRequest, answer: clientRequest.answer } as const;
  if (factPriority(fact) >= MIN_ANNOUNCED_PRIORITY) return [];
  const { title } = formatFactHeadline(words.facts, fact);
  return [{ topic: 'answer', text: `${clientRequest.command}: ${title}` }];
}

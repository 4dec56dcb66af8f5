import { outcomesSince } from '../../../core/history/outcomes/run-outcomes.js';
import { factTrait } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { findClientDisagreement } from '../../../teaching/episodes/client-disagreement.js';
import {
  findSettingCausingElections,
  findTieBreak,
} from '../../../teaching/episodes/election-cause.js';
import {
  findLatestClientDisagreement,
  type EpisodeReport,
} from '../../../teaching/episodes/episode.js';
import {
  conclusionOf,
  type ClosedEpisode,
  type Episode,
} from '../../../teaching/episodes/episode-types.js';
import {
  isViableElectionStart,
  type LatestAction,
} from '../../../teaching/episodes/latest-action.js';
import type { SideEffect } from '../../../teaching/episodes/side-effects.js';
import { actionPhrase } from '../../../i18n/describe/actions.js';
import {
  clientDisagreementPhrases,
  earlierWinPhrase,
  electionCausePhrase,
  noOpCommittedPhrase,
} from '../../../i18n/describe/episode-notes.js';
import { bugPhrase } from '../../../i18n/describe/deviations.js';
import { openQuestionPhrases, openQuestionReasons } from '../../../i18n/describe/open-questions.js';
import { newsPhrases, sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import {
  oldLeaderPhrases,
  shortStatePhrases,
  unacceptedRequestPhrase,
} from '../../../i18n/describe/state-after-action.js';
import { latestReadPhrases } from '../../../i18n/describe/read-results.js';
import {
  factHeadlinePhrases,
  outcomeHeadlinePhrases,
  situationHeadlinePhrases,
} from '../../../i18n/format-headlines.js';
import { lateWinPhrases } from '../../../i18n/describe/election-outcomes.js';
import { timerResultPhrases } from '../../../i18n/describe/timer-results.js';
import { findTimerResult } from '../../../teaching/episodes/timer-result.js';
import { phrase, type Phrase } from '../../../i18n/phrases.js';
import { hasKeyIn } from '../../../i18n/headline-keys.js';

export interface HeadlinePhrases {
  readonly title: readonly Phrase[];
  readonly why: readonly Phrase[];
}

/** The title of an outcome or a situation, with all its reasons. */
export function outcomeOrSituationPhrases(episode: ClosedEpisode): HeadlinePhrases {
  const phrases =
    episode.phase === 'decided'
      ? outcomeHeadlinePhrases(episode.outcome)
      : situationHeadlinePhrases(episode.situation);
  return { title: phrases.slice(0, 1), why: phrases.slice(1) };
}

/**
 * Returns the phrases of a playing run's headline. The title names the latest action and the cluster's state. The
 * second line gives any lasting cause, the latest side effect and the results of reads, or else one reason. At high
 * speed, questions and individual random faults are omitted.
 */
export function episodePhrases(report: EpisodeReport, isFast: boolean): HeadlinePhrases {
  const { title, why } = isLeaderCycle(report.episode)
    ? statePhrases(report.episode)
    : withNews(clusterPhrases(report, isFast), report);
  const bug = report.cycleBug === null ? [] : [bugPhrase(report.cycleBug)];
  return { title, why: [...bug, ...why, ...latestReadPhrases(report.reads, title)] };
}

/** Makes the newest outcome the title. Of the older headline, only the reasons that must last remain. */
function withNews(
  older: HeadlinePhrases,
  { news, episode, lateWin, timerResult }: EpisodeReport,
): HeadlinePhrases {
  if (hasRandomFaults(episode)) return older;
  const causes = [...lateWinPhrases(lateWin), ...timerResultPhrases(timerResult)];
  const why =
    causes.length === 0 ? older.why : [...causes, ...older.why.filter((one) => !isAboutWin(one))];
  if (news === null) return { ...older, why };
  const phrases: readonly Phrase[] = newsPhrases(news);
  return { title: phrases.slice(0, 1), why: [...phrases.slice(1), ...why] };
}

const isVoteCount = hasKeyIn(['majority-voted']);
const isTakeoverCause = hasKeyIn([
  'after-handover',
  'after-forced-timeout',
  'after-silence',
  'after-fast-clock',
  'after-slow-clock',
  'after-late-heartbeat',
]);
const isAboutWin = (one: Phrase): boolean =>
  isVoteCount(one) || isTakeoverCause(one) || one.text === 'heartbeats';

/** True for the reason why nobody replaces a stuck leader, or for how a split vote ends. It accompanies that news. */
const isOutlook = hasKeyIn(['heartbeats-prevent-election', 'timeouts-break-tie']);

const isAboutOldLeader = hasKeyIn(['still-thinks-it-leads']);

const namesMissingWrites = hasKeyIn(['entry-left-behind', 'entries-left-behind']);

/**
 * Returns the first reason, and how a split vote will end. A win is also told with the writes that the winner lacks, or
 * else with its cause and with an old leader that has not heard of it.
 */
function mainReasonsOf(why: readonly Phrase[], episode: Episode): readonly Phrase[] {
  const conclusion = episode.phase === 'open' ? null : conclusionOf(episode);
  if (conclusion?.kind === 'took-over' && why.slice(1).some(namesMissingWrites))
    return why.filter((one, i) => i === 0 || namesMissingWrites(one));
  const second = why.find(isAboutOldLeader) ?? why.find(isVoteCount);
  const isFirstWin = conclusion?.kind === 'steady' && second !== undefined;
  return why.filter(
    (one, i) =>
      i === 0 ||
      one === second ||
      isTakeoverCause(one) ||
      isOutlook(one) ||
      (isFirstWin && one.text === 'heartbeats'),
  );
}

/** Gives the title to the latest random fault, or to a win that has followed it. */
function randomFaultPhrases(
  report: EpisodeReport,
  state: ClosedEpisode,
  isFast: boolean,
): HeadlinePhrases {
  const { episode, action, sideEffects } = report;
  if (isFast || action === null) return statePhrases(episode);
  const { title, why } = outcomeOrSituationPhrases(state);
  const win = action.since.map(({ fact }) => fact).findLast(({ kind }) => kind === 'became-leader');
  if (win?.kind === 'became-leader') {
    const others = { ...report, sideEffects: sideEffects.filter(({ kind }) => kind !== 'won') };
    return {
      title: [earlierWinPhrase(win)],
      why: secondLinePhrases(others, mainReasonsOf(why, state)),
    };
  }
  // The candidates of an election change faster than they can be read.
  const isElecting = conclusionOf(state).kind === 'campaign';
  const summary = isElecting ? [phrase('leaderless')] : title;
  const status = [...shortStatePhrases(state, action), ...summary].slice(0, 1);
  const fault =
    action.fact.kind === 'weather-set' ? statePhrases(episode).title : namedAction(action);
  return { title: fault, why: secondLinePhrases(report, status) };
}

function clusterPhrases(report: EpisodeReport, isFast: boolean): HeadlinePhrases {
  const { episode, action, noOpCommitter } = report;
  if (report.amidFaults !== null) return randomFaultPhrases(report, report.amidFaults, isFast);
  const { title, why } =
    action !== null && !isAnswered(action, episode)
      ? phrasesAfterAction(action, episode, isFast)
      : statePhrases(episode);
  // The reason for a lost election always stays. Any news, such as the leader that it deposed, follows it.
  if (isLoss(episode)) {
    const news = secondLinePhrases(report, []);
    return noOpCommitter === null
      ? { title, why: [...why, ...news] }
      : { title: [noOpCommittedPhrase(noOpCommitter)], why: [...title, ...why, ...news] };
  }
  const main = mainReasonsOf(why, episode);
  if (noOpCommitter === null) return { title, why: secondLinePhrases(report, main) };
  const reason = why.slice(0, 1).filter(isLastingReason);
  return {
    title: [noOpCommittedPhrase(noOpCommitter)],
    why: secondLinePhrases(report, reason.length > 0 ? reason : title),
  };
}

/**
 * True for reasons that stay in the headline's second line, because they explain a surprising title. News of a side
 * effect, such as a deletion, is appended to these reasons. It normally replaces any other reason.
 */
const isLastingReason = hasKeyIn([
  'forced-election',
  'waits-for-new-write',
  'each-waits-for-write',
  'next-commits-it',
  'next-marks-this',
  'entry-from-earlier-term',
  'waits-for-links',
  'stored-without-majority',
  'leftovers-stay',
]);

function secondLinePhrases(
  { sideEffects, reads, settingsCause, electionCause, disagreement, news: inTitle }: EpisodeReport,
  reason: readonly Phrase[],
): readonly Phrase[] {
  const phrasesOf = (...kinds: readonly SideEffect['kind'][]): readonly Phrase[] =>
    sideEffects.filter(({ kind }) => kinds.includes(kind)).flatMap<Phrase>(sideEffectPhrases);
  if (disagreement?.kind === 'repeated') return clientDisagreementPhrases(disagreement);
  if (disagreement !== null)
    return [...phrasesOf('older-writes', 'deleted'), ...clientDisagreementPhrases(disagreement)];
  if (settingsCause !== null)
    return [
      electionCausePhrase(settingsCause),
      ...phrasesOf('older-writes', 'deleted', 'client-gave-up'),
    ];
  const news = sideEffects.flatMap<Phrase>(sideEffectPhrases);
  if (electionCause !== null) return [electionCausePhrase(electionCause), ...news];
  const kind = sideEffects[0]?.kind;
  const keepsReason =
    inTitle === null &&
    reads.length === 0 &&
    [undefined, 'client-gave-up', 'no-majority'].includes(kind);
  // A follower that catches up says nothing about the writes that its new leader lacks.
  const isCatchUp = ['caught-up', 'searching'].includes(inTitle?.kind ?? kind ?? '');
  const lasting = reason.filter(
    (one) =>
      isLastingReason(one) ||
      (inTitle === null && kind === 'stepped-down' && isAboutWin(one)) ||
      (isCatchUp && namesMissingWrites(one)),
  );
  return [...(keepsReason ? reason : lasting), ...news];
}

const isLoss = (episode: Episode): boolean =>
  episode.phase === 'decided' && episode.outcome.kind === 'lost-election';

const isWaiting = (episode: Episode): boolean =>
  episode.phase === 'waiting' ||
  (episode.phase === 'decided' && episode.outcome.kind === 'split-election');

const isLeaderCycle = (episode: Episode): boolean =>
  episode.phase === 'open' && episode.opening.kind === 'leader-cycle';

const hasRandomFaults = (episode: Episode): boolean =>
  episode.phase === 'open' && episode.opening.kind === 'random-faults';

const statePhrases = (episode: Episode): HeadlinePhrases =>
  episode.phase === 'open'
    ? {
        title: openQuestionPhrases(episode.opening, null),
        why: openQuestionReasons(episode.opening),
      }
    : outcomeOrSituationPhrases(episode);

/** Returns true once the action has a result, which then replaces the action in the title. */
function isAnswered(action: LatestAction, episode: Episode): boolean {
  // A lost election replaces the action, unless the action itself decided it. A pre-vote's retry is no news.
  if (episode.phase === 'decided' && episode.outcome.kind === 'lost-election')
    return episode.outcome.event > action.event || action.fact.kind === 'pre-vote-started';
  // If the headline does not tell a lost election, its question is still the same.
  const isUndecided =
    action.refusedRequest === undefined &&
    episode.phase === 'open' &&
    episode.opening.kind === 'election' &&
    !action.since.some(({ fact }) => factTrait(fact, 'episode') === 'result');
  if (action.isSettled) return !isUndecided;
  // A timeout that the user did not force stays in the title only while its election is undecided.
  if (factTrait(action.fact, 'episode') === null)
    return episode.phase !== 'open' || episode.opening.kind !== 'election';
  if (episode.phase === 'open') return false;
  const conclusion = conclusionOf(episode);
  if (conclusion.kind === 'still-leads') return conclusion.caughtUp.length > 0;
  // A failed election is never the result of a client's request.
  if (action.request !== null) return false;
  return conclusion.kind === 'split-election' && conclusion.event > action.event;
}

function namedAction(action: LatestAction): readonly Phrase[] {
  const short = actionPhrase(action);
  return short === null ? factHeadlinePhrases(action.fact).slice(0, 1) : [short];
}

function phrasesAfterAction(
  action: LatestAction,
  episode: Episode,
  isFast: boolean,
): HeadlinePhrases {
  const own = factHeadlinePhrases(action.fact);
  const named = namedAction(action);
  const state = statePhrases(episode);
  const request = unacceptedRequestPhrase(action);
  if (request !== null || factTrait(action.fact, 'episode') === 'refusal') {
    const title = request === null ? named : [...named, request];
    return {
      title,
      why: request !== null && isWaiting(episode) ? state.title : own.slice(1),
    };
  }
  if (episode.phase === 'open') {
    return {
      title: isFast ? named : [...named, ...openQuestionPhrases(episode.opening, action)],
      why: state.why,
    };
  }
  const [status, ...reasons] = shortStatePhrases(episode, action);
  const oldLeader = oldLeaderPhrases(episode, action);
  if (oldLeader.length > 0) return { title: named, why: oldLeader };
  const summary = [...state.title, ...state.why.filter(isOutlook)];
  return status === undefined
    ? { title: named, why: isLoss(episode) ? state.why : summary }
    : { title: [...named, status], why: [...reasons, ...state.why] };
}

/**
 * Returns context that an event's facts lack: the setting that caused a timeout, the split vote that a timeout ends,
 * what made a win possible, or what a commit means to its client.
 */
export const eventContextPhrases = (moment: Moment, facts: readonly Fact[]): readonly Phrase[] => [
  ...clientDisagreementPhrases(findClientDisagreement(moment, facts)),
  ...lateWinPhrasesAt(moment),
  ...(facts.some((fact) => isViableElectionStart(moment.world, fact))
    ? timeoutPhrases(moment)
    : []),
];

/** Says what has changed, if the moment's event is a win that had seemed impossible. */
export const lateWinPhrasesAt = ({ outcomes, world }: Moment): readonly Phrase[] =>
  [...outcomesSince(outcomes, world.events - 1)].flatMap((one) =>
    one.kind === 'won-election' ? lateWinPhrases(one) : [],
  );

/** Explains the election that the moment's event has decided, if the user had set its timers. */
export function timerRacePhrasesAt(moment: Moment): readonly Phrase[] {
  const result = findTimerResult(moment);
  // A reset is a fact of its event, and is described as such.
  return result?.event === moment.world.events && result.kind !== 'reset'
    ? timerResultPhrases(result)
    : [];
}

function timeoutPhrases(moment: Moment): readonly Phrase[] {
  const cause = findSettingCausingElections(moment) ?? findTieBreak(moment);
  return cause === null ? [] : [electionCausePhrase(cause)];
}

/** Like `eventContextPhrases`, but for a run that is paused between events. */
export const betweenEventsContextPhrases = (moment: Moment): readonly Phrase[] => [
  ...clientDisagreementPhrases(findLatestClientDisagreement(moment)),
  ...settingsPhrases(moment),
  ...timerResultPhrases(findTimerResult(moment)),
];

function settingsPhrases(moment: Moment): readonly Phrase[] {
  const cause = findSettingCausingElections(moment);
  return cause === null ? [] : [electionCausePhrase(cause)];
}

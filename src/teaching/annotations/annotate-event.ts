import { isSameJson } from '../../core/util/same-json.js';
import { factPriority } from '../../core/history/fact-priority.js';
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import { startsElection } from '../../core/history/news.js';
import type { Moment } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { mayMiscountCopies } from '../explain/counting-lines.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';
import { mainFactOf } from '../explain/main-fact.js';
import { findRestraints } from '../explain/restraints.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { contradictionAnnotations } from './contradiction-annotations.js';
import {
  annotateTermMismatch,
  ongoingElectionTallies,
  readQuorumAnnotations,
  voteDecisionAnnotations,
  winningTally,
} from './election-annotations.js';
import {
  acknowledgedCopiesAnnotations,
  consistencyCheckAnnotations,
  countedCopiesAnnotations,
  deletionAnnotations,
  restraintAnnotations,
  spotsOn,
} from './log-annotations.js';
import type {
  Annotation,
  AnnotatedEvent,
  RunEvent,
  WorldsAroundEvent,
} from './annotation-types.js';
import { isWithheldCommitted } from '../explain/event-summary.js';

/** Durations of highlight animations, in real ms at the default speed. */
export const HIGHLIGHT_ANIMATION_MS = {
  glance: 400,
  short: 800,
  medium: 1600,
  long: 2000,
} as const;
/** A fact below this priority pauses playback only if it has an annotation or a deliberate command caused it. */
const MIN_SPOT_PRIORITY = 6;
/** The number of earlier facts to search for a repeat. */
const REPEAT_LOOKBACK = 20;

/** Annotates the event that led to a moment. Returns null if the event has no facts. */
export function annotateEvent(before: World, moment: Moment): RunEvent | null {
  const after = moment.world;
  const contradictions = contradictionAnnotations(before, moment);
  const isViolation = contradictions.length > 0;
  const { deviations } = moment;
  const mainFact = mainFactOf(after.event.facts);
  const isQuiet = mainFact === undefined || isBackgroundFact(mainFact);
  const fact = isQuiet ? (deviations.current ?? mainFact) : mainFact;
  const isBackground = isQuiet && deviations.current === null && !isViolation;
  if (fact === undefined) return null;
  const change = { before, after, exchange: findReceivedExchange(before, after) };
  const annotations = [
    ...reasonAnnotations(fact, change, moment),
    ...after.event.facts.flatMap((item) => effectAnnotations(item, change, moment)),
    ...findRestraints(after).flatMap((restraint) => restraintAnnotations(restraint, after)),
    ...contradictions,
  ];
  const highlightedServers = after.event.facts.flatMap((item) =>
    item.kind === fact.kind && 'node' in item && item.node !== null ? [item.node] : [],
  );
  const isMinor =
    isBackground ||
    isHeartbeat(fact) ||
    isRepeat(fact, before, moment) ||
    isAutomatic(fact, after) ||
    isFollowedAtOnce(after);
  const durationMs = isMinor && !isViolation ? 0 : highlightMsOf(fact, annotations, after);
  return {
    ...change,
    moment,
    fact,
    highlightedServers: deviations.current
      ? [deviations.current.node]
      : [...new Set(highlightedServers)],
    annotations,
    isBug: isBug(fact) || deviations.current?.isRepeat === false,
    isBackground,
    isWithheldCommitted: isWithheldCommitted(fact, moment),
    deviations,
    hasDoubtfulCopies: mayMiscountCopies(deviations.lines),
    durationMs,
  };
}

/** Annotates an event as if one of its facts were the main one. */
export function annotateFact(fact: Fact, event: RunEvent): RunEvent {
  const annotations = [
    ...reasonAnnotations(fact, event, event.moment),
    ...effectAnnotations(fact, event, event.moment),
  ];
  return { ...event, fact, annotations };
}

function isBackgroundFact(fact: Fact): boolean {
  if (fact.kind === 'reply-ignored') return fact.reason !== 'older-term';
  if (fact.kind === 'rejection-ignored') return true;
  if (fact.kind === 'call-refused' || fact.kind === 'message-held') return true;
  return factPriority(fact) === 0 && !updatesVoteCount(fact) && !isHeartbeat(fact);
}

export const isHeartbeat = (fact: AnnotatedEvent['fact']): boolean =>
  fact.kind === 'heartbeat-sent' || (fact.kind === 'append-accepted' && fact.stored === 0);

export const isBug = (fact: AnnotatedEvent['fact']): boolean =>
  'despite' in fact && fact.despite !== undefined;

export const updatesVoteCount = (fact: Fact): boolean =>
  fact.kind === 'pre-vote-counted' || (fact.kind === 'vote-counted' && !fact.again);

/** Returns the annotations that explain why the event's main fact happened. */
function reasonAnnotations(
  fact: Fact,
  change: WorldsAroundEvent,
  moment: Moment,
): readonly Annotation[] {
  const { after, exchange } = change;
  switch (fact.kind) {
    case 'election-started':
    case 'pre-vote-started':
    case 'vote-counted':
    case 'pre-vote-counted':
      return ongoingElectionTallies(moment, fact.node);
    case 'became-leader':
      return winningTally(fact, change);
    case 'vote-granted':
    case 'vote-refused':
    case 'pre-vote-granted':
    case 'pre-vote-refused':
      return [...voteDecisionAnnotations(fact, change), ...ongoingElectionTallies(moment, null)];
    case 'term-adopted': {
      if (exchange === null) return [];
      const { from, to } = exchange;
      const sender = from === fact.node ? to : from;
      return [{ ...annotateTermMismatch(after, fact.node, sender, fact.to), passes: null }];
    }
    case 'snapshot-refused':
      return [annotateTermMismatch(after, fact.node, fact.leader, fact.term)];
    case 'append-accepted':
    case 'append-refused':
      return consistencyCheckAnnotations(fact, change);
    case 'committed':
    case 'commit-withheld':
      return countedCopiesAnnotations(fact, change);
    case 'append-acknowledged':
      return acknowledgedCopiesAnnotations(fact, change);
    case 'read-confirmed':
      return readQuorumAnnotations(fact, change);
    case 'rejection-ignored':
      return spotsOn(after, fact.follower, fact.prevLogIndex);
    case 'next-index-lowered':
      return [
        { kind: 'next-index', node: fact.follower, before: fact.before, index: fact.nextIndex },
      ];
    default:
      return [];
  }
}

/** Returns the annotations for what a fact changed. They are drawn even if it is not the main fact. */
function effectAnnotations(
  fact: Fact,
  change: WorldsAroundEvent,
  moment: Moment,
): readonly Annotation[] {
  switch (fact.kind) {
    case 'election-started': {
      const isTimeout = fact.rule !== 'pre-vote' && fact.rule !== 'transfer';
      return isTimeout ? [{ kind: 'ring', node: fact.node }] : [];
    }
    case 'pre-vote-started':
      return [{ kind: 'ring', node: fact.node }];
    case 'term-adopted':
      return fact.role === 'leader' ? [{ kind: 'crown', node: fact.node }] : [];
    case 'stepped-down':
      return [{ kind: 'crown', node: fact.node }];
    case 'entry-stored':
    case 'append-accepted':
    case 'snapshot-taken':
    case 'snapshot-installed':
      return rangeAnnotations('land', fact);
    case 'committed':
    case 'commit-learned':
      return rangeAnnotations('fill', fact);
    case 'entries-deleted':
      return deletionAnnotations(fact, change, moment);
    default:
      return [];
  }
}

function rangeAnnotations(kind: 'land' | 'fill', fact: Fact): readonly Annotation[] {
  const range = factTrait(fact, 'entries');
  return range === null || range.from > range.to ? [] : [{ kind, ...range }];
}

export const isByUser = (event: World['event']): boolean =>
  event.kind === 'command' && event.by === 'you';

function highlightMsOf(fact: Fact, annotations: readonly Annotation[], { event }: World): number {
  const has = (kind: Annotation['kind']) =>
    annotations.some((annotation) => annotation.kind === kind);
  const compare = annotations.find((annotation) => annotation.kind === 'compare');
  const comparesEmptyLogs = compare?.column === 0 && compare.other?.column === 0;
  const checksAndStores = has('compare') && has('land');
  if (has('contradiction') || has('strike') || has('count') || checksAndStores)
    return HIGHLIGHT_ANIMATION_MS.long;
  if (annotations.some((annotation) => annotation.kind === 'tally' && annotation.result !== 'open'))
    return HIGHLIGHT_ANIMATION_MS.medium;
  if (compare !== undefined)
    return comparesEmptyLogs ? HIGHLIGHT_ANIMATION_MS.glance : HIGHLIGHT_ANIMATION_MS.medium;
  if (updatesVoteCount(fact) && !isBug(fact)) return 0;
  // Pause longer for the user's own request, so that there is time to read its headline.
  if (isByUser(event) && event.facts.some(({ kind }) => kind === 'client-asked'))
    return HIGHLIGHT_ANIMATION_MS.medium;
  const endsCandidacy = fact.kind === 'leader-recognised' && fact.rule === 'candidates-3';
  // Random faults count only if they cut or heal links, because they drop and delay messages many times a second.
  const isDeliberate =
    event.kind === 'command' && (event.by !== 'weather' || hasFactPurpose(fact, 'sets cuts'));
  const isMainEvent = isDeliberate || endsCandidacy || factPriority(fact) >= MIN_SPOT_PRIORITY;
  return annotations.length > 0 || isMainEvent ? HIGHLIGHT_ANIMATION_MS.short : 0;
}

/**
 * True if a fact repeats an ongoing failure, such as yet another election by a candidate that cannot reach a majority.
 */
export function isRepeat(fact: Fact, before: World, { feed }: Moment): boolean {
  if (startsElection(fact)) {
    const wasCandidate = findServer(before, fact.node)?.node.candidacy != null;
    return wasCandidate && !isConnectedToMajority(before, fact.node);
  }
  if (!hasFactPurpose(fact, 'recurs')) return false;
  return feed
    .slice(Math.max(1, feed.length - REPEAT_LOOKBACK))
    .some(
      ({ event, fact: earlier }) =>
        event <= before.events && earlier.kind === fact.kind && isSameJson(earlier, fact),
    );
}

/**
 * True if the script has another command of the same kind at this time. The last command's highlight shows them all.
 */
const isFollowedAtOnce = ({ event, time, agenda: [next] }: World): boolean =>
  event.kind === 'command' && next?.at === time && next.command.do === event.command.do;

/**
 * True for client traffic while automatic requests are on, except the user's own request. It does not pause playback.
 */
function isAutomatic(fact: Fact, { stream, event }: World): boolean {
  return stream !== null && !isByUser(event) && hasFactPurpose(fact, 'serves clients');
}

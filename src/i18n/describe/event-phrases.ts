import type { NodeId } from '../../core/raft/node.js';
import type { AppendExchange } from '../../core/simulation/exchange.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import type { EventSummary } from '../../teaching/explain/event-summary.js';
import { phrase, type Phrase } from '../phrases.js';
import { nodeProcessPhrases, restartPhrases } from './node-processes.js';
import { countOfVotersPhrase, entryRangePhrase } from './phrase-parts.js';
import { restraintPhrases } from './restraints.js';
import { hasKeyIn } from '../headline-keys.js';

const followersIn = (requests: readonly AppendExchange[]) => requests.map(({ to }) => to);

/** Describes the entries or the new commit index in a leader's heartbeats. Returns null if they carry neither. */
function heartbeatNewsPhrases(node: NodeId, event: EventSummary) {
  const { timerAt: at, sentWithNews: requests = [] } = event;
  if (at === undefined) return null;
  const timer = phrase('heartbeat-due', { node, at });
  const [first] = requests;
  if (first?.request.entries.length === 0) {
    const values = { node, index: first.request.leaderCommit, followers: followersIn(requests) };
    return [phrase('heartbeats-with-commit', values), timer];
  }
  const title = sentEntriesPhrase(node, requests);
  return title && [title, timer, phrase('resends-until-confirmed', { node })];
}

/**
 * Describes which followers the AppendEntries requests go to. Also names the range of entries if every request has the
 * same range. Returns null if there are no requests.
 */
function sentEntriesPhrase(node: NodeId, requests: readonly AppendExchange[]) {
  const [range, ...others] = requests.map(({ request: { prevLogIndex, entries } }) =>
    entryRangePhrase(prevLogIndex + 1, prevLogIndex + entries.length),
  );
  if (range === undefined) return null;
  const { first, last } = range.values;
  const followers = followersIn(requests);
  return others.every(({ values }) => values.first === first && values.last === last)
    ? phrase('heartbeats-with-range', { node, followers, range })
    : phrase('heartbeats-with-entries', { node, followers });
}

function acknowledgementPhrases(fact: FactOfKind<'append-acknowledged'>, { copies }: EventSummary) {
  if (!copies) return null;
  const values = { ...fact, ...copies };
  return copies.isCommitted
    ? [phrase('counts-extra-copy', values), phrase('copy-after-commit', values)]
    : [phrase('counts-copy', values), phrase('waits-for-majority', values)];
}

/** Explains why a leader or a candidate became a follower before it handled a request. */
function laterTermPhrases({ mainFact, facts }: EventSummary) {
  const adoption = facts.find((fact) => fact.kind === 'term-adopted');
  const isOtherFact = adoption !== undefined && adoption !== mainFact;
  return isOtherFact && adoption.role !== 'follower' ? [phrase('own-term-ended', adoption)] : [];
}

/** Explains why a leader stops waiting on a forced heartbeat, although the run's clock may not have moved. */
function skippedTimePhrases({ facts, skipsClock }: EventSummary) {
  const overdue = facts.find(
    (fact) =>
      fact.kind === 'stepped-down' ||
      fact.kind === 'transfer-given-up' ||
      fact.kind === 'catch-up-failed',
  );
  return skipsClock && overdue ? [phrase('clock-skips', { node: overdue.node })] : [];
}

/** Describes the circumstances that led to the event's main fact. */
function causePhrases({
  mainFact,
  facts,
  timerAt: at,
  isWithheldCommitted,
  withoutLeader,
}: EventSummary) {
  switch (mainFact.kind) {
    case 'commit-withheld':
      return isWithheldCommitted ? [phrase('committed-already', mainFact)] : [];
    case 'client-answered':
      return withoutLeader === null ? [] : [phrase('cannot-forward', { node: withoutLeader })];
    case 'heartbeat-sent':
      return at === undefined ? [] : [phrase('heartbeat-due', { ...mainFact, at })];
    case 'votes-requested-again':
      return at === undefined ? [] : [phrase('retry-due', { ...mainFact, at })];
    case 'became-leader': {
      const vote = facts.find((fact) => fact.kind === 'vote-counted');
      return vote?.granted && !mainFact.despite ? [phrase('deciding-vote', vote)] : [];
    }
    case 'committed': {
      const reply = facts.find((fact) => fact.kind === 'append-acknowledged');
      const share = countOfVotersPhrase(mainFact.copies, mainFact.clusterSize, mainFact);
      return reply
        ? [phrase('deciding-copy', { ...mainFact, follower: reply.follower, share })]
        : [];
    }
    default:
      return [];
  }
}

/** Says which timer was forced in an event, or ran out as it was set. The list is empty if none did. */
const forcedTimerPhrases = ({ mainFact, facts, setTimerMs: ms }: EventSummary) => [
  ...(ms !== null && 'node' in mainFact
    ? [phrase('set-time-ran-out', { node: mainFact.node, ms })]
    : []),
  ...facts.flatMap((fact) =>
    fact.kind === 'timed-out-by-hand' ? nodeProcessPhrases[fact.kind](fact) : [],
  ),
  ...facts.flatMap((fact) =>
    fact.kind === 'beat-by-hand' ? nodeProcessPhrases[fact.kind](fact) : [],
  ),
];

/** True for the reasons that say that a timer ran out by itself. */
const isExpiryReason = hasKeyIn([
  'timer-ran-out',
  'timer-ran-out-at-once',
  'no-majority-within',
  'no-majority-so-far',
  'heartbeat-due',
  'retry-due',
]);

/** If the event's timer was forced or set, gives that as the first reason, instead of how long the timer ran. */
export function withForcedTimer(
  event: EventSummary,
  phrases: readonly Phrase[],
): readonly Phrase[] {
  const forced = eventPhrases.forcedTimer(event);
  // If the timer had no effect, the title already says that it was forced.
  if (forced.length === 0 || forced[0]?.text === phrases[0]?.text) return phrases;
  const reasons = phrases.slice(1).filter((one) => !isExpiryReason(one));
  return [...phrases.slice(0, 1), ...forced, ...reasons];
}

/** Phrases that depend on the whole event, not only on its main fact. */
export const eventPhrases = {
  /** Returns a title and reasons that replace those of the main fact, or null to keep them. */
  replacement(event: EventSummary) {
    const { mainFact } = event;
    if (mainFact.kind === 'heartbeat-sent') return heartbeatNewsPhrases(mainFact.node, event);
    return mainFact.kind === 'append-acknowledged' ? acknowledgementPhrases(mainFact, event) : null;
  },
  forcedTimer: forcedTimerPhrases,
  firstReasons: (event: EventSummary) => [
    ...(event.restart === null ? [] : restartPhrases(event.restart)),
    ...laterTermPhrases(event),
    ...skippedTimePhrases(event),
    ...causePhrases(event),
    ...restraintPhrases(event.restraints),
  ],
  /** Returns the reasons that replace those of the main fact, or null to keep them. */
  ownReasons: ({ mainFact, needsSnapshot }: EventSummary) =>
    mainFact.kind === 'append-refused' && needsSnapshot
      ? [phrase('needs-snapshot', mainFact)]
      : null,
  lastReasons({
    mainFact,
    facts,
    sentRequests = [],
    surplus,
    leftovers,
    resetsTimer,
    keepsTimer,
  }: EventSummary) {
    if (mainFact.kind === 'vote-refused' && keepsTimer)
      return [phrase('timer-keeps-running', mainFact)];
    if (mainFact.kind === 'became-leader' && sentRequests.length > 0)
      return [phrase('announces-itself', mainFact)];
    if (mainFact.kind !== 'append-accepted') return [];
    const newLeader = facts.find((fact) => fact.kind === 'leader-recognised');
    return [
      ...(resetsTimer ? [phrase('timer-reset', mainFact)] : []),
      ...(newLeader ? [phrase('knows-leader-now', newLeader)] : []),
      ...(surplus
        ? [
            phrase('keeps-surplus', {
              ...mainFact,
              range: entryRangePhrase(surplus.first, surplus.last),
            }),
          ]
        : []),
      ...(surplus &&
      leftovers?.leader === mainFact.leader &&
      leftovers.holders.includes(mainFact.node)
        ? [
            phrase('write-removes-surplus', {
              ...mainFact,
              count: surplus.last - surplus.first + 1,
            }),
          ]
        : []),
    ];
  },
};

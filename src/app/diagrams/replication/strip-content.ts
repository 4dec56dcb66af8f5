/* What the strip says about a message. */
import type { Entry } from '../../../core/raft/log.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { verdictsOf } from '../../../i18n/describe/verdicts.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatVerdict } from '../../../i18n/format-verdict.js';
import { annotateFact } from '../../../teaching/annotations/annotate-event.js';
import type { LogEnd, RunEvent } from '../../../teaching/annotations/annotation-types.js';
import { highlightOfEvents } from '../../../teaching/annotations/highlight.js';
import { findRestraints } from '../../../teaching/explain/restraints.js';
import {
  replyProgressOf,
  requestProgressOf,
  type FollowedMessage,
} from '../../../teaching/replication/followed-message.js';
import { hasPositiveReply } from '../message-text/message-labels.js';

/** The parts of a request that refer to a log. A number that a recording does not have is negative. */
export interface StripRequest {
  /** The entry that the receiver compares with its log, and the beginning of the names of its two fields. */
  readonly checked: (LogEnd & { readonly field: 'prevLog' | 'lastLog' | 'lastIncluded' }) | null;
  /** The entries after the checked one. It is null if this kind of request never has any. */
  readonly entries: readonly Entry[] | null;
  readonly leaderCommit: number | null;
}

export function stripRequestOf(
  { exchange, receipt }: FollowedMessage,
  isObserved: boolean,
): StripRequest {
  const { request } = exchange;
  if ('entries' in request) {
    const { prevLogIndex: index, prevLogTerm: term, entries, leaderCommit } = request;
    // The heartbeats of some real systems have no previous entry, which shows only when they arrive.
    const isCompared =
      receipt?.after.event.facts.every((fact) => !('uncompared' in fact)) ??
      (!isObserved || entries.length > 0);
    return {
      checked: isCompared ? { field: 'prevLog', index, term } : null,
      entries,
      leaderCommit,
    };
  }
  const unchecked = { checked: null, entries: null, leaderCommit: null };
  if ('candidateId' in request) {
    const { lastLogIndex: index, lastLogTerm: term } = request;
    return { ...unchecked, checked: { field: 'lastLog', index, term } };
  }
  if (!('lastIncludedIndex' in request)) return unchecked;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = request;
  return { ...unchecked, checked: { field: 'lastIncluded', index, term } };
}

/** The receiver's decision. Each part is a clause without the server's name. */
export interface ReceiverDecision {
  readonly isAccepted: boolean;
  readonly decision: string;
  readonly reason?: string | undefined;
  readonly deletion?: string | undefined;
  readonly storage?: string | undefined;
  readonly commit?: string | undefined;
  /** Why it did no more. */
  readonly restraint?: string | undefined;
}

/** What the sender made of the reply. */
export interface SenderConclusion {
  readonly conclusion: string;
  readonly reason?: string | undefined;
}

/** Each server has either a result, or a sentence that says why it has none. */
export interface StripResult {
  readonly atReceiver: ReceiverDecision | string;
  readonly atSender: SenderConclusion | string;
}

type StripWords = Pick<Words, 'verdicts'> & { readonly strip: ReplicationWords };

export function stripResultOf(message: FollowedMessage, words: StripWords): StripResult {
  const { from, to } = message.exchange;
  const { request, reply } = words.strip;
  const replyProgress = replyProgressOf(message);
  return {
    atReceiver: decisionOf(message, words) ?? request[requestProgressOf(message)](to),
    atSender:
      conclusionOf(message, words) ?? (replyProgress === null ? '' : reply[replyProgress](from)),
  };
}

/** Reads the decision from the receiver's event. A copy of a reply has no such event, so its body decides. */
function decisionOf(
  { exchange, receipt, isOvertaken }: FollowedMessage,
  words: StripWords,
): ReceiverDecision | null {
  const { accepts, rejects, returnsResult, returnsError } = words.strip;
  const isPositive = exchange.reply?.body == null ? undefined : hasPositiveReply(exchange);
  // The leader replies to a client's request in a later event.
  if (exchange.path === '/request')
    return isPositive === undefined
      ? null
      : { isAccepted: isPositive, decision: isPositive ? returnsResult : returnsError };
  let parts: DecisionParts = {};
  if (receipt !== null)
    for (const fact of receipt.after.event.facts)
      parts = { ...parts, ...partsOfFact(fact, receipt, words) };
  const isAccepted = parts.isAccepted ?? isPositive;
  if (isAccepted === undefined) return null;
  if (isOvertaken && receipt !== null) return pastDecisionOf(receipt, isAccepted, words.strip);
  const plain = isAccepted ? accepts : rejects;
  return receipt?.isBug
    ? { isAccepted, decision: plain, reason: verdictOf(receipt, words).text }
    : {
        ...parts,
        isAccepted,
        decision: parts.decision ?? plain,
        restraint: restraintOf(receipt, words),
      };
}

/** Words a decision in the past tense, because the log in the picture is no longer the one that decided. */
function pastDecisionOf(
  { after }: RunEvent,
  isAccepted: boolean,
  { past }: ReplicationWords,
): ReceiverDecision {
  const { facts } = after.event;
  const refusal = facts.find((fact) => fact.kind === 'append-refused');
  const isVote = facts.some(({ kind }) => kind === 'vote-granted' || kind === 'vote-refused');
  const [yes, no] = isVote ? [past.votedYes, past.votedNo] : [past.accepted, past.rejected];
  const isMismatch = refusal !== undefined && refusal.reason !== 'stale-term';
  return {
    isAccepted,
    decision: isAccepted ? yes : no,
    reason: isMismatch ? past.mismatch(refusal.prevLogIndex) : past.logHasChanged,
  };
}

type DecisionParts = {
  readonly [Part in keyof ReceiverDecision]?: ReceiverDecision[Part] | undefined;
};

function partsOfFact(fact: Fact, event: RunEvent, words: StripWords): DecisionParts {
  const { text, compared } = verdictOf(annotateFact(fact, event), words);
  const verdict = { decision: text, reason: compared };
  switch (fact.kind) {
    case 'append-accepted':
      return {
        isAccepted: true,
        ...(fact.entries === 0 ? verdict : { reason: compared, storage: text }),
      };
    case 'entries-deleted':
      return { deletion: text };
    case 'commit-learned':
      return { commit: text };
    case 'vote-granted':
    case 'pre-vote-granted':
    case 'snapshot-installed':
      return { isAccepted: true, ...verdict };
    case 'append-refused':
    case 'vote-refused':
    case 'pre-vote-refused':
      return { isAccepted: false, ...verdict };
    case 'snapshot-refused':
    case 'timeout-now-ignored':
      return {
        isAccepted: false,
        reason: fact.term < fact.currentTerm ? words.strip.termIsOver(fact.leader) : undefined,
      };
    case 'snapshot-ignored':
      return { isAccepted: true, decision: words.strip.needsNoSnapshot };
    case 'election-started':
      return { isAccepted: true, decision: words.strip.startsElection };
    default:
      return {};
  }
}

/** Later replies may have changed what the sender counts, so a count is either the current one or left out. */
function conclusionOf(
  { answer, senderVotes, hasNewerCopies }: FollowedMessage,
  words: StripWords,
): SenderConclusion | null {
  if (answer === null) return null;
  const { fact } = answer;
  const { text, compared } = verdictOf(answer, words);
  const restraint = answer.isBug ? undefined : restraintOf(answer, words);
  const isOutdated = hasNewerCopies && fact.kind === 'append-acknowledged';
  if (text !== undefined)
    return { conclusion: text, reason: restraint ?? (isOutdated ? undefined : compared) };
  switch (fact.kind) {
    case 'rejection-ignored':
      return { conclusion: words.strip.ignoresReply, reason: words.strip.earlierAttempt };
    case 'append-acknowledged':
      return restraint === undefined
        ? null
        : { conclusion: words.strip.ignoresReply, reason: restraint };
    case 'vote-counted':
      return fact.old === undefined && senderVotes !== null
        ? { conclusion: words.strip.countsVotes(senderVotes, fact.needed) }
        : null;
    default:
      return null;
  }
}

/** Says why the server of an event held back, if it did. */
function restraintOf(event: RunEvent | null, { strip }: StripWords): string | undefined {
  const texts = (event ? findRestraints(event.after) : []).map((restraint) => {
    switch (restraint.kind) {
      case 'commit-limited':
        return strip.restraints.commitLimited(restraint.leaderCommit, restraint.end);
      case 'entries-kept':
        return strip.restraints.entriesKept(restraint.first, restraint.last);
      case 'commit-kept':
        return strip.restraints.commitKept(restraint.commitIndex);
      case 'match-kept':
        return strip.restraints.matchKept(restraint.follower, restraint.matchIndex);
      case 'older-term':
        return strip.restraints.olderTerm(restraint.index);
    }
  });
  return texts.length === 0 ? undefined : texts.join(strip.separator);
}

/** Formats the verdict that the logs give for an event. A violation's verdict would be about two events. */
function verdictOf(
  event: RunEvent,
  { verdicts }: StripWords,
): Record<'text' | 'compared', string | undefined> {
  const annotations = event.annotations.filter(({ kind }) => kind !== 'contradiction');
  const [verdict] = verdictsOf(highlightOfEvents({ ...event, annotations }));
  return {
    text: verdict && formatVerdict(verdicts, verdict.phrase),
    compared: verdict?.compared && formatVerdict(verdicts, verdict.compared),
  };
}

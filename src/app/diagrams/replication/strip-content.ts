/* What the strip says about a message. */
import type { Entry } from '../../../core/raft/log.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { verdictsOf } from '../../../i18n/describe/verdicts.js';
import type { ReplicationWords } from '../../../i18n/en/replication.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatVerdict } from '../../../i18n/format-verdict.js';
import type { LogEnd, RunEvent } from '../../../teaching/annotations/annotation-types.js';
import { voteDecisionAnnotations } from '../../../teaching/annotations/election-annotations.js';
import { highlightOfEvents } from '../../../teaching/annotations/highlight.js';
import { consistencyCheckAnnotations } from '../../../teaching/annotations/log-annotations.js';
import {
  progressOf,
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
  const checked =
    'candidateId' in request
      ? ({ field: 'lastLog', index: request.lastLogIndex, term: request.lastLogTerm } as const)
      : ({
          field: 'lastIncluded',
          index: request.lastIncludedIndex,
          term: request.lastIncludedTerm,
        } as const);
  return { checked, entries: null, leaderCommit: null };
}

export interface StripDecision {
  readonly isAccepted: boolean;
  /** The decision, without the server's name. */
  readonly text: string;
  /** The reason, and what the receiver did. */
  readonly details: readonly string[];
}

type Verdicts = Words['verdicts'];

/** Returns the receiver's decision, or null if it has made none. The reasons are the verdicts that the logs show. */
export function stripDecisionOf(
  { exchange, receipt }: FollowedMessage,
  words: ReplicationWords,
  verdicts: Verdicts,
): StripDecision | null {
  if (exchange.reply?.body == null) return null;
  const isAccepted = hasPositiveReply(exchange);
  const plain = isAccepted ? words.accepts : words.rejects;
  if (receipt === null) return { isAccepted, text: plain, details: [] };
  if (receipt.isBug) return { isAccepted, text: plain, details: verdictTexts(receipt, verdicts) };
  const about = (pattern: RegExp): readonly string[] => {
    const fact = receipt.after.event.facts.find(({ kind }) => pattern.test(kind));
    return fact ? verdictTexts(withMainFact(receipt, fact), verdicts) : [];
  };
  const [decision = plain, ...reasons] = about(
    /^(append|vote|pre-vote|snapshot)-(accepted|granted|installed|refused)$/,
  );
  const learned = about(/^commit-learned$/);
  if (!isAccepted || exchange.path !== '/append_entries' || exchange.request.entries.length === 0)
    return { isAccepted, text: decision, details: learned.length > 0 ? learned : reasons };
  const deleted = about(/^entries-deleted$/).slice(0, 1);
  return {
    isAccepted,
    text: plain,
    details: [...reasons, ...deleted, decision].filter((text) => text !== plain),
  };
}

/** Says whether the sender has the reply, and what it concluded from it. */
export function senderTextsOf(
  message: FollowedMessage,
  words: ReplicationWords,
  verdicts: Verdicts,
): readonly string[] {
  const status = words.atSender[progressOf(message)]?.(message.exchange.from);
  return status === undefined
    ? []
    : [status, ...(message.answer ? verdictTexts(message.answer, verdicts) : [])];
}

/** Annotates an event for one of its facts. Its own main fact may be another, such as a deletion or a new term. */
function withMainFact(event: RunEvent, fact: Fact): RunEvent {
  if (fact.kind === 'append-accepted')
    return { ...event, fact, annotations: consistencyCheckAnnotations(fact, event) };
  if (fact.kind === 'vote-granted' || fact.kind === 'vote-refused')
    return { ...event, fact, annotations: voteDecisionAnnotations(fact, event) };
  return { ...event, fact };
}

function verdictTexts(event: RunEvent, table: Verdicts): readonly string[] {
  const annotations = event.annotations.filter(({ kind }) => kind !== 'contradiction');
  return verdictsOf(highlightOfEvents({ ...event, annotations })).flatMap(({ phrase, compared }) =>
    [phrase, ...(compared ? [compared] : [])].map((one) => formatVerdict(table, one)),
  );
}

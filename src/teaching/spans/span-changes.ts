import { factPriority, isTriggerFact } from '../../core/history/fact-priority.js';
import { endsRound, hasFactPurpose } from '../../core/history/fact-traits.js';
import { isRefusedVote } from '../../core/history/news.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import type { RunEvent } from '../annotations/annotation-types.js';

/** Something that one or more servers did in a span, such as voting for the same candidate. */
export interface SpanChange {
  /** The latest of `facts`. */
  readonly fact: Fact;
  readonly facts: readonly Fact[];
  /** The servers that did it, in the order of their names. */
  readonly nodes: readonly NodeId[];
  /** The events in which they did it, oldest first. */
  readonly events: readonly RunEvent[];
  /** How important it is, on the scale of `factPriority`. */
  readonly rank: number;
  /** True if it joins the refusals of several candidates by servers that had already voted. */
  readonly refusesSecondVotes: boolean;
}

/** A change below this rank, such as a leader's bookkeeping, is left out if the span has a more important one. */
const MAJOR_RANK = 5;

/** A candidate that gives up matters more than a refusal to vote twice, and less than anything that changes a log. */
const CONCESSION_RANK = MAJOR_RANK + 0.25;

/** The rank of a refused pre-vote in a span that ends with a real vote, which matters more. */
const PRE_VOTE_REFUSAL_RANK = MAJOR_RANK + 0.75;

/** This is added to the rank of a fact that ends a round, which matters more than any decision. */
const ROUND_END_RANK = 20;

/** A fact and its event. If the fact joins the ranges of several events, `since` is the first of them. */
interface ReportedFact {
  readonly fact: Fact;
  readonly event: RunEvent;
  readonly since: RunEvent;
}

/**
 * Returns a fact's importance among the facts of other events, or 0 if it is no news. It differs from `factPriority`,
 * which ranks the facts of one event. Facts that end a round come first, then rejections, and then votes and stored entries. A refusal
 * to vote twice or in an old term and a reply to a client come after these, because they only follow from earlier decisions.
 */
function rankOf(fact: Fact): number {
  if (endsRound(fact)) return ROUND_END_RANK + factPriority(fact);
  switch (fact.kind) {
    case 'vote-granted':
      return fact.votedFor === fact.candidate ? 2 : factPriority(fact);
    case 'vote-refused':
      return fact.reason === 'already-voted' || fact.reason === 'stale-term'
        ? MAJOR_RANK
        : factPriority(fact);
    case 'snapshot-ignored':
    case 'client-answered':
      return MAJOR_RANK;
    case 'term-adopted':
      return fact.role === 'candidate' ? CONCESSION_RANK : 2;
    case 'leader-recognised':
      return fact.rule === 'candidates-3' ? CONCESSION_RANK : 2;
    case 'vote-counted':
    case 'pre-vote-counted':
      return 3;
    case 'append-acknowledged':
      return fact.matchIndex > fact.before ? 3 : 0;
    case 'entry-stored':
      // It matters less than a rejection.
      return factPriority(fact) - 0.5;
    case 'commit-learned':
      // It matters less than a vote or a new entry on another server.
      return fact.to > fact.from ? factPriority(fact) - 0.5 : 0;
    default:
      return isTriggerFact(fact) || hasFactPurpose(fact, 'passes') ? 0 : factPriority(fact);
  }
}

/** True if a fact changes more than a server's bookkeeping. */
export const isMajorFact = (fact: Fact): boolean => rankOf(fact) >= MAJOR_RANK;

/** True if an event adds anything to the summary of a span. */
export const hasNews = ({ after }: RunEvent): boolean =>
  after.event.facts.some((fact) => rankOf(fact) > 0);

/** True if an event changes more than a server's bookkeeping. */
export const hasMajorNews = ({ after }: RunEvent): boolean => after.event.facts.some(isMajorFact);

/** Returns the values in which two facts of one kind must agree, so that one sentence can describe both. */
function sharedValuesOf(fact: Fact): readonly unknown[] {
  switch (fact.kind) {
    case 'vote-granted':
    case 'vote-refused':
    case 'pre-vote-granted':
    case 'pre-vote-refused':
      return [fact.candidate, fact.term];
    case 'election-started':
    case 'pre-vote-started':
      return [fact.term];
    case 'term-adopted':
      return [fact.to, fact.role];
    case 'leader-recognised':
      return [fact.leader, fact.term, fact.rule];
    case 'append-refused':
      return [fact.leader];
    case 'append-accepted':
      return [fact.leader, fact.from, fact.stored];
    case 'entries-deleted':
    case 'commit-learned':
      return [fact.from, fact.to, fact.despite];
    case 'snapshot-taken':
    case 'snapshot-installed':
      return [fact.lastIncludedIndex];
    case 'configured':
      return [fact.how, fact.index];
    case 'vote-counted':
    case 'pre-vote-counted':
      return [fact.node, fact.term];
    case 'append-acknowledged':
      return [fact.node, fact.matchIndex];
    case 'next-index-lowered':
      return [fact.node, fact.nextIndex];
    case 'commit-withheld':
      return [fact.node, fact.index];
    case 'client-answered':
      return [fact.node];
    case 'message-dropped':
      return [fact.by];
    default:
      return [fact];
  }
}

/** If `later` continues the range of entries in `earlier` on the same server, returns one fact for the whole range. */
function joinRanges(earlier: Fact, later: Fact): Fact | null {
  if (earlier.kind === 'append-accepted' && later.kind === 'append-accepted') {
    const { node, leader, from, stored } = earlier;
    const continues =
      node === later.node && leader === later.leader && from + stored === later.from;
    return continues ? { ...later, from, stored: stored + later.stored } : null;
  }
  if (earlier.kind !== 'committed' && earlier.kind !== 'commit-learned') return null;
  return later.kind === earlier.kind && later.node === earlier.node
    ? { ...later, from: earlier.from }
    : null;
}

/** True if a follower enters a term in order to answer a candidate. The sentence about its answer names that term. */
const isImpliedByVote = (fact: Fact, facts: readonly Fact[]): boolean =>
  fact.kind === 'term-adopted' &&
  fact.role === 'follower' &&
  facts.some(({ kind }) => kind === 'vote-granted' || kind === 'vote-refused');

function listNews(events: readonly RunEvent[]): readonly ReportedFact[] {
  const news: ReportedFact[] = [];
  for (const event of events) {
    const { facts } = event.after.event;
    for (const fact of facts.filter((one) => rankOf(one) > 0 && !isImpliedByVote(one, facts))) {
      const i = news.findIndex((earlier) => joinRanges(earlier.fact, fact) !== null);
      const [earlier] = i < 0 ? [] : news.splice(i, 1);
      const joined = earlier && joinRanges(earlier.fact, fact);
      news.push({ fact: joined ?? fact, event, since: earlier?.since ?? event });
    }
  }
  return news;
}

const isSecondVote = (fact: Fact): fact is FactOfKind<'vote-refused'> =>
  fact.kind === 'vote-refused' && fact.reason === 'already-voted';

/** True if two different servers delete their logs from the same entry on. */
export const deletesSameEntry = (a: Fact, b: Fact): boolean =>
  a.kind === 'entries-deleted' &&
  b.kind === a.kind &&
  a.node !== b.node &&
  a.from === b.from &&
  a.ownTerm === b.ownTerm;

/** True if a server's log ends differently in two worlds. A snapshot alone changes nothing. */
export function hasLogChanged(id: NodeId, before: World, after: World): boolean {
  const [a, b] = [before, after].map((world) => findServer(world, id)?.node.log);
  return a?.length !== b?.length || (a && lastLogTerm(a)) !== (b && lastLogTerm(b));
}

/** True if a server's log has changed since its rejection, so that the picture can no longer show the reason. */
const isOutdatedRejection = (
  fact: Fact,
  { after }: RunEvent,
  events: readonly RunEvent[],
): boolean =>
  (fact.kind === 'append-refused' || isRefusedVote(fact)) &&
  hasLogChanged(fact.node, after, events.at(-1)?.after ?? after);

/** Lists what the servers did in some events, in the order in which it happened. Routine events add nothing. */
export function listSpanChanges(events: readonly RunEvent[]): readonly SpanChange[] {
  const changes = new Map<string, SpanChange>();
  const news = listNews(events);
  const endsWithVote = events.at(-1)?.fact.kind === 'vote-granted';
  const secondVotes = news.map(({ fact }) => fact).filter(isSecondVote);
  for (const { fact, event, since } of news) {
    const refusesSecondVotes =
      isSecondVote(fact) &&
      secondVotes.some(({ term, candidate }) => term === fact.term && candidate !== fact.candidate);
    const shared = refusesSecondVotes ? [fact.term] : sharedValuesOf(fact);
    const ownRank =
      fact.kind === 'pre-vote-refused' && endsWithVote ? PRE_VOTE_REFUSAL_RANK : rankOf(fact);
    const rank = isOutdatedRejection(fact, event, events) ? MAJOR_RANK : ownRank;
    const key = JSON.stringify([fact.kind, rank, ...shared]);
    const { facts = [], nodes = [], events: earlier = [] } = changes.get(key) ?? {};
    const node = 'node' in fact ? (fact.node ?? []) : [];
    changes.set(key, {
      fact,
      facts: [...facts, fact],
      nodes: [...new Set(nodes.concat(node))].toSorted(),
      events: [...new Set([...earlier, since, event])],
      rank,
      refusesSecondVotes,
    });
  }
  return [...changes.values()];
}

export const isMajorChange = ({ rank }: SpanChange): boolean => rank >= MAJOR_RANK;

/**
 * True for a change that is not worth a sentence beside more important news. A new term always is. So is a retry,
 * because the follower's next rejection would otherwise answer a request that nobody has mentioned.
 */
export const isBookkeeping = (change: SpanChange): boolean =>
  !isMajorChange(change) &&
  change.fact.kind !== 'term-adopted' &&
  change.fact.kind !== 'next-index-lowered';

import { factPriority, isTriggerFact } from '../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../core/history/fact-traits.js';
import { isRefusedVote } from '../../core/history/news.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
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
  /** True if the span has votes from several terms, so that a sentence about a vote must name its term. */
  readonly namesTerm: boolean;
  /** True if it joins the refusals of several candidates by servers that had already voted. */
  readonly refusesSecondVotes: boolean;
}

/** A change below this rank, such as a leader's bookkeeping, is left out if the span has a more important one. */
const MAJOR_RANK = 5;

/** Refusals that decide an election matter more than the votes and the step-down that it also caused. */
const DECIDING_REFUSAL_RANK = 12;

/** A fact and its event. If the fact joins the ranges of several events, `since` is the first of them. */
interface ReportedFact {
  readonly fact: Fact;
  readonly event: RunEvent;
  readonly since: RunEvent;
}

/**
 * Returns a fact's importance among the facts of other events, or 0 if it is no news. It differs from `factPriority`,
 * which ranks the facts of one event: a change of state matters more than a rejection or a reply to a client.
 */
function rankOf(fact: Fact): number {
  switch (fact.kind) {
    case 'entries-deleted':
      return 8;
    case 'vote-granted':
      return fact.votedFor === fact.candidate ? 2 : factPriority(fact);
    case 'vote-refused':
    case 'pre-vote-refused':
    case 'append-refused':
    case 'commit-withheld':
    case 'snapshot-refused':
    case 'snapshot-ignored':
    case 'client-answered':
      return MAJOR_RANK;
    case 'term-adopted':
      return { follower: 2, candidate: MAJOR_RANK, leader: 11 }[fact.role];
    case 'leader-recognised':
      return fact.rule === 'candidates-3' ? MAJOR_RANK : 2;
    case 'vote-counted':
    case 'pre-vote-counted':
      return 3;
    case 'append-acknowledged':
      return fact.matchIndex > fact.before ? 3 : 0;
    case 'commit-learned':
      // It matters less than a vote or a new entry on another server.
      return fact.to > fact.from ? factPriority(fact) - 0.5 : 0;
    default:
      return isTriggerFact(fact) || hasFactPurpose(fact, 'passes') ? 0 : factPriority(fact);
  }
}

/** True for a refusal in an election that was lost or split in these events, if nobody has won or moved on. */
function decidesElection(fact: Fact, events: readonly RunEvent[]): boolean {
  const [first, last] = [events[0], events.at(-1)];
  if (!isRefusedVote(fact) || first === undefined || last === undefined) return false;
  const { candidate, term } = fact;
  if (findServer(last.after, candidate)?.node.candidacy?.term !== term) return false;
  const outcomes = [...outcomesSince(last.moment.outcomes, first.before.events)];
  if (outcomes.some(({ kind }) => kind === 'won-election')) return false;
  return outcomes.some((outcome) =>
    outcome.kind === 'lost-election'
      ? outcome.candidate === candidate && outcome.term === term && outcome.refusals.length > 0
      : outcome.kind === 'split-election' && outcome.term === term,
  );
}

/** True if an event adds anything to the summary of a span. */
export const hasNews = ({ after }: RunEvent): boolean =>
  after.event.facts.some((fact) => rankOf(fact) > 0);

/** True if an event changes more than a server's bookkeeping. */
export const hasMajorNews = ({ after }: RunEvent): boolean =>
  after.event.facts.some((fact) => rankOf(fact) >= MAJOR_RANK);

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

function listNews(events: readonly RunEvent[]): readonly ReportedFact[] {
  const news: ReportedFact[] = [];
  for (const event of events) {
    for (const fact of event.after.event.facts.filter((one) => rankOf(one) > 0)) {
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

/** Lists what the servers did in some events, in the order in which it happened. Routine events add nothing. */
export function listSpanChanges(events: readonly RunEvent[]): readonly SpanChange[] {
  const changes = new Map<string, SpanChange>();
  const news = listNews(events);
  const voteTerms = new Set(
    news.flatMap(({ fact }) =>
      fact.kind === 'vote-granted' || fact.kind === 'vote-refused' ? fact.term : [],
    ),
  );
  const secondVotes = news.map(({ fact }) => fact).filter(isSecondVote);
  for (const { fact, event, since } of news) {
    const refusesSecondVotes =
      isSecondVote(fact) &&
      secondVotes.some(({ term, candidate }) => term === fact.term && candidate !== fact.candidate);
    const shared = refusesSecondVotes ? [fact.term] : sharedValuesOf(fact);
    const key = JSON.stringify([fact.kind, rankOf(fact), ...shared]);
    const { facts = [], nodes = [], events: earlier = [] } = changes.get(key) ?? {};
    const node = 'node' in fact ? (fact.node ?? []) : [];
    changes.set(key, {
      fact,
      facts: [...facts, fact],
      nodes: [...new Set(nodes.concat(node))].toSorted(),
      events: [...new Set([...earlier, since, event])],
      rank:
        !refusesSecondVotes && decidesElection(fact, events) ? DECIDING_REFUSAL_RANK : rankOf(fact),
      namesTerm: voteTerms.size > 1,
      refusesSecondVotes,
    });
  }
  const all = [...changes.values()];
  if (all.every(({ rank }) => rank < MAJOR_RANK)) return all;
  // A retry stays, because the follower's next rejection would otherwise answer a request that nobody has mentioned.
  return all.filter(({ rank, fact }) => rank >= MAJOR_RANK || fact.kind === 'next-index-lowered');
}

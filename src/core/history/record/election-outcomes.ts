import { lastLogTerm, type NodeId, type RaftNode } from '../../raft/node.js';
import { isOutvoted } from '../../raft/quorum.js';
import { FIGURE_2_RULES } from '../../raft/rules.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { findServer, rulesOf, type World } from '../../simulation/world.js';
import type { PersistentList } from '../../util/persistent-list.js';
import { isAtNews } from '../activity.js';
import type { EventTime } from '../event-age.js';
import { canReplyTo, majorityOutlookOf, missingMajorityOf } from '../majority-outlook.js';
import { isRefusedVote, startsElection } from '../news.js';
import type { TimedFact } from '../timed-fact.js';
import { findTermVotes } from '../vote-history.js';
import type { EventContext, ItemUpdate } from './event-context.js';
import type { LostElection, RunOutcome, VoteRefusal, WonElection } from './outcome-types.js';
import { findDividedVotes } from './split-outcomes.js';
import {
  candidatesOf,
  findSplitOfTerm,
  outcomesOfTerm,
  type OutcomeLists,
} from './term-outcomes.js';
import { isPendingRequest } from '../../simulation/exchange.js';
import { itemsSince } from './latest-items.js';

/** One candidate's election or pre-vote, while it is undecided. */
export interface OpenElection extends Candidacy {
  /** True if it only repeats earlier failures. */
  readonly isFolded: boolean;
  /** Set once a later term has been won. After that, its end is no news, and only explains its term. */
  readonly isOvertaken?: true;
  /** Set once the candidate has seen a later term, and has become a follower. */
  readonly hasYielded?: true;
}

type Candidacy = Pick<LostElection, 'candidate' | 'term' | 'isPreVote' | 'refusals' | 'start'>;

/** The timeout, handover or successful pre-vote with which an election or a pre-vote began. */
export type ElectionStart = TimedFact<FactOfKind<'election-started' | 'pre-vote-started'>>;

export const isElectionStart = (timed: TimedFact): timed is ElectionStart =>
  startsElection(timed.fact);

interface KnownElections extends OutcomeLists {
  readonly actions: PersistentList<TimedFact>;
  /** It includes those of the present event. */
  readonly elections: PersistentList<ElectionStart>;
  readonly openElections: readonly OpenElection[];
}

/** A failure, and the elections that it ends. */
interface Failure {
  readonly outcome: RunOutcome;
  readonly elections: readonly OpenElection[];
}

/** The reasons for refusing a vote. A loss names the most frequent one, and of equally frequent ones the first. */
const REFUSAL_REASONS = ['log-behind', 'has-leader', 'already-voted', 'stale-term'] as const;

/** A late refusal belongs to one of this many latest outcomes. */
const MAX_OUTCOMES_SEARCHED = 10;

/** Follows every election through an event. An election fails at most once, but can still be won if a fault ends. */
export function updateElections(
  known: KnownElections,
  context: EventContext,
  now: EventTime,
): ItemUpdate<OpenElection> & { readonly folded: readonly RunOutcome[] } {
  let open = known.openElections;
  const ended: RunOutcome[] = [];
  const folded: RunOutcome[] = [];
  function close(failure: Failure | null): void {
    if (failure === null) return;
    const { outcome, elections } = failure;
    // A split vote is news even after other failures, unless the term before was split too.
    const isNewSplit =
      outcome.kind === 'split-election' &&
      findSplitOfTerm({ record: known, votes: context.votes }, outcome.term - 1) === null;
    const isNews = elections.some((one) => !one.isOvertaken && (isNewSplit || !one.isFolded));
    (isNews ? ended : folded).push(outcome);
    open = open.filter((one) => !elections.includes(one));
  }
  for (const fact of context.world.event.facts) {
    if (startsElection(fact)) {
      const { node: candidate, term } = fact;
      const isPreVote = fact.kind === 'pre-vote-started';
      const last = open.find((one) => one.candidate === candidate);
      const hasPassedPreVote = last?.isPreVote === true && !isPreVote;
      if (last !== undefined && !hasPassedPreVote)
        close(
          findSplit(last, open, context, now) ?? {
            outcome: lossOf(last, context, now),
            elections: [last],
          },
        );
      const start = itemsSince(known.elections, now.event - 1).find(
        ({ fact: one }) => one.kind === fact.kind && one.node === candidate,
      )!;
      const isFolded = !isAtNews(context);
      const started = { candidate, term, isPreVote, start, refusals: [], isFolded };
      open = [...open.filter((one) => one !== last), started];
    } else if (fact.kind === 'became-leader') {
      ended.push(winOf(fact, known, context, now));
      // The win also ends the elections of its rivals, and pre-votes. An earlier term still needs its own outcome.
      open = open.flatMap((one) => {
        if (one.term > fact.term) return one;
        return one.term < fact.term && !one.isPreVote ? { ...one, isOvertaken: true } : [];
      });
    } else if (fact.kind === 'term-adopted') {
      open = open.map((one) =>
        one.candidate === fact.node && !one.isPreVote ? { ...one, hasYielded: true } : one,
      );
    } else if (isRefusedVote(fact)) open = open.map((one) => withRefusal(one, fact, now.event));
  }
  // The crash itself is the news, so the loss only explains its term.
  for (const election of open.filter((one) => isDown(one, context.world))) {
    const loss = lossOf(election, context, now);
    folded.push(
      election.hasYielded ? loss : { ...loss, reason: 'crashed', refusals: [], absent: [] },
    );
    open = open.filter((one) => one !== election);
  }
  for (const election of open)
    if (open.includes(election))
      close(findSplit(election, open, context, now) ?? findLoss(election, open, context, now));
  return { open, ended, folded };
}

const isDown = ({ candidate }: OpenElection, world: World): boolean =>
  findServer(world, candidate)?.status === 'down';

const rivalsOf = (election: OpenElection, open: readonly OpenElection[]): readonly OpenElection[] =>
  election.isPreVote
    ? []
    : open.filter((one) => one !== election && one.term === election.term && !one.isPreVote);

const isCampaigning = ({ candidate, term }: OpenElection, world: World): boolean =>
  findServer(world, candidate)?.node.candidacy?.term === term;

const isOutOfReach = (election: OpenElection, world: World): boolean =>
  isCampaigning(election, world) &&
  majorityOutlookOf(world, election.candidate, { refusedBy: votersOf(election.refusals) }) ===
    'out-of-reach';

/**
 * Finds a split vote: at least two undecided candidates of a term can reach a majority, but the votes are divided so
 * that nobody can win. It is reported once all votes are cast and a refusal shows it, or once a candidate gives up.
 */
function findSplit(
  election: OpenElection,
  open: readonly OpenElection[],
  context: EventContext,
  now: EventTime,
): Failure | null {
  const { world } = context;
  const { term } = election;
  const rivals = rivalsOf(election, open);
  if (rivals.length === 0) return null;
  const elections = [election, ...rivals].filter((one) => !isOutOfReach(one, world));
  const divided =
    elections.length > 1 && elections.includes(election) && findDividedVotes(term, context);
  if (!divided) return null;
  const { isComplete, ...votes } = divided;
  const isShown = isComplete && elections.some(({ refusals }) => refusals.length > 0);
  if (!isShown && isCampaigning(election, world)) return null;
  const { start } = open.find((one) => elections.includes(one)) ?? election;
  return { outcome: { kind: 'split-election', ...now, start, term, ...votes }, elections };
}

function findLoss(
  election: OpenElection,
  open: readonly OpenElection[],
  context: EventContext,
  now: EventTime,
): Failure | null {
  if (!hasFailed(election, context.world)) return null;
  const outcome = lossOf(election, context, now);
  // If the votes went to a rival, this election ends with that rival's win, or in a split vote.
  const awaitsRival =
    outcome.reason === 'already-voted' &&
    rivalsOf(election, open).some(
      (one) => !hasFailed(one, context.world) || findDividedVotes(one.term, context) !== null,
    );
  return awaitsRival ? null : { outcome, elections: [election] };
}

function hasFailed({ candidate, term, refusals }: OpenElection, world: World): boolean {
  const server = findServer(world, candidate);
  if (server?.node.candidacy?.term !== term)
    return refusals.length > 0 || !isAskingForVotes(world, candidate, term);
  if (server.status === 'paused') return false;
  const outlook = majorityOutlookOf(world, candidate, { refusedBy: votersOf(refusals) });
  // A server with a higher term is certain to refuse, but the loss has no reason to show until it does.
  return outlook === 'out-of-reach' || (outlook === 'refused' && refusals.length > 0);
}

const isAskingForVotes = ({ exchanges }: World, candidate: NodeId, term: number): boolean =>
  exchanges.some(
    (one) =>
      one.from === candidate &&
      isPendingRequest(one) &&
      (one.path === '/request_vote' || one.path === '/pre_vote') &&
      one.request.term === term,
  );

const votersOf = (refusals: readonly VoteRefusal[]): readonly NodeId[] =>
  refusals.map(({ voter }) => voter).toSorted();

function lossOf(election: OpenElection, context: EventContext, now: EventTime): LostElection {
  const { world, activity } = context;
  const { candidate, term, isPreVote, start, refusals } = election;
  const node = findServer(world, candidate)?.node;
  const canStillWin =
    node !== undefined && isCampaigning(election, world) && !isOutvoted(node, votersOf(refusals));
  const silent = world.servers.filter(
    (server) =>
      !canReplyTo(world, server, candidate) &&
      !votersOf(refusals).includes(server.id) &&
      !node?.candidacy?.granted.includes(server.id),
  );
  const absent = canStillWin ? silent.map(({ id }) => id) : [];
  const loss = {
    kind: 'lost-election',
    ...now,
    start,
    candidate,
    term,
    isPreVote,
    refusals: [],
    absent,
    isRepeat: false,
  } as const;
  if (canStillWin && isOutOfReach(election, world)) {
    const isRepeat = (activity.repetitions.elections[candidate] ?? 0) > 1;
    return { ...loss, reason: missingMajorityOf(world, node), isRepeat };
  }
  const byReason = REFUSAL_REASONS.map((reason) => ({
    reason,
    refusals: refusals.filter((refusal) => refusal.reason === reason),
  }));
  const main = byReason.toSorted((a, b) => b.refusals.length - a.refusals.length)[0]!;
  if (main.refusals.length === 0)
    return { ...loss, reason: election.hasYielded ? 'later-term' : 'too-few-votes', absent: [] };
  if (!canStillWin) return { ...loss, ...main };
  // A server is missed only if its vote could have changed the result.
  const opposed = world.servers
    .filter(
      (one) =>
        isPledgedElsewhere(one.node, node) ||
        (silent.includes(one) && wouldRefuseLog(world, one.node, node)),
    )
    .map(({ id }) => id);
  const isFinal = isOutvoted(node, [...votersOf(refusals), ...opposed]);
  return { ...loss, ...main, absent: isFinal ? [] : absent };
}

/** True if a candidate lacks a voter's vote, and the voter is in a later term or has voted for a rival. */
function isPledgedElsewhere(voter: RaftNode, { id, candidacy }: RaftNode): boolean {
  if (candidacy === null || candidacy.granted.includes(voter.id)) return false;
  return voter.currentTerm === candidacy.term
    ? (voter.votedFor ?? id) !== id
    : voter.currentTerm > candidacy.term;
}

/** True if a voter would refuse a candidate because of its log. Recordings use a negative term for an unknown log. */
function wouldRefuseLog(world: World, voter: RaftNode, candidate: RaftNode): boolean {
  const [own, theirs] = [logEndOf(voter), logEndOf(candidate)];
  const hasGranted = voter.votedFor === candidate.id && voter.currentTerm === candidate.currentTerm;
  // An edited rule can read the request, so it cannot be asked about one that never arrived.
  const isEdited = rulesOf(world).isUpToDate !== FIGURE_2_RULES.isUpToDate;
  return !isEdited && !hasGranted && theirs.term >= 0 && !FIGURE_2_RULES.isUpToDate(theirs, own);
}

const logEndOf = ({ log }: RaftNode): { index: number; term: number } => ({
  index: log.length,
  term: lastLogTerm(log),
});

function winOf(
  win: FactOfKind<'became-leader'>,
  record: KnownElections,
  { votes, world }: EventContext,
  now: EventTime,
): WonElection {
  const { node: candidate, term } = win;
  const failures = outcomesOfTerm({ record, votes }, term)
    .filter((one) => one.kind !== 'won-election')
    .filter((one) => candidatesOf(one).includes(candidate));
  // The election of a real server may have begun unobserved.
  const start = itemsSince(record.elections, 0).find(
    ({ fact }) => fact.node === candidate && fact.term === term,
  ) ?? { ...now, fact: win };
  const voters = (findTermVotes(votes, term)?.ballots ?? [])
    .filter((ballot) => ballot.candidate === candidate && ballot.state === 'counted')
    .map(({ voter }) => voter)
    .toSorted();
  const absent = new Set(failures.flatMap((one) => one.absent));
  // A vote can have been on its way since before the fault, or be delivered by hand across a cut, so its arrival proves
  // no repair. It does if its request was sent after the failure, even if a new fault has cut its voter off since.
  const { event } = world;
  const isAnswerAfterFailure = (id: NodeId): boolean =>
    event.kind === 'message' &&
    event.exchange.to === id &&
    event.exchange.sentAt > (failures[0]?.at ?? Infinity) &&
    !itemsSince(record.actions, failures[0]?.event ?? Infinity).some(
      ({ fact }) => fact.kind === 'message-delivered' && fact.exchange === event.exchange.id,
    );
  const regained = world.servers
    .filter(({ id }) => voters.includes(id) && absent.has(id))
    .filter((one) => isAnswerAfterFailure(one.id) || canReplyTo(world, one, candidate))
    .map(({ id }) => id);
  return { kind: 'won-election', ...now, start, candidate, term, voters, regained };
}

/** Adds a fact to an election's refusals, if it is a voter's first refusal in that election. */
function withRefusal<Election extends Candidacy>(
  election: Election,
  fact: Fact,
  event: number,
): Election {
  const { candidate, term, isPreVote, refusals } = election;
  const isNew =
    isRefusedVote(fact) &&
    fact.candidate === candidate &&
    fact.term === term &&
    isPreVote === (fact.kind === 'pre-vote-refused') &&
    !votersOf(refusals).includes(fact.node);
  return isNew
    ? { ...election, refusals: [...refusals, { voter: fact.node, reason: fact.reason, event }] }
    : election;
}

/** Adds the event's refusal to an election that was already lost for the same reason. */
export function withLateRefusals(
  list: PersistentList<RunOutcome>,
  { event, events }: World,
): PersistentList<RunOutcome> {
  const fact = event.facts.find(isRefusedVote);
  if (fact === undefined) return list;
  for (let i = list.length; i > Math.max(0, list.length - MAX_OUTCOMES_SEARCHED); i--) {
    const outcome = list.at(i);
    if (outcome.kind !== 'lost-election' || outcome.candidate !== fact.candidate) continue;
    const updated =
      outcome.reason === fact.reason && !outcome.absent.includes(fact.node)
        ? withRefusal(outcome, fact, events)
        : outcome;
    return updated === outcome ? list : list.with(i, updated);
  }
  return list;
}

import type { NodeId } from '../../raft/node.js';
import { isOutvoted } from '../../raft/quorum.js';
import type { Fact } from '../../simulation/facts.js';
import { findServer, type World } from '../../simulation/world.js';
import type { PersistentList } from '../../util/persistent-list.js';
import { isAtNews } from '../activity.js';
import type { EventTime } from '../event-age.js';
import { canReplyTo, majorityOutlookOf } from '../majority-outlook.js';
import { isRefusedVote, startsElection } from '../news.js';
import { findTermVotes, type VoteHistory } from '../vote-history.js';
import type { EventContext, StoryUpdate } from './event-context.js';
import type { LostElection, RunOutcome, VoteRefusal, WonElection } from './outcome-types.js';

/** One candidate's election or pre-vote, while it is undecided. */
export type OpenElection = Pick<LostElection, 'candidate' | 'term' | 'isPreVote' | 'refusals'>;

/** The reasons for refusing a vote, the most instructive first. */
const REFUSAL_REASONS = ['log-behind', 'has-leader', 'already-voted', 'stale-term'] as const;

/** A late refusal belongs to one of this many latest outcomes. */
const MAX_OUTCOMES_SEARCHED = 10;

/** Follows the elections through an event. An election that only repeats earlier failures is not followed. */
export function updateElections(
  known: readonly OpenElection[],
  context: EventContext,
  now: EventTime,
): StoryUpdate<OpenElection> {
  let open = known;
  const ended: RunOutcome[] = [];
  for (const fact of context.world.event.facts) {
    if (startsElection(fact)) {
      const { node: candidate, term } = fact;
      const isPreVote = fact.kind === 'pre-vote-started';
      const last = open.find((one) => one.candidate === candidate);
      const hasPassedPreVote = last?.isPreVote === true && !isPreVote;
      if (last !== undefined && !hasPassedPreVote) ended.push(lossOf(last, context, now));
      open = open.filter((one) => one !== last);
      if (isAtNews(context)) open = [...open, { candidate, term, isPreVote, refusals: [] }];
    } else if (fact.kind === 'became-leader') {
      ended.push(winOf(fact.node, fact.term, context.votes, now));
      // The win also ends the story of its rivals.
      open = open.filter(({ term }) => term > fact.term);
    } else if (isRefusedVote(fact)) open = open.map((one) => withRefusal(one, fact, now.event));
  }
  return open.length === 0 ? { open, ended } : closeFailedElections({ open, ended }, context, now);
}

function closeFailedElections(
  { open, ended }: StoryUpdate<OpenElection>,
  context: EventContext,
  now: EventTime,
): StoryUpdate<OpenElection> {
  const { world, votes } = context;
  const running = open.filter(({ candidate }) => findServer(world, candidate)?.status !== 'down');
  const undecided = running.filter((one) => !hasFailed(one, world));
  const outcomes = new Map<string, RunOutcome>();
  const stillOpen = running.filter((election) => {
    if (undecided.includes(election)) return true;
    const { candidate, term } = election;
    const loss = lossOf(election, context, now);
    const termVotes = findTermVotes(votes, term);
    const candidates = [...new Set(termVotes?.ballots.map((one) => one.candidate))].toSorted();
    const isContest =
      loss.reason === 'already-voted' && termVotes?.leader === null && candidates.length > 1;
    // If the votes went to a rival, it is not a split vote for as long as that rival can still win.
    if (isContest && undecided.some((one) => one.term === term && !one.isPreVote)) return true;
    if (isContest)
      outcomes.set(`term ${term}`, { kind: 'split-election', ...now, term, candidates });
    else outcomes.set(candidate, loss);
    return false;
  });
  return {
    open: stillOpen.length === open.length ? open : stillOpen,
    ended: [...ended, ...outcomes.values()],
  };
}

function hasFailed({ candidate, term, refusals }: OpenElection, world: World): boolean {
  const server = findServer(world, candidate);
  if (server?.node.candidacy?.term !== term)
    return refusals.length > 0 || !isAskingForVotes(world, candidate);
  if (server.status === 'paused') return false;
  const outlook = majorityOutlookOf(world, candidate, { refusedBy: votersOf(refusals) });
  // A server with a higher term is certain to refuse, but the loss has no reason to show until it does.
  return outlook === 'out-of-reach' || (outlook === 'refused' && refusals.length > 0);
}

const isAskingForVotes = ({ exchanges }: World, candidate: NodeId): boolean =>
  exchanges.some(
    ({ from, phase, path }) => from === candidate && phase === 'request' && path.endsWith('vote'),
  );

const votersOf = (refusals: readonly VoteRefusal[]): readonly NodeId[] =>
  refusals.map(({ voter }) => voter).toSorted();

function lossOf(election: OpenElection, context: EventContext, now: EventTime): LostElection {
  const { world, activity } = context;
  const { candidate, term, refusals } = election;
  const node = findServer(world, candidate)?.node;
  const loss = { kind: 'lost-election', ...now, ...election, absent: [], isRepeat: false } as const;
  const isCampaigning = node?.candidacy?.term === term;
  const isRefused = node !== undefined && isOutvoted(node, votersOf(refusals));
  const outlook = majorityOutlookOf(world, candidate, { refusedBy: votersOf(refusals) });
  if (!isRefused && isCampaigning && outlook === 'out-of-reach') {
    const isRepeat = (activity.repetitions.elections[candidate] ?? 0) > 1;
    return { ...loss, reason: 'no-majority', refusals: [], isRepeat };
  }
  const reason = REFUSAL_REASONS.find((one) => refusals.some((refusal) => refusal.reason === one));
  if (reason === undefined) return { ...loss, reason: 'too-few-votes', refusals: [] };
  const silent = world.servers.filter(
    (server) => !canReplyTo(world, server, candidate) && !votersOf(refusals).includes(server.id),
  );
  return {
    ...loss,
    reason,
    refusals: refusals.filter((refusal) => refusal.reason === reason),
    absent: isCampaigning && !isRefused ? silent.map(({ id }) => id) : [],
  };
}

function winOf(candidate: NodeId, term: number, votes: VoteHistory, now: EventTime): WonElection {
  const voters = (findTermVotes(votes, term)?.ballots ?? [])
    .filter((ballot) => ballot.candidate === candidate && ballot.state === 'counted')
    .map(({ voter }) => voter);
  return { kind: 'won-election', ...now, candidate, term, voters: voters.toSorted() };
}

/** Adds a fact to an election's refusals, if it is a voter's first refusal in that election. */
function withRefusal<Election extends OpenElection>(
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
    const updated = outcome.reason === fact.reason ? withRefusal(outcome, fact, events) : outcome;
    return updated === outcome ? list : list.with(i, updated);
  }
  return list;
}

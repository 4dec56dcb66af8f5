/* The elections in one turn of a lesson's goal. */
import { canReplyTo } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import { outcomesSince } from '../../core/history/record/run-record.js';
import { outcomesOfTerm } from '../../core/history/record/term-outcomes.js';
import { findTermVotes } from '../../core/history/vote-history.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer, rulesOf } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';

interface Refusal {
  readonly kind: 'refused';
  readonly servers: readonly NodeId[];
  readonly candidate: NodeId;
  /**
   * `longerButOlder` means that the candidate's log is longer, but ends in an earlier term. `behind` means that it is
   * `shorter` for some servers and `older` for others.
   */
  readonly reason:
    | 'laterTerm'
    | 'alreadyVoted'
    | 'empty'
    | 'shorter'
    | 'older'
    | 'behind'
    | 'longerButOlder';
}

interface Campaign {
  readonly kind: 'campaigns';
  readonly server: NodeId;
  readonly term: number;
  readonly votes: number;
  readonly needed: number;
  readonly total: number;
  /** The servers that cannot reply, if the candidate cannot win without them. */
  readonly absent: readonly NodeId[];
  /** The servers that refused in an earlier turn. A candidate does not ask them again. */
  readonly refusedEarlier: readonly NodeId[];
  /** True if the election has no outcome yet. */
  readonly isWaiting: boolean;
}

export type ElectionNews =
  | Refusal
  | Campaign
  | {
      readonly kind: 'won';
      readonly server: NodeId;
      readonly term: number;
      readonly servers: readonly NodeId[];
    }
  | { readonly kind: 'steppedDown' | 'unawareLeader' | 'forgotVote'; readonly server: NodeId };

/** Lists what happened to the elections and leaders between two moments. */
export function listElectionNews(start: Moment, end: Moment): readonly ElectionNews[] {
  const after = start.world.events;
  const facts = Array.from(recentFacts(end, after), ({ fact }) => fact).toReversed();
  const refusals = groupRefusals(facts.filter((fact) => fact.kind === 'vote-refused'));
  const outcomes = outcomesSince(end.record, after).toReversed();
  const win = outcomes.findLast((one) => one.kind === 'won-election');
  const isActive = ({ id }: RaftNode): boolean =>
    facts.some((fact) =>
      fact.kind === 'election-started'
        ? fact.node === id
        : 'candidate' in fact && fact.candidate === id,
    );
  const oldLeaders = runningNodes(end).filter(
    ({ leadership, currentTerm }) => leadership !== null && currentTerm < (win?.term ?? 0),
  );
  const news: (ElectionNews | readonly ElectionNews[])[] = [
    facts.flatMap((fact) =>
      (fact.kind === 'killed' || fact.kind === 'restarted') && hasForgottenVote(end, fact.node)
        ? ({ kind: 'forgotVote', server: fact.node } as const)
        : [],
    ),
    outcomes.flatMap((one) =>
      one.kind === 'step-down' ? ({ kind: 'steppedDown', server: one.leader } as const) : [],
    ),
    refusals,
    win === undefined
      ? []
      : { kind: 'won', server: win.candidate, term: win.term, servers: win.voters },
    oldLeaders.map(({ id }) => ({ kind: 'unawareLeader', server: id })),
    newestCandidates(end, isActive).map((node) => campaignOf(node, end, start)),
  ];
  return news.flat();
}

/** Explains the newest candidate's election after a turn that did not change it, unless a later term has a leader. */
export const listWaitingCandidates = (end: Moment): readonly ElectionNews[] =>
  newestCandidates(
    end,
    ({ currentTerm }) => currentTerm >= (findLeader(end.world)?.node.currentTerm ?? 0),
  ).map((node) => campaignOf(node, end, end));

function hasForgottenVote({ world, votes }: Moment, id: NodeId): boolean {
  const node = findServer(world, id)?.node;
  if (node?.votedFor !== null) return false;
  const ballots = findTermVotes(votes, node.currentTerm)?.ballots ?? [];
  return ballots.some(({ voter, state }) => voter === id && state !== 'refused');
}

const runningNodes = ({ world }: Moment): readonly RaftNode[] =>
  world.servers.filter(({ status }) => status === 'up').map(({ node }) => node);

/** Returns the matching candidate with the highest term, as a list of at most one. */
const newestCandidates = (
  moment: Moment,
  matches: (node: RaftNode) => boolean,
): readonly RaftNode[] =>
  runningNodes(moment)
    .filter((node) => node.candidacy !== null && matches(node))
    .toSorted((a, b) => a.currentTerm - b.currentTerm)
    .slice(-1);

function campaignOf(
  { id: server, currentTerm: term }: RaftNode,
  end: Moment,
  start: Moment,
): Campaign {
  const { world } = end;
  const ballotsAt = ({ votes }: Moment) =>
    (findTermVotes(votes, term)?.ballots ?? []).filter(({ candidate }) => candidate === server);
  const failure = outcomesOfTerm(end, term).findLast((one) =>
    one.kind === 'split-election' ? one.candidates.includes(server) : one.candidate === server,
  );
  const isWaiting = end.record.openElections.some(({ candidate }) => candidate === server);
  const isFinal = failure !== undefined && 'absent' in failure && failure.absent.length === 0;
  const silent = world.servers.filter(
    (one) =>
      !canReplyTo(world, one, server) && ballotsAt(end).every(({ voter }) => voter !== one.id),
  );
  return {
    kind: 'campaigns',
    server,
    term,
    votes: ballotsAt(end).filter(({ state }) => state !== 'refused').length,
    needed: rulesOf(world).majority(world.servers.length),
    total: world.servers.length,
    absent: isWaiting || isFinal ? [] : silent.map(({ id }) => id),
    refusedEarlier: ballotsAt(start)
      .flatMap(({ state, voter }) => (state === 'refused' ? voter : []))
      .toSorted(),
    isWaiting,
  };
}

function reasonOf(fact: FactOfKind<'vote-refused'>): Refusal['reason'] {
  // No goal has the capabilities that add other reasons.
  if (fact.reason !== 'log-behind')
    return fact.reason === 'stale-term' ? 'laterTerm' : 'alreadyVoted';
  if (fact.lastLogIndex === 0) return 'empty';
  if (fact.lastLogTerm === fact.ownLastLogTerm) return 'shorter';
  return fact.lastLogIndex > fact.ownLastLogIndex ? 'longerButOlder' : 'older';
}

function groupRefusals(facts: readonly FactOfKind<'vote-refused'>[]): readonly Refusal[] {
  const groups = new Map<string, Refusal>();
  for (const fact of facts) {
    const [{ candidate, node }, own] = [fact, reasonOf(fact)];
    const key = `${candidate} ${own === 'shorter' || own === 'older' ? 'behind' : own}`;
    const group = groups.get(key) ?? { reason: own, servers: [] };
    const reason = group.reason === own ? own : 'behind';
    const servers = [...new Set([...group.servers, node])].toSorted();
    groups.set(key, { kind: 'refused', candidate, reason, servers });
  }
  return [...groups.values()];
}

import type { NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import type { RunEvent } from '../../teaching/annotations/annotation-types.js';
import type { SpanChange } from '../../teaching/spans/span-changes.js';
import type { FailedElection } from '../../teaching/explain/failed-election.js';
import type { RevivedElection } from '../../teaching/explain/revived-election.js';
import type { Obstacle } from '../../teaching/spans/obstacle.js';
import { phrase } from '../phrases.js';
import { lossReasonPhrases, splitPhrases } from './election-outcomes.js';
import { obstaclePhrases } from './obstacles.js';
import { serverStateChangePhrases } from './event-changes.js';
import { nodeIn } from './phrase-parts.js';

/** The servers whose replies a leader or a candidate has handled. */
function repliersIn(facts: readonly Fact[]) {
  const ids = facts.flatMap((fact) => {
    if ('voter' in fact) return fact.voter;
    return 'follower' in fact ? fact.follower : [];
  });
  const repliers = [...new Set(ids)].toSorted();
  return { repliers, count: repliers.length };
}

/**
 * Returns the clauses that follow the names of a change's servers, as in "S2 and S3 vote for S1". Returns none if the
 * change needs a sentence of its own.
 */
export function changeClausePhrases(change: SpanChange) {
  const { fact, facts, nodes, refusesSecondVotes } = change;
  const servers = nodes.length;
  if (refusesSecondVotes && fact.kind === 'vote-refused')
    return [phrase('clause-refuses-second-vote', { term: fact.term, servers })];
  switch (fact.kind) {
    case 'vote-granted':
      return [phrase('clause-votes-in-term', { ...fact, servers })];
    case 'vote-refused':
      return [phrase('clause-refuses-in-term', { ...fact, servers })];
    case 'pre-vote-granted':
      return [phrase('clause-would-vote', fact)];
    case 'pre-vote-refused':
      return [phrase('clause-would-not-vote', fact)];
    case 'leader-recognised':
      return [
        ...serverStateChangePhrases({ ...fact, servers }),
        phrase('clause-follows', { ...fact, servers }),
      ];
    case 'vote-counted':
      return fact.old === undefined
        ? [phrase('clause-counts-votes', { ...fact, ...repliersIn(facts) })]
        : [];
    case 'append-acknowledged':
      return [phrase('clause-records-copies', { ...fact, ...repliersIn(facts) })];
    case 'next-index-lowered':
      return [phrase('clause-goes-back', { ...fact, ...repliersIn(facts) })];
    default:
      return serverStateChangePhrases({ ...fact, servers });
  }
}

/**
 * Lists the possible titles for votes that went to several candidates in one term. The first is the most detailed. The
 * list is empty for any other changes.
 */
export function rivalVotePhrases(changes: readonly SpanChange[]) {
  const [first, second, ...others] = changes.flatMap(({ fact, nodes }) =>
    fact.kind === 'vote-granted' ? { ...fact, servers: nodes, count: nodes.length } : [],
  );
  if (first === undefined || second === undefined) return [];
  const { term } = first;
  const both = { term, first: phrase('vote-for', first), second: phrase('vote-for', second) };
  return [
    ...(others.length === 0 ? [phrase('votes-for-two', both)] : []),
    phrase('votes-for-several', { term, nodes: changes.flatMap(({ nodes }) => nodes).toSorted() }),
  ];
}

type Refusal = FactOfKind<'vote-refused' | 'pre-vote-refused' | 'append-refused'>;

function rejectionPhrase(fact: Refusal, nodes: readonly NodeId[]) {
  const who = { nodes, count: nodes.length };
  switch (fact.reason) {
    case 'stale-term':
      return phrase('all-in-later-term', who);
    case 'already-voted':
      return phrase('all-have-voted', { ...who, term: fact.term });
    case 'has-leader':
      return phrase('all-have-leader', who);
    case 'log-behind':
      return 'despite' in fact
        ? null
        : phrase('all-have-newer-logs', { ...who, candidate: fact.candidate });
    case 'no-entry':
      return phrase('all-logs-too-short', { ...who, prevLogIndex: fact.prevLogIndex });
    case 'other-term': {
      const { prevLogIndex, prevLogTerm, ownTerm, leader } = fact;
      // In a recording, a negative term is unknown.
      return ownTerm === null || Math.min(prevLogTerm, ownTerm) < 0
        ? null
        : phrase('all-logs-differ', { ...who, prevLogIndex, prevLogTerm, ownTerm, leader });
    }
    default:
      return null;
  }
}

const reasonKeyOf = (fact: Refusal): string => JSON.stringify(rejectionPhrase(fact, []));

/** Says why requests were rejected in some changes. Servers with the same reason share a sentence. */
export function rejectionPhrases(changes: readonly SpanChange[]) {
  const refusals = changes
    .filter(({ refusesSecondVotes }) => !refusesSecondVotes)
    .flatMap(({ facts }) => facts)
    .filter(
      (fact) =>
        fact.kind === 'vote-refused' ||
        fact.kind === 'pre-vote-refused' ||
        fact.kind === 'append-refused',
    );
  return [...new Map(refusals.map((fact) => [reasonKeyOf(fact), fact]))].flatMap(([key, fact]) => {
    const nodes = refusals.filter((one) => reasonKeyOf(one) === key).map(({ node }) => node);
    return rejectionPhrase(fact, [...new Set(nodes)].toSorted()) ?? [];
  });
}

const timerOf = (world: RunEvent['after'], id: NodeId) => nodeIn(world, id)?.electionTimer;

/** Says that the election timers of some voters keep running after their refusals. */
export function runningTimerPhrases(nodes: readonly NodeId[]) {
  const [node, ...others] = nodes;
  if (node === undefined) return [];
  return [
    others.length === 0
      ? phrase('timer-keeps-running', { node })
      : phrase('timers-keep-running', { nodes }),
  ];
}

/** Describes messages that changed nothing: a title, and then what became of them. */
export function noNewsPhrases(events: readonly RunEvent[]) {
  const nodes = events
    .flatMap(({ fact, before, after }) =>
      fact.kind === 'append-accepted' && timerOf(before, fact.node) !== timerOf(after, fact.node)
        ? fact.node
        : [],
    )
    .filter((id, i, all) => all.indexOf(id) === i)
    .toSorted();
  const count = events.filter(({ fact }) =>
    ['message-lost', 'message-held', 'call-refused'].includes(fact.kind),
  ).length;
  return [
    phrase('no-news'),
    nodes.length > 0
      ? phrase('only-timers-reset', { nodes, count: nodes.length })
      : phrase('nothing-changes'),
    ...(count > 0 ? [phrase('some-undelivered', { count })] : []),
  ];
}

/** Gives the title for a failed election whose tallies are final, and then the reasons. */
export function failurePhrases(failure: FailedElection, obstacle: Obstacle | null) {
  if (failure.kind === 'split-election') return splitPhrases(failure);
  const isFinal = obstacle === null && failure.absent.length === 0;
  return [
    phrase(isFinal ? 'cannot-win' : 'cannot-win-for-now', failure),
    ...(failure.refusals.length > 0 ? lossReasonPhrases(failure) : []),
    ...obstaclePhrases(obstacle),
    ...(failure.refusals.length === 0 && obstacle === null
      ? [phrase('lost-too-few-votes', failure)]
      : []),
  ];
}

export const revivalPhrases = (elections: readonly RevivedElection[]) =>
  elections.map((election) => phrase('may-still-win', election));

const RULE_BY_KIND = {
  'vote-granted': 'voters-rule',
  'vote-counted': 'count-rule',
  'pre-vote-granted': 'pre-vote-rule',
  'pre-vote-counted': 'support-rule',
  'term-adopted': 'new-term-rule',
  'leader-recognised': 'follow-rule',
  'entries-deleted': 'overwrite-rule',
  'snapshot-taken': 'snapshot-rule',
  'snapshot-installed': 'send-snapshot-rule',
  'append-accepted': 'followers-store-rule',
  'append-acknowledged': 'confirmation-rule',
  'next-index-lowered': 'retry-rule',
  'commit-learned': 'followers-learn-rule',
} as const satisfies Partial<Record<Fact['kind'], string>>;

type RuleKey = (typeof RULE_BY_KIND)[keyof typeof RULE_BY_KIND];

/** Gives the rule of Raft that several servers have followed in a change. */
export function changeRulePhrases({ fact, refusesSecondVotes }: SpanChange) {
  if (refusesSecondVotes) return [phrase('vote-rule')];
  if (fact.kind === 'append-accepted' && fact.from === 1) return [phrase('first-entry-rule')];
  if (fact.kind === 'next-index-lowered' && fact.snapshot !== undefined)
    return [phrase('send-snapshot-rule')];
  const rules: Partial<Record<Fact['kind'], RuleKey>> = RULE_BY_KIND;
  const key = rules[fact.kind];
  return key === undefined ? [] : [phrase(key)];
}

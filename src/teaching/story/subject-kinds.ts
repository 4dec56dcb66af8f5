/* Names the kinds of subject that a step can have. A lecture shows the first step of each kind. */
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findRestraints } from '../explain/restraints.js';
import { holdsBack } from '../spans/holds-back.js';
import { isMajorFact } from '../spans/span-changes.js';
import { nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';

/** Returns a name such as `vote-refused log-behind`. Facts differ in kind if another rule, reason or role is behind them. */
export const kindOfFact = (fact: Fact): string =>
  [
    fact.kind,
    'rule' in fact && fact.rule,
    'reason' in fact && fact.reason,
    'role' in fact && fact.role,
  ]
    .filter(Boolean)
    .join(' ');

/** True if a leader counts a copy of an entry that it cannot commit yet. */
const isShortCount = (fact: Fact, world: World): boolean =>
  fact.kind === 'append-acknowledged' &&
  fact.matchIndex > Math.max(fact.before, findServer(world, fact.node)?.node.commitIndex ?? 0);

/** True if a leader stores a write that it can commit only with every server that it reaches. */
const hasBareMajority = (fact: Fact, world: World): boolean =>
  fact.kind === 'entry-stored' &&
  nodesConnectedTo(world, fact.node).length === FIGURE_2_RULES.majority(world.servers.length);

const hasRival = (fact: Fact, { servers }: World): boolean =>
  fact.kind === 'election-started' &&
  servers.some(({ id, node }) => id !== fact.node && node.candidacy?.term === fact.term);

/** Lists what an event of a subject shows: its decisions, rival candidates, a write that needs every reachable server, and each reason for which a server holds back. */
export function kindsOfEvent({ fact, before, after, moment }: RunEvent): readonly string[] {
  const restraints = holdsBack(before, moment) ? [fact, ...findRestraints(after)] : [];
  // The title of a vote does not say that the voter was a candidate in an earlier term.
  const isInPassing = (one: Fact): boolean =>
    fact.kind === 'vote-granted' && one.kind === 'term-adopted' && one.role === 'candidate';
  return [
    ...after.event.facts.filter((one) => isMajorFact(one) && !isInPassing(one)).map(kindOfFact),
    ...(hasRival(fact, after) ? ['rivals'] : []),
    ...(hasBareMajority(fact, after) ? ['bare-majority'] : []),
    ...(isShortCount(fact, after) ? ['short-count'] : []),
    ...restraints.map(({ kind }) => kind),
  ];
}

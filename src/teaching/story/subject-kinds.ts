/* Names the kinds of subject that a step can have. A lecture shows the first step of each kind. */
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findRestraints } from '../explain/restraints.js';
import { holdsBack } from '../spans/holds-back.js';
import { isMajorFact } from '../spans/span-changes.js';
import { rivalsNoteOf } from './server-notes.js';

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

/** Lists what an event of a subject shows: its decisions, rival candidates, and each reason for which a server holds back. */
export function kindsOfEvent({ fact, before, after, moment }: RunEvent): readonly string[] {
  const rivalry = rivalsNoteOf(fact, moment);
  const restraints = holdsBack(before, moment) ? [fact, ...findRestraints(after)] : [];
  return [
    ...after.event.facts.filter(isMajorFact).map(kindOfFact),
    ...(rivalry === null ? [] : [rivalry.kind]),
    ...(isShortCount(fact, after) ? ['short-count'] : []),
    ...restraints.map(({ kind }) => kind),
  ];
}

/* Names the kinds of decision that an event shows. A draft gives a stop to the first decision of each kind. */
import { factPriority, isTriggerFact } from '../../core/history/fact-priority.js';
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { readResultOf } from '../../core/history/read-results.js';
import { isServerRunning } from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findTieBreak } from '../episodes/election-cause.js';
import { findSentExchanges } from '../explain/find-exchange-of-event.js';
import { findRestraints } from '../explain/restraints.js';
import { holdsBack } from '../spans/holds-back.js';
import { rivalsNoteOf } from './server-notes.js';

/** True for an action, which always gets a stop, and for bookkeeping, which gets none. Any other fact is a decision. */
function isRoutine(fact: Fact): boolean {
  if (factPriority(fact) === 0 || isTriggerFact(fact) || hasFactPurpose(fact, 'passes'))
    return true;
  switch (fact.kind) {
    case 'leader-recognised':
      return fact.rule === 'followers-1';
    case 'next-index-lowered':
      return fact.hint === undefined;
    default:
      return hasFactPurpose(fact, 'follows up') || factTrait(fact, 'episode') === 'action';
  }
}

/** Returns what makes one decision differ from others with the same kind of fact. */
function variantOf(fact: Fact): string | false {
  switch (fact.kind) {
    case 'append-refused':
      return fact.reason === 'stale-term' && fact.reason;
    case 'vote-granted':
      return fact.votedFor === fact.candidate && 'again';
    case 'entry-stored':
      return fact.rule === 'no-op' && fact.rule;
    case 'term-adopted':
      return fact.role;
    case 'configured':
      return `${fact.how} ${fact.configuration.voters.length}`;
    case 'client-answered':
      return readResultOf(fact) !== null && 'read';
    default:
      return 'reason' in fact && String(fact.reason);
  }
}

/** Returns a name such as `vote-refused log-behind`, or null for a routine fact. */
export const decisionKindOf = (fact: Fact): string | null =>
  isRoutine(fact) ? null : [fact.kind, variantOf(fact)].filter(Boolean).join(' ');

/** Lists the kinds of decision in a moment's event. `before` is the world before that event. */
export function decisionKindsAt(before: World, moment: Moment): readonly string[] {
  const { facts } = moment.world.event;
  const storesEntries = facts.some((fact) => fact.kind === 'append-accepted' && fact.stored > 0);
  const isHeldBack = holdsBack(before, moment);
  return [
    ...facts.flatMap((fact) => decisionKindOf(fact) ?? []),
    ...facts.flatMap((fact) => circumstanceOf(fact, before, moment) ?? []),
    ...(isHeldBack || storesEntries ? findRestraints(moment.world) : []).map(({ kind }) => kind),
    ...facts.flatMap(({ kind }) => (isHeldBack && kind.endsWith('-ignored') ? kind : [])),
  ];
}

/** Names a decision that is remarkable only in the circumstances of its event. */
function circumstanceOf(fact: Fact, before: World, moment: Moment): string | null {
  switch (fact.kind) {
    case 'heartbeat-sent':
    case 'votes-requested-again':
      return resendsToRunningServer(before, moment.world) ? 'resend' : null;
    case 'append-accepted':
      return fact.entries > 0 && fact.stored === 0 ? 'duplicate' : null;
    case 'election-started':
      if (!isConnectedToMajority(moment.world, fact.node)) return null;
      return rivalsNoteOf(fact, moment)?.kind ?? (findTieBreak(moment) && 'tie-break');
    // The same rule is behind this fact and the restraint of that name.
    case 'commit-withheld':
      return 'older-term';
    case 'committed': {
      const { log, currentTerm } = findServer(moment.world, fact.node)!.node;
      const first = fact.from + 1;
      return log.has(first) && log.at(first).term < currentTerm ? 'older-entry-committed' : null;
    }
    default:
      return null;
  }
}

/** True if a timer sends entries or a request for a vote to a server that will receive them. */
const resendsToRunningServer = (before: World, world: World): boolean =>
  findSentExchanges(before, world).some(({ to, lost, request }) => {
    const receiver = findServer(world, to);
    const isEmpty = 'entries' in request && request.entries.length === 0;
    return !isEmpty && lost === null && receiver !== undefined && isServerRunning(receiver);
  });

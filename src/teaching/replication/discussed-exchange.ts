import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findExchangeOfEvent, findSentExchanges } from '../explain/find-exchange-of-event.js';
import { findLastFact } from '../explain/recent-facts.js';
import { isLogExchange, type LogExchange } from './followed-message.js';

/** Facts that are about the request that their event sends, and not about the message that caused the event. */
const SENDING_FACTS: ReadonlySet<Fact['kind']> = new Set([
  'election-started',
  'pre-vote-started',
  'next-index-lowered',
  'snapshot-sent',
]);

const MESSAGE_FACTS: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  ...SENDING_FACTS,
  'entry-stored',
  'append-accepted',
  'append-refused',
  'committed',
  'commit-withheld',
  'commit-learned',
  'snapshot-installed',
  'vote-granted',
  'vote-refused',
  'pre-vote-granted',
  'pre-vote-refused',
  'became-leader',
]);

/** Returns the exchange that an event is about. Of several requests, that is the first to reach a running server. */
export function discussedExchangeOf(before: World, after: World): LogExchange | null {
  const arrivalOf = ({ lost, to, arrivesAt }: LogExchange) =>
    lost === null && findServer(after, to)?.status === 'up' ? arrivesAt : Number.MAX_VALUE;
  const [sent] = findSentExchanges(before, after)
    .filter(isLogExchange)
    .toSorted((a, b) => arrivalOf(a) - arrivalOf(b));
  const { facts } = after.event;
  const changed = after.exchanges.find(({ id }) =>
    facts.some((fact) => 'leg' in fact && fact.exchange === id),
  );
  const isSending = facts.some(({ kind }) => SENDING_FACTS.has(kind));
  return (
    [isSending ? sent : null, findExchangeOfEvent(before, after), changed, sent].find(
      isLogExchange,
    ) ?? null
  );
}

/**
 * Returns the number of the latest event in which a message brought news, which a routine heartbeat does not. If
 * `servers` are given, the event must concern one of them.
 */
export function findLatestMessageEvent(
  moment: Moment,
  servers: readonly NodeId[] = [],
): number | null {
  const concerns = (fact: Fact) =>
    servers.length === 0 ||
    servers.some(
      (id) => ('node' in fact && fact.node === id) || ('follower' in fact && fact.follower === id),
    );
  return (
    findLastFact(moment, (fact) => MESSAGE_FACTS.has(fact.kind) && concerns(fact))?.event ?? null
  );
}

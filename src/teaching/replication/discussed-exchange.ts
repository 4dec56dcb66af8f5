import { hasFactPurpose } from '../../core/history/fact-traits.js';
import { CLIENT_SENDER_ID, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findHeartbeatsWithNews } from '../explain/event-details.js';
import { findExchangeOfEvent, findSentExchanges } from '../explain/find-exchange-of-event.js';
import { mainFactOf } from '../explain/main-fact.js';
import { findSnapshotBypass } from '../explain/snapshot-bypass.js';

/** Lists the messages between servers that an event's text is about. The first is the main one. */
export function discussedExchangesOf(before: World, after: World): readonly Exchange[] {
  const bypass = findSnapshotBypass(after);
  if (bypass !== null) return bypass.requests;
  const fact = mainFactOf(after.event.facts);
  const handled =
    findExchangeOfEvent(before, after) ??
    after.exchanges.find(({ id }) => fact && 'leg' in fact && fact.exchange === id);
  const sent = findSentExchanges(before, after).filter(({ reply }) => reply?.failure == null);
  const named = preferring(sent, ({ to }) => receiversNamedBy(fact, after).includes(to));
  const arrivalOf = ({ reply, lost, to, arrivesAt }: Exchange): number =>
    reply === null && lost === null && findServer(after, to)?.status === 'up'
      ? arrivesAt
      : Number.MAX_VALUE;
  const ordered = preferring(named, ({ lost }) => lost !== 'cut').toSorted(
    (a, b) => arrivalOf(a) - arrivalOf(b),
  );
  const isAboutSent = fact !== undefined && hasFactPurpose(fact, 'presents requests');
  return (isAboutSent ? [...ordered, handled] : [handled, ...ordered]).filter(
    (one): one is Exchange => one !== undefined && one.from !== CLIENT_SENDER_ID,
  );
}

function receiversNamedBy(fact: Fact | undefined, world: World): readonly string[] {
  if (fact?.kind === 'heartbeat-sent')
    return findHeartbeatsWithNews(fact.node, world).map(({ to }) => to);
  return fact?.kind === 'snapshot-sent' ? [fact.follower] : [];
}

/** Returns the exchanges that pass a test, or all of them if none does. */
function preferring(
  all: readonly Exchange[],
  test: (one: Exchange) => boolean,
): readonly Exchange[] {
  return all.some(test) ? all.filter(test) : all;
}

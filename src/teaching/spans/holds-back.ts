import type { Moment } from '../../core/history/moment.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { deepEqual } from '../../core/util/paged-array.js';
import { isRepeat } from '../annotations/annotate-event.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';
import { findRestraints } from '../explain/restraints.js';

/** True if a server holds back where a reader would expect it to act, unless it has just done the same. */
export function holdsBack(before: World, moment: Moment): boolean {
  const { world } = moment;
  const exchange = findReceivedExchange(before, world);
  if (exchange?.path !== '/append_entries') return false;
  const ignored = world.event.facts.find(
    ({ kind }) => kind === 'rejection-ignored' || kind === 'reply-ignored',
  );
  if (ignored !== undefined)
    return (
      findServer(world, exchange.from)?.node.leadership != null &&
      !isRepeat(ignored, before, moment)
    );
  const { id, to, request } = exchange;
  // A heartbeat and its reply are often overtaken, and nobody expects them to change anything.
  const isSurprising = findRestraints(world).some((one) =>
    one.kind === 'commit-limited' ? one.unproven > 0 : request.entries.length > 0,
  );
  // The reply to an equal request is still on its way, or was lost.
  const isAgain = (other: Exchange): boolean =>
    other.id !== id && other.to === to && other.reply !== null && deepEqual(other.request, request);
  return isSurprising && !before.exchanges.some(isAgain);
}

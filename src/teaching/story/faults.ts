import type { Moment } from '../../core/history/moment.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import type { TimedFact } from '../../core/history/timed-fact.js';

/** Lists the actions in a moment's event. */
export const actionsAt = ({ record, world }: Moment): readonly TimedFact[] =>
  itemsSince(record.actions, world.events - 1);

/** True at an action that disturbs the cluster. That is any action but a request, a new cluster, and the timeout that elects the first leader. */
export function isAtFault(moment: Moment): boolean {
  const isFirstElection = moment.world.servers.every(
    ({ node }) => node.currentTerm <= 1 && node.leadership === null,
  );
  return actionsAt(moment).some(({ fact: { kind } }) =>
    kind === 'timed-out-by-hand'
      ? !isFirstElection
      : kind !== 'client-asked' && kind !== 'cluster-begun',
  );
}

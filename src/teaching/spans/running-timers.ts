import type { NodeId } from '../../core/raft/node.js';
import { findServer } from '../../core/simulation/world.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { keepsElectionTimer } from '../explain/event-summary.js';
import type { SpanChange } from './span-changes.js';

/** A vote that is granted by hand can set the same deadline again, because the clock stands still. */
function resetsTimerOf(id: NodeId, { before, after, fact }: RunEvent): boolean {
  const [was, is] = [before, after].map((world) => findServer(world, id)?.node.electionTimer);
  return was?.deadline !== is?.deadline || (fact.kind === 'vote-granted' && fact.node === id);
}

/** Lists the followers that refused a vote in some changes, and whose election timers ran on through the whole span. */
export function listRefusersWithRunningTimers(
  changes: readonly SpanChange[],
  span: readonly RunEvent[],
): readonly NodeId[] {
  const refusers = changes
    .filter(({ fact }) => fact.kind === 'vote-refused')
    .flatMap(({ events }) => events)
    .flatMap(({ fact, moment }) =>
      fact.kind === 'vote-refused' && keepsElectionTimer(fact, moment) ? fact.node : [],
    );
  return [...new Set(refusers)]
    .filter((id) => !span.some((event) => resetsTimerOf(id, event)))
    .toSorted();
}

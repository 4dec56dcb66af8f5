import { findLeader } from '../../../core/simulation/world.js';
import { GREETING_RUN_ORIGIN, GREETING_TIME_MS } from '../../store/runs/default-run.js';
import type { Raftarium } from '../../store/store.js';

/**
 * Starts the first-visit greeting, whose run must already be open. Any action ends it, except crashing the first
 * leader.
 */
export function startFirstVisitGreeting(raftarium: Raftarium): void {
  const { store } = raftarium;
  raftarium.showGreetingAt(GREETING_TIME_MS);
  const unsubscribe = store.subscribe(({ showsGreeting }, before) => {
    if (showsGreeting) return;
    unsubscribe();
    const leader = findLeader(before.moment.world)?.node;
    const { facts } = raftarium.playhead().moment.world.event;
    const isAskedFor =
      leader?.currentTerm === 1 &&
      facts.some(
        (fact) => fact.kind === 'killed' && fact.node === leader.id && fact.loses.length === 0,
      );
    if (isAskedFor && raftarium.run().origin === GREETING_RUN_ORIGIN)
      store.setState({ showsGreeting: true });
  });
}

import type { SafetyCheckerState } from '../../safety/check-safety.js';
import type { World } from '../../simulation/world.js';
import type { Activity } from '../activity.js';
import type { ClientCalls } from './client-calls.js';
import type { TimedFact } from '../timed-fact.js';
import type { VoteHistory } from '../vote-history.js';
import type { RunOutcome } from './outcome-types.js';

/** The worlds around an event, and what else is known of the run after it. */
export interface EventContext {
  readonly before: World;
  readonly world: World;
  /** The event's facts that are worth keeping. */
  readonly facts: readonly TimedFact[];
  readonly safety: SafetyCheckerState;
  readonly votes: VoteHistory;
  readonly calls: ClientCalls;
  readonly activity: Activity;
}

/** The items of one kind after an event. `open` keeps its identity if the event does not affect them. */
export interface ItemUpdate<Open> {
  readonly open: readonly Open[];
  readonly ended: readonly RunOutcome[];
}

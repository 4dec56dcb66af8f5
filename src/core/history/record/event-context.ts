import type { SafetyCheckerState } from '../../safety/check-safety.js';
import type { World } from '../../simulation/world.js';
import type { Fact } from '../../simulation/facts.js';
import type { Activity } from '../activity.js';
import type { EventTime, Present } from '../event-age.js';
import type { ClientCalls, ClientCall } from './client-calls.js';
import type { TimedFact } from '../timed-fact.js';
import type { VoteHistory } from '../vote-history.js';
import type { RunOutcome } from './outcome-types.js';
import type { StoredCommand } from './update-calls.js';

/** The worlds around an event, and what else is known of the run after it. */
export interface EventContext {
  readonly before: World;
  readonly world: World;
  /** The event's facts that are worth keeping. */
  readonly facts: readonly TimedFact[];
  readonly safety: SafetyCheckerState;
  readonly votes: VoteHistory;
  readonly calls: ClientCalls;
  readonly storedCommand: StoredCommand | null;
  readonly deliveries: Present['deliveries'];
  readonly activity: Activity;
}

/** The items of one kind after an event. `open` keeps its identity if the event does not affect them. */
export interface ItemUpdate<Open> {
  readonly open: readonly Open[];
  readonly ended: readonly RunOutcome[];
}

/** Returns the start of a read or a write: its client's request, or else the first fact that was seen of it. */
export const startOfRequest = (
  call: ClientCall | undefined,
  fact: Fact,
  now: EventTime,
): TimedFact => (call ? { at: call.at, event: call.event, fact: call.request } : { ...now, fact });

import type { NodeId } from '../raft/node.js';
import type { Fact } from '../simulation/facts.js';
import { factTrait } from './fact-traits.js';
import { isFaultOrRepair } from './fault-facts.js';
import type { MissedHeartbeat } from './missed-heartbeat.js';
import type { ClientCall } from './record/client-calls.js';

/** A fact with its time in ms and the number of its event. */
export interface TimedFact<Kind extends Fact = Fact> {
  readonly at: number;
  readonly event: number;
  readonly fact: Kind;
  /** Set if the event is about a message that was duplicated on purpose. It is then worth showing, even if routine. */
  readonly isDuplicated?: true;
  /** Set if the event is an automatic request or a random fault. */
  readonly isAutomatic?: true;
  /** The client's command, if there was no leader to take it. */
  readonly refusedRequest?: string;
  /** The call that an answer ends. */
  readonly call?: ClientCall;
  /** Set if the fact is a timeout under a running leader. */
  readonly missed?: MissedHeartbeat;
  /** Set if a message gave a server a higher term in this event. For a follower, that has no fact of its own in the feed. */
  readonly adoption?: TermAdoption;
}

export interface TermAdoption {
  readonly node: NodeId;
  readonly term: number;
  readonly sender: NodeId;
}

/** Returns true for a crash that only sets up the starting position of a run. */
export const isInitialSetupCrash = (fact: Fact, at: number): boolean =>
  at === 0 && fact.kind === 'killed' && fact.by !== 'you';

/** True for an action or its refusal. Automatic requests and randomly lost messages are too frequent to count. */
export function isAction({ fact, at, isAutomatic }: TimedFact): boolean {
  if (isInitialSetupCrash(fact, at)) return false;
  const part = factTrait(fact, 'episode');
  return isAutomatic ? isFaultOrRepair(fact) : part === 'action' || part === 'refusal';
}

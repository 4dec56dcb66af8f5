import { findActionAfter } from '../../../../core/history/mutable-branch.js';
import { axisOf } from '../../../../core/history/run-axis.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { currentFlightOf } from '../../../../teaching/explain/message-flights.js';
import type { Playhead } from '../../../store/state/playhead.js';
import type { Raftarium } from '../../../store/store.js';

/** Says which messages wait on their lanes, because the clock stands still. */
export interface QueueState {
  /** True if messages on the same lane are spaced out in a queue. That is needed while time does not advance. */
  readonly linesUp?: boolean;
  /** True among events that were chosen by hand. The messages that they have sent are then in queues too. */
  readonly isInStandstill?: boolean;
  /** The ID of the exchange whose message is being delivered by hand, or null. */
  readonly travelling?: number | null;
}

/** The messages that the page draws attention to. */
export interface MarkedMessages {
  readonly ofSubject: readonly Exchange[];
  readonly selected: number | null;
}

export function queueStateAt(
  raftarium: Raftarium,
  { moment: { world }, time, slotProgress }: Playhead,
): Required<QueueState> {
  const branch = raftarium.branch();
  const linesUp = raftarium.store.getState().tool?.name === 'by-hand';
  if (slotProgress === undefined) {
    const isInStandstill = Math.floor(time) === world.time && axisOf(branch).hasSlot(world.events);
    return { linesUp, isInStandstill, travelling: null };
  }
  const command = findActionAfter(branch.actions, world.events)?.timed.command;
  const travelling = command?.do === 'deliver' ? command.exchange : null;
  return { linesUp, isInStandstill: true, travelling };
}

/** Returns whether a message waits on its lane, instead of moving with the clock. */
export function isQueued(
  { sentAt }: { readonly sentAt: number },
  time: number,
  { linesUp = false, isInStandstill = false }: QueueState,
): boolean {
  return linesUp || (isInStandstill && sentAt > time - 1);
}

/**
 * Leaves out the lost messages in queues, which would pile up while the clock stands still. A replay shows each one
 * only while it is highlighted.
 */
export function withoutLeftOverMessages(
  exchanges: readonly Exchange[],
  time: number,
  view: QueueState & MarkedMessages,
): readonly Exchange[] {
  const { ofSubject, selected, linesUp = false, travelling } = view;
  const isMarked = ({ id }: Exchange): boolean =>
    id === travelling || id === selected || (!linesUp && ofSubject.some((one) => one.id === id));
  return exchanges.filter(
    (one) => one.lost === null || isMarked(one) || !isQueued(currentFlightOf(one), time, view),
  );
}

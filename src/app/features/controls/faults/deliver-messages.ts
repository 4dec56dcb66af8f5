import type { SimulationCommand } from '../../../../core/simulation/command.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { listNextEventChoices } from '../../../../core/simulation/next-event-choices.js';
import { isConnectionError } from '../../../diagrams/stage/messages/messages-in-flight.js';
import type { Raftarium } from '../../../store/store.js';

/**
 * Delivers messages in the given order, as one action for Undo. If a receiver has crashed, the connection error reaches
 * the sender in the same action. The deliveries are first tried on a copy of the run to find those errors.
 */
export function deliverMessages(raftarium: Raftarium, messages: readonly Exchange[]): void {
  const trial = raftarium.run().copy();
  const at = Math.floor(raftarium.playhead().time);
  const commands: SimulationCommand[] = [];
  let branch = raftarium.branch();
  let { moment } = raftarium.playhead();

  function tryDelivery(exchange: number): void {
    const command = { do: 'deliver', exchange } as const;
    commands.push(command);
    branch = trial.addAction(branch.id, moment, { at, command });
    moment = branch.tip;
  }

  for (const { id } of messages) {
    tryDelivery(id);
    const reply = listNextEventChoices(moment.world).messages.find((other) => other.id === id);
    if (reply !== undefined && isConnectionError(reply)) tryDelivery(id);
  }
  raftarium.dispatchAll(commands);
}

import type { NodeId } from '../../../core/raft/node.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { DrivenRun, PlayedStep } from './driven-run.js';

/** A request or a reply, with the server that sent it and the server that it goes to. */
export interface HandMessage {
  readonly sender: NodeId;
  readonly receiver: NodeId;
  readonly path: Exchange['path'];
  readonly isReply: boolean;
}

/** What a move begins with. A command for a message comes with that message. */
export type HandAction =
  | { readonly do: 'wait'; readonly ms: number }
  | { readonly do: 'reboot'; readonly node: NodeId }
  | Exclude<SimulationCommand, MessageCommand>
  | (MessageCommand & { readonly message: HandMessage });

type MessageCommand = Extract<SimulationCommand, { exchange: number }>;

/** An action of the user, together with the deliveries that directly follow from it. */
export interface HandMove {
  readonly action: HandAction;
  readonly delivered: readonly HandMessage[];
  /** The number of the move's last event. */
  readonly lastEvent: number;
}

/** Groups the steps of a run into moves, so that a reader does not have to go through every single message. */
export function listHandMoves(run: DrivenRun): readonly HandMove[] {
  const moves: HandMove[] = [];
  // The exchanges that have begun or continued in the current move.
  let firstNewId = 0;
  let continuedId: number | null = null;
  for (const played of run.playedSteps) {
    const action = actionOf(played);
    const [last, lastEvent] = [moves.at(-1), played.after.events];
    const joined = last && joinActions(last.action, action);
    const follows =
      action.do === 'deliver' && (action.exchange >= firstNewId || action.exchange === continuedId);
    if (last !== undefined && follows && last.action.do !== 'wait') {
      moves.splice(-1, 1, { ...last, delivered: [...last.delivered, action.message], lastEvent });
    } else if (last !== undefined && joined) {
      moves.splice(-1, 1, { ...last, action: joined, lastEvent });
    } else {
      moves.push({ action, delivered: [], lastEvent });
      firstNewId = played.before.nextExchangeId;
      continuedId = action.do === 'deliver' ? action.exchange : null;
    }
  }
  return moves;
}

function actionOf({ step, after, elapsedMs }: PlayedStep): HandAction {
  if ('waitMs' in step) return { do: 'wait', ms: elapsedMs };
  const { command } = step;
  // Name the server that "the leader" meant at this moment.
  if (command.do === 'reconfigure')
    return {
      ...command,
      to: after.event.facts.find((fact) => fact.kind === 'reconfigure-by-hand')!.node,
    };
  if (command.do === 'request')
    return {
      ...command,
      to: after.event.facts.find((fact) => fact.kind === 'client-asked')?.node ?? command.to,
    };
  if (command.do === 'compact')
    return {
      ...command,
      index: after.servers.find(({ id }) => id === command.node)!.node.log.start,
    };
  if (!('exchange' in command)) return command;
  const { from, to, path, phase } = step.message!.exchange;
  const isReply = phase === 'reply';
  const [sender, receiver] = isReply ? [to, from] : [from, to];
  return { ...command, message: { sender, receiver, path, isReply } };
}

/** Returns one action that says the same as two successive actions, or null if there is none. */
function joinActions(first: HandAction, second: HandAction): HandAction | null {
  if (first.do === 'wait' && second.do === 'wait') return { do: 'wait', ms: first.ms + second.ms };
  const isReboot = first.do === 'kill' && second.do === 'restart' && first.node === second.node;
  return isReboot ? { do: 'reboot', node: first.node } : null;
}

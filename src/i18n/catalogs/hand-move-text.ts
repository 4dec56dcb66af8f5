import type { NodeId } from '../../core/raft/node.js';
import type {
  HandAction,
  HandMessage,
  HandMove,
} from '../../teaching/model-check/driver/hand-moves.js';
import type { CounterexampleSearchWords } from '../en/counterexample-search.js';
import { formatMs } from '../format-ms.js';
import { RPC_NAMES } from '../rpc-names.js';
import { commandInSentence } from '../short-command-formats.js';

/** Describes a step of a counterexample that was found by hand: its action, and the messages that arrive in it. */
export function formatHandMove(
  { action, delivered }: HandMove,
  words: CounterexampleSearchWords,
): readonly string[] {
  const isHeldBack = delivered.length === 0 && SENDING_ACTIONS.has(action.do);
  return [
    formatAction(action, words),
    ...(isHeldBack ? [words.byHand.nothingArrives] : formatDeliveries(delivered, words)),
  ];
}

const SENDING_ACTIONS: ReadonlySet<HandAction['do']> = new Set([
  'time-out',
  'beat',
  'request',
  'send',
]);

function formatAction(action: HandAction, { actions, byHand }: CounterexampleSearchWords): string {
  if ('message' in action) {
    const { message } = action;
    const rpc = message.path === '/request' ? null : RPC_NAMES[message.path];
    return byHand[action.do](byHand.message(message, rpc));
  }
  switch (action.do) {
    case 'wait':
      return byHand.wait(formatMs(action.ms));
    case 'time-out':
      return actions['time-out'](action.node, { what: 'time-out' });
    case 'reboot':
      return actions.restart(action.node, { what: 'restart' });
    case 'compact':
      return actions.compact(action.node, { what: 'compact', index: action.index ?? 0 });
    case 'reconfigure': {
      const members = { voters: action.voters, learners: action.learners ?? [] };
      return actions.reconfigure(action.to ?? '', { what: 'reconfigure', members });
    }
    case 'request':
      return byHand.request(action.to, commandInSentence(action.command));
    case 'stream':
      return byHand.stream(action.every);
    case 'beat':
    case 'kill':
    case 'restart':
    case 'freeze':
    case 'thaw':
      return byHand[action.do](action.node);
    case 'send':
      return byHand.send(action.from, action.to, action.upTo);
    case 'cut':
      return byHand.cut(action.from, action.to);
    case 'partition':
      return byHand.partition(action.groups[0] ?? []);
    case 'clock':
      return byHand.clock(action.node, Math.round(100 * (1 - action.rate)));
    case 'spread':
      return byHand.spread;
    case 'heal-all':
      return byHand.heal;
    case 'transfer':
      return byHand.transfer(action.to);
    default:
      throw new Error(`the search never uses the command ${action.do}`);
  }
}

/** Says for each sender whom its messages reach. Two servers that hear each other are mentioned only once. */
function formatDeliveries(
  delivered: readonly HandMessage[],
  { byHand }: CounterexampleSearchWords,
): readonly string[] {
  const receiversOf = (id: NodeId): readonly NodeId[] => [
    ...new Set(delivered.filter(({ sender }) => sender === id).map(({ receiver }) => receiver)),
  ];
  const senders = [...new Set(delivered.map(({ sender }) => sender))];
  return senders.flatMap((sender, i) => {
    const receivers = receiversOf(sender).toSorted();
    const oneWay = receivers.filter((id) => !receiversOf(id).includes(sender));
    const partners = receivers.filter((id) => !oneWay.includes(id) && senders.indexOf(id) > i);
    return [
      ...(partners.length > 0 ? [byHand.exchange(sender, partners)] : []),
      ...(oneWay.length > 0 ? [byHand.reach(sender, oneWay)] : []),
    ];
  });
}

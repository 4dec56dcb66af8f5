import type { ExchangePath, CLIENT_SENDER_ID } from '../../core/simulation/exchange.js';
import type { MessageRef, FactOfKind } from '../../core/simulation/facts.js';
import { RPC_NAMES } from '../rpc-names.js';
import { phrase } from '../phrases.js';
import { formatMsRange } from '../format-ms.js';

const callNamePhrase = (path: ExchangePath) =>
  path === '/request' ? phrase('client-request') : phrase('rpc', { rpc: RPC_NAMES[path] });

/** The sender ID of a request that comes from a client. */
const FROM_CLIENT: typeof CLIENT_SENDER_ID = 'client';

const senderPhrase = (from: string) => (from === FROM_CLIENT ? phrase('client') : from);

/** Describes a message by its sender, its receiver, and its RPC name in the paper. */
const messagePhrase = ({ path, leg, from, to }: MessageRef) =>
  phrase(leg === 'reply' ? 'reply-to' : 'request-to', {
    sender: senderPhrase(from),
    to,
    name: callNamePhrase(path),
  });

const withCallNames = <F extends MessageRef>(fact: F) => ({
  ...fact,
  sender: senderPhrase(fact.from),
  name: callNamePhrase(fact.path),
});

const formatLink = ({ from, to, both }: { from: string; to: string; both: boolean }) =>
  `${from} ${both ? '↔' : '→'} ${to}`;

const percent = (fraction: number) => Math.round(fraction * 100);

/** The titles of facts about links and messages in flight. */
export const networkTitles = {
  'link-cut': (fact: FactOfKind<'link-cut'>) =>
    phrase(fact.by === 'you' ? 'you-cut-link' : 'link-is-cut', { ...fact, link: formatLink(fact) }),
  'link-healed': (fact: FactOfKind<'link-healed'>) =>
    phrase(fact.by === 'you' ? 'you-healed-link' : 'link-is-healed', {
      ...fact,
      link: formatLink(fact),
    }),
  partitioned: (fact: FactOfKind<'partitioned'>) => {
    if (fact.groups.length === 1) return phrase('one-group', fact);
    const groups = fact.groups.map((ids) => ids.join(', ')).join(' | ');
    return phrase(fact.by === 'you' ? 'you-split-network' : 'network-is-split', {
      ...fact,
      groups,
      among: fact.groups,
    });
  },
  isolated: (fact: FactOfKind<'isolated'>) =>
    phrase(fact.by === 'you' ? 'you-isolated' : 'is-isolated', fact),
  reconnected: (fact: FactOfKind<'reconnected'>) =>
    phrase(fact.by === 'you' ? 'you-reconnected' : 'is-reconnected', {
      ...fact,
      nodes: fact.peers,
    }),
  'network-healed': (fact: FactOfKind<'network-healed'>) =>
    phrase(fact.by === 'you' ? 'you-healed-network' : 'network-is-healed', fact),
  'latency-set': (fact: FactOfKind<'latency-set'>) => phrase('link-takes-both-ways', fact),
  'link-set': (fact: FactOfKind<'link-set'>) => {
    const { latency, loss } = fact;
    if (latency === null) {
      if (loss === 0) return phrase('link-has-no-loss', fact);
      return loss === null
        ? phrase('link-is-usual', fact)
        : phrase('link-loses', { ...fact, percent: percent(loss) });
    }
    const values = { ...fact, span: formatMsRange(latency), latency };
    return loss === null || loss === 0
      ? phrase('link-takes', values)
      : phrase('link-takes-and-loses', { ...values, percent: percent(loss) });
  },
  'message-dropped': (fact: FactOfKind<'message-dropped'>) =>
    phrase(fact.by === 'you' ? 'you-dropped' : 'is-dropped', {
      ...fact,
      message: messagePhrase(fact),
    }),
  'message-delayed': (fact: FactOfKind<'message-delayed'>) =>
    phrase(fact.by === 'you' ? 'you-delayed' : 'is-delayed', {
      ...fact,
      message: messagePhrase(fact),
    }),
  'message-duplicated': (fact: FactOfKind<'message-duplicated'>) =>
    phrase(fact.by === 'you' ? 'you-duplicated' : 'is-duplicated', {
      ...fact,
      message: messagePhrase(fact),
    }),
  'message-delivered': (fact: FactOfKind<'message-delivered'>) =>
    phrase(fact.by === 'you' ? 'you-delivered' : 'is-delivered', {
      ...fact,
      message: messagePhrase(fact),
    }),
  'message-held': (fact: FactOfKind<'message-held'>) =>
    phrase('is-held', {
      ...fact,
      message: messagePhrase(fact),
      receiver: fact.leg === 'reply' ? fact.from : fact.to,
    }),
  'message-lost': (fact: FactOfKind<'message-lost'>) =>
    phrase('message-lost', { ...fact, message: messagePhrase(fact) }),
  'call-refused': (fact: FactOfKind<'call-refused'>) =>
    phrase('cannot-be-delivered', withCallNames(fact)),
  'call-failed': (fact: FactOfKind<'call-failed'>) => phrase('call-failed', withCallNames(fact)),
};

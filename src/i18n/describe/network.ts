import type { CallPath, CLIENT } from '../../core/simulation/exchange.js';
import type { MessageRef } from '../../core/simulation/facts.js';
import { RPC_NAMES } from '../rpcs.js';
import { say } from '../texts.js';
import type { Of } from './capabilities/parts.js';

const nameOf = (path: CallPath) =>
  path === '/request' ? say('client-request') : say('rpc', { rpc: RPC_NAMES[path] });

/** The sender's name for clients in an exchange. */
const FROM_CLIENT: typeof CLIENT = 'client';

const sender = (from: string) => (from === FROM_CLIENT ? say('client') : from);

/** A message with its sender, its receiver, and its name in the paper. */
const message = ({ path, leg, from, to }: MessageRef) =>
  say(leg === 'reply' ? 'reply-to' : 'request-to', {
    sender: sender(from),
    to,
    name: nameOf(path),
  });

const called = <F extends MessageRef>(f: F) => ({
  ...f,
  sender: sender(f.from),
  name: nameOf(f.path),
});

const arrow = ({ from, to, both }: { from: string; to: string; both: boolean }) =>
  `${from} ${both ? '↔' : '→'} ${to}`;

/** A range of ms, or a single value if both ends are equal. */
export const span = ([from, to]: readonly [number, number]): string =>
  from === to ? `${from}` : `${from}–${to}`;

const percent = (share: number) => Math.round(share * 100);

/** Phrases about links and messages in flight. */
export const network = {
  'link-cut': (f: Of<'link-cut'>) => [
    say(f.by === 'you' ? 'you-cut-link' : 'link-is-cut', { ...f, link: arrow(f) }),
  ],
  'link-healed': (f: Of<'link-healed'>) => [
    say(f.by === 'you' ? 'you-healed-link' : 'link-is-healed', { ...f, link: arrow(f) }),
  ],
  partitioned: (f: Of<'partitioned'>) => {
    if (f.groups.length === 1) return [say('one-group', f), say('no-link-cut', f)];
    const groups = f.groups.map((ids) => ids.join(', ')).join(' | ');
    return [
      say(f.by === 'you' ? 'you-split-network' : 'network-is-split', {
        ...f,
        groups,
        among: f.groups,
      }),
      say('lost-between-groups', f),
    ];
  },
  'network-healed': (f: Of<'network-healed'>) => [
    say(f.by === 'you' ? 'you-healed-network' : 'network-is-healed', f),
    say('no-link-cut', f),
  ],
  'link-set': (f: Of<'link-set'>) => {
    const { latency, loss } = f;
    if (latency === null) {
      return loss === null
        ? [say('link-is-usual', f)]
        : [say('link-loses', { ...f, percent: percent(loss) })];
    }
    const values = { ...f, span: span(latency), latency };
    return loss === null
      ? [say('link-takes', values)]
      : [say('link-takes-and-loses', { ...values, percent: percent(loss) })];
  },
  'message-dropped': (f: Of<'message-dropped'>) => [
    say(f.by === 'you' ? 'you-dropped' : 'is-dropped', { ...f, message: message(f) }),
  ],
  'message-delayed': (f: Of<'message-delayed'>) => [
    say(f.by === 'you' ? 'you-delayed' : 'is-delayed', { ...f, message: message(f) }),
  ],
  'message-duplicated': (f: Of<'message-duplicated'>) => [
    say(f.by === 'you' ? 'you-duplicated' : 'is-duplicated', { ...f, message: message(f) }),
  ],
  'message-delivered': (f: Of<'message-delivered'>) => [
    say(f.by === 'you' ? 'you-delivered' : 'is-delivered', { ...f, message: message(f) }),
  ],
  'message-held': (f: Of<'message-held'>) => [
    say('is-held', { ...f, message: message(f), receiver: f.leg === 'reply' ? f.from : f.to }),
  ],
  'message-lost': (f: Of<'message-lost'>) => [
    say('message-lost', { ...f, message: message(f) }),
    say(
      ({ cut: 'link-was-cut', dropped: 'was-dropped', chance: 'lost-by-chance' } as const)[f.loss],
      f,
    ),
  ],
  'call-refused': (f: Of<'call-refused'>) => [
    say('cannot-be-delivered', called(f)),
    say('nothing-listens', f),
  ],
  'call-failed': (f: Of<'call-failed'>) => [
    say('call-failed', called(f)),
    say(
      f.failure === 'timed-out'
        ? 'no-answer-in-a-second'
        : f.failure === 'connection-refused'
          ? 'nothing-listened'
          : 'connection-broke',
      f,
    ),
  ],
};

import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { MessageRef } from '../../../src/core/simulation/facts.js';
import type { Claim } from '../claims.js';
import { claim, claimsByUserOrNot } from '../phrase-claims.js';
import type { Scene } from '../scene.js';

/** True if the event is about this message. */
const isAbout = ({ exchange }: Scene, { from, to, path, leg }: MessageRef) =>
  exchange?.from === from &&
  exchange.to === to &&
  exchange.path === path &&
  (exchange.phase === 'reply') === (leg === 'reply');

/** The exchange of the event's message. */
const exchangeIn = ({ exchange }: Scene): Exchange => {
  if (exchange === null) throw new Error('this event has no message');
  return exchange;
};

/** The same exchange after the event, if it continues. */
const exchangeAfter = ({ after, exchange }: Scene) =>
  after.exchanges.find(({ id }) => id === exchange?.id);

/** The link of a message, with its name in the world. */
const linkOf = ({ phase, from, to }: Exchange) =>
  phase === 'reply' ? `${to}>${from}` : `${from}>${to}`;

const arrivalOf = (exchange: Exchange | undefined) =>
  (exchange?.phase === 'reply' ? exchange.reply?.arrivesAt : exchange?.arrivesAt) ?? NaN;

const isOpen = ({ after }: Scene, link: string) => !after.cuts.includes(link);

/** The links of a fact, with their names in the world. */
const linksOf = ({ from, to, both }: { from: string; to: string; both: boolean }) =>
  both ? [`${from}>${to}`, `${to}>${from}`] : [`${from}>${to}`];

/** The links between nodes of different groups. */
const linksBetween = (groups: readonly (readonly string[])[]) =>
  groups.flatMap((group) =>
    groups
      .filter((other) => other !== group)
      .flatMap((other) => group.flatMap((from) => other.map((to) => `${from}>${to}`))),
  );

/** Claims about links and messages in flight. */
export const networkClaims: readonly Claim[] = [
  ...claimsByUserOrNot('you-cut-link', 'link-is-cut', (scene, values) =>
    linksOf(values).every((link) => !isOpen(scene, link)),
  ),
  ...claimsByUserOrNot('you-healed-link', 'link-is-healed', (scene, values) =>
    linksOf(values).every((link) => isOpen(scene, link)),
  ),
  ...claimsByUserOrNot(
    'you-split-network',
    'network-is-split',
    ({ after }, { among: groups }) =>
      groups.length > 1 &&
      groups.flat().length === after.servers.length &&
      linksBetween(groups).length === after.cuts.length,
  ),
  ...claimsByUserOrNot('you-isolated', 'is-isolated', (scene, { node }) => {
    const others = scene.after.servers.map(({ id }) => id).filter((id) => id !== node);
    return linksBetween([[node], others]).every((link) => !isOpen(scene, link));
  }),
  ...claimsByUserOrNot('you-reconnected', 'is-reconnected', (scene, { node, nodes }) =>
    linksBetween([[node], nodes]).every((link) => isOpen(scene, link)),
  ),
  claim('lost-between-groups', (scene, { groups }) =>
    linksBetween(groups).every((link) => !isOpen(scene, link)),
  ),
  claim(
    'one-group',
    (scene) => scene.command('partition') !== null && scene.after.cuts.length === 0,
  ),
  ...claimsByUserOrNot(
    'you-healed-network',
    'network-is-healed',
    ({ after }) => after.cuts.length === 0,
  ),
  claim('no-link-cut', ({ after }) => after.cuts.length === 0),
  claim(
    'link-is-usual',
    ({ after }, { from, to }) => after.oddities.links[`${from}>${to}`] === undefined,
  ),
  claim('link-takes', ({ after }, { from, to, latency }) => {
    const link = after.oddities.links[`${from}>${to}`];
    return String(link?.latency) === String(latency) && (link?.loss ?? 0) === 0;
  }),
  claim('link-takes-both-ways', ({ after }, { from, to, ms }) =>
    [`${from}>${to}`, `${to}>${from}`].every(
      (name) => String(after.oddities.links[name]?.latency) === `${ms},${ms}`,
    ),
  ),
  claim(
    'link-has-no-loss',
    ({ after }, { from, to }) => after.oddities.links[`${from}>${to}`]?.loss === 0,
  ),
  claim('link-loses', ({ after }, { from, to, percent }) => {
    const link = after.oddities.links[`${from}>${to}`];
    return link?.latency === null && Math.abs((link.loss ?? NaN) * 100 - percent) <= 0.5;
  }),
  claim('link-takes-and-loses', ({ after }, { from, to, latency, percent }) => {
    const link = after.oddities.links[`${from}>${to}`];
    return (
      String(link?.latency) === String(latency) &&
      Math.abs((link?.loss ?? NaN) * 100 - percent) <= 0.5
    );
  }),

  ...claimsByUserOrNot(
    'you-dropped',
    'is-dropped',
    (scene, values) => isAbout(scene, values) && exchangeAfter(scene)?.lost === 'dropped',
  ),
  ...claimsByUserOrNot(
    'you-delayed',
    'is-delayed',
    (scene, values) =>
      isAbout(scene, values) &&
      arrivalOf(exchangeAfter(scene)) - arrivalOf(exchangeIn(scene)) === values.ms,
  ),
  ...claimsByUserOrNot('you-duplicated', 'is-duplicated', (scene, values) => {
    const copies = scene.after.exchanges.filter(({ id }) => id >= scene.before.nextExchangeId);
    return (
      isAbout(scene, values) &&
      copies.length === 1 &&
      copies[0]?.request === exchangeIn(scene).request
    );
  }),
  ...claimsByUserOrNot(
    'you-delivered',
    'is-delivered',
    (scene, values) => isAbout(scene, values) && scene.command('deliver') !== null,
  ),
  claim(
    'is-held',
    (scene, values) =>
      isAbout(scene, values) &&
      values.receiver === (values.leg === 'reply' ? values.from : values.to) &&
      scene.processIs(values.receiver).status === 'paused' &&
      exchangeAfter(scene)?.held === true,
  ),
  claim('message-lost', (scene, values) => {
    const phase = exchangeAfter(scene)?.phase;
    return isAbout(scene, values) && (phase === undefined || phase === 'silent');
  }),
  claim('link-was-cut', (scene) => {
    const exchange = exchangeIn(scene);
    const sentAt = exchange.reply?.sentAt ?? exchange.sentAt;
    return exchange.lost === 'cut' && scene.history.wasCut(linkOf(exchange), sentAt, scene.now);
  }),
  claim('may-lose', (scene) => exchangeAfter(scene)?.lost === 'dropped'),
  claim('may-delay', (scene) => arrivalOf(exchangeAfter(scene)) > arrivalOf(exchangeIn(scene))),
  claim(
    'may-duplicate',
    ({ before, after }) => after.exchanges.length === before.exchanges.length + 1,
  ),
  claim('was-dropped', (scene) => exchangeIn(scene).lost === 'dropped'),
  claim('lost-by-chance', (scene) => exchangeIn(scene).lost === 'chance'),
  claim(
    'cannot-be-delivered',
    (scene, values) => isAbout(scene, values) && scene.processIs(values.to).status === 'down',
  ),
  claim('nothing-listens', ({ titleNode, processIs }) => processIs(titleNode).status === 'down'),
  claim(
    'call-failed',
    (scene, { from, path, to }) =>
      exchangeIn(scene).from === from &&
      exchangeIn(scene).to === to &&
      exchangeIn(scene).path === path,
  ),
  claim('no-answer-in-a-second', (scene) => scene.now - exchangeIn(scene).sentAt === 1000),
  claim(
    'nothing-listened',
    (scene, { to: node }) =>
      exchangeIn(scene).to === node && exchangeIn(scene).reply?.failure === 'connection-refused',
  ),
  claim(
    'connection-broke',
    (scene, { to: node }) =>
      exchangeIn(scene).to === node && exchangeIn(scene).reply?.failure === 'connection-reset',
  ),
];

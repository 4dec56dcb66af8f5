import type { NodeId } from '../raft/node.js';
import { deliverExchange } from './deliver-exchange.js';
import type { SimulationCommand, NetworkLink } from './command.js';
import { toMessageRef, type WorldDraft } from './world-draft.js';
import { arrivalTimeOf, withArrivalTime, isInFlight, type Exchange } from './exchange.js';
import { linksToPeers, otherServerIds } from './peer-links.js';
import { seededRandom, RandomPurpose, scaleToIntegerRange } from './random.js';
import { DEFAULT_SETTINGS, findInvalidSetting } from './settings.js';
import { linkName, type LinkQuality, type World } from './world.js';

/** Cuts a link, one way or both. Messages on it are lost. */
export function cutLink(world: World, draft: WorldDraft, link: NetworkLink): void {
  withValidLink(draft, link, (names) => {
    draft.emit({ kind: 'link-cut', by: draft.by, ...linkFields(link) });
    addCuts(world, draft, names);
  });
}

export function healLink(world: World, draft: WorldDraft, link: NetworkLink): void {
  withValidLink(draft, link, (names) => {
    draft.emit({ kind: 'link-healed', by: draft.by, ...linkFields(link) });
    draft.change({ cuts: without(world.cuts, names) });
  });
}

/** Cuts all links between groups, and repairs those within them. */
export function partitionNetwork(draft: WorldDraft, groups: readonly (readonly NodeId[])[]): void {
  const ids = groups.flat();
  const unknown = ids.find((id) => draft.indexOf(id) < 0);
  if (unknown !== undefined) return draft.refuse('no-such-node', unknown);
  const duplicate = ids.find((id, i) => ids.indexOf(id) < i);
  if (duplicate !== undefined) return draft.refuse('node-in-two-groups', duplicate);
  const rest = draft.servers.map(({ id }) => id).filter((id) => !ids.includes(id));
  const allGroups = [...groups, rest].filter(({ length }) => length > 0);
  const cuts = allGroups.flatMap((group) =>
    allGroups
      .filter((other) => other !== group)
      .flatMap((other) => group.flatMap((from) => other.map((to) => linkName(from, to)))),
  );
  draft.emit({ kind: 'partitioned', by: draft.by, groups: allGroups });
  loseMessagesOn(draft, cuts);
  draft.change({ cuts });
}

export function healAllLinks(draft: WorldDraft): void {
  draft.emit({ kind: 'network-healed', by: draft.by });
  draft.change({ cuts: [] });
}

export function isolateNode(world: World, draft: WorldDraft, node: NodeId): void {
  withValidPeers(draft, node, otherServerIds(world, node), (names) => {
    draft.emit({ kind: 'isolated', by: draft.by, node });
    addCuts(world, draft, names);
  });
}

export function reconnectNode(
  world: World,
  draft: WorldDraft,
  { node, peers }: Extract<SimulationCommand, { do: 'reconnect' }>,
): void {
  withValidPeers(draft, node, peers, (names) => {
    draft.emit({ kind: 'reconnected', by: draft.by, node, peers: [...new Set(peers)] });
    draft.change({ cuts: without(world.cuts, names) });
  });
}

export function setLinkLatencyAndLoss(
  world: World,
  draft: WorldDraft,
  { from, to, latency, loss }: Extract<SimulationCommand, { do: 'link' }>,
): void {
  withValidLink(draft, { from, to }, ([name]) => {
    const asSettings = {
      ...DEFAULT_SETTINGS,
      latency: latency ?? DEFAULT_SETTINGS.latency,
      loss: loss ?? DEFAULT_SETTINGS.loss,
    };
    if (findInvalidSetting(asSettings) !== null) return draft.refuse('wrong-setting');
    draft.emit({ kind: 'link-set', by: draft.by, from, to, latency, loss });
    const others = Object.entries(world.oddities.links).filter(([link]) => link !== name);
    const override: [string, LinkQuality][] =
      latency === null && loss === null ? [] : [[name as string, { latency, loss }]];
    draft.change({
      oddities: { ...world.oddities, links: Object.fromEntries([...others, ...override]) },
    });
  });
}

export function setLatencyBothWays(
  { oddities }: World,
  draft: WorldDraft,
  { from, to, ms }: Extract<SimulationCommand, { do: 'set-latency' }>,
): void {
  withValidPeers(draft, from, [to], (names) => {
    const latency = [ms, ms] as const;
    if (findInvalidSetting({ ...DEFAULT_SETTINGS, latency }) !== null)
      return draft.refuse('wrong-setting');
    draft.emit({ kind: 'latency-set', by: draft.by, from, to, ms });
    const links = { ...oddities.links };
    for (const name of names) links[name] = { latency, loss: links[name]?.loss ?? null };
    draft.change({ oddities: { ...oddities, links } });
  });
}

/** Runs an action with the names of the link's directions, or refuses the command if there is no such link. */
function withValidLink(
  draft: WorldDraft,
  link: NetworkLink,
  action: (names: readonly string[]) => void,
): void {
  const { from, to, both } = link;
  withValidPeers(draft, from, [to], (names) =>
    action(both === true ? names : [linkName(from, to)]),
  );
}

/** Runs an action with the names of all links between a node and its peers, or refuses the command. */
function withValidPeers(
  draft: WorldDraft,
  node: NodeId,
  peers: readonly NodeId[],
  action: (names: readonly string[]) => void,
): void {
  const unknown = [node, ...peers].find((id) => draft.indexOf(id) < 0);
  if (unknown !== undefined) return draft.refuse('no-such-node', unknown);
  if (peers.length === 0 || peers.includes(node)) return draft.refuse('no-such-link', node);
  action(linksToPeers(node, peers));
}

function addCuts(world: World, draft: WorldDraft, names: readonly string[]): void {
  loseMessagesOn(draft, names);
  draft.change({ cuts: [...without(world.cuts, names), ...names] });
}

const linkFields = ({ from, to, both = false }: NetworkLink) => ({ from, to, both });

const without = (cuts: readonly string[], names: readonly string[]) =>
  cuts.filter((cut) => !names.includes(cut));

function loseMessagesOn(draft: WorldDraft, names: readonly string[]): void {
  draft.exchanges = draft.exchanges.map((exchange) => {
    const { phase, from, to } = exchange;
    const link = phase === 'reply' ? linkName(to, from) : linkName(from, to);
    return isInFlight(exchange) && names.includes(link) ? { ...exchange, lost: 'cut' } : exchange;
  });
}

/** Drops, delays, duplicates or delivers the message in flight. */
export function tamperWithMessage(
  world: World,
  draft: WorldDraft,
  command: Extract<SimulationCommand, { do: 'drop' | 'delay' | 'duplicate' | 'deliver' }>,
): void {
  const exchange = draft.exchanges.find(({ id }) => id === command.exchange);
  if (exchange === undefined || !isInFlight(exchange)) return draft.refuse('no-such-message');
  const common = { by: draft.by, ...toMessageRef(exchange) };
  switch (command.do) {
    case 'drop':
      draft.replaceExchange(exchange, { ...exchange, lost: 'dropped' });
      draft.emit({ kind: 'message-dropped', ...common });
      break;
    case 'delay':
      draft.replaceExchange(exchange, delayedBy(exchange, Math.max(0, Math.floor(command.by))));
      draft.emit({ kind: 'message-delayed', ms: command.by, ...common });
      break;
    case 'duplicate': {
      const { seed, events } = world;
      const random = seededRandom(seed, RandomPurpose.duplicate, exchange.id, events, draft.now);
      const copy = delayedBy(exchange, scaleToIntegerRange(world.settings.latency, random));
      draft.addExchange({ ...copy, id: draft.newExchangeId() });
      draft.emit({ kind: 'message-duplicated', ...common });
      break;
    }
    case 'deliver': {
      const arriving = withArrivalTime({ ...exchange, lost: null }, draft.now);
      draft.replaceExchange(exchange, arriving);
      draft.emit({ kind: 'message-delivered', ...common });
      deliverExchange(draft, arriving);
      break;
    }
  }
}

function delayedBy(exchange: Exchange, ms: number): Exchange {
  return withArrivalTime(exchange, arrivalTimeOf(exchange) + ms);
}

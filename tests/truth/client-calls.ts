import type { Scene } from './scene.js';

/** A client's call with its node, its command, and its time in ms. */
export interface ClientCall {
  readonly node: string;
  readonly command: string;
  readonly sentAt: number;
}

/** The leader of the highest term. */
export const leaderIn = ({ servers }: Scene['after']): string | undefined =>
  servers
    .filter(({ node }) => node.leadership !== null)
    .toSorted((a, b) => b.node.currentTerm - a.node.currentTerm)[0]?.id;

/** The call that starts in this event. */
export function newCall(scene: Scene): ClientCall | null {
  const request = scene.command('request');
  if (request === null) return null;

  const node = request.to === 'leader' ? leaderIn(scene.before) : request.to;
  return node === undefined ? null : { node, command: request.command, sentAt: scene.now };
}

/** The calls that end in this event: answered, broken off or given up. */
export function endedCalls(scene: Scene): readonly ClientCall[] {
  const { before, after } = scene;
  const open = new Set(after.exchanges.flatMap(({ id, abandoned }) => (abandoned ? [] : [id])));
  const ended = before.exchanges.flatMap((exchange): readonly ClientCall[] =>
    exchange.path === '/request' &&
    exchange.from === 'client' &&
    !exchange.abandoned &&
    !open.has(exchange.id)
      ? [{ node: exchange.to, command: exchange.request.command, sentAt: exchange.sentAt }]
      : [],
  );
  const request = newCall(scene);
  const isOpen = after.exchanges.some(
    ({ id, from }) => from === 'client' && id >= before.nextExchangeId,
  );
  return request === null || isOpen ? ended : [...ended, request];
}

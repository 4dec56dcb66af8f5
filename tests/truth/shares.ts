import type { share } from '../../src/i18n/describe/capabilities/parts.js';
import type { Configuration } from '../../src/core/raft/configuration.js';
import { configurationIn, majorityOf, tallies } from './paper.js';
import type { Scene } from './scene.js';

/** True if `2 of 3 voters` or the like describes these servers. Only if all servers are voters may it say `nodes`. */
export function isShare(
  { after }: Scene,
  said: ReturnType<typeof share>,
  configuration: Configuration,
  ids: readonly string[],
): boolean {
  const { count, size } = said.values;
  const old = said.text === 'of-both' ? [said.values.oldCount, said.values.oldSize] : [];
  const isNamedRight = said.text !== 'of-nodes' || size === after.servers.length;
  return isNamedRight && String(tallies(configuration, ids)) === String([...old, count, size]);
}

/** True if these servers are a majority of one of two sets, and lack the other. */
export const lacksOnly = (
  which: 'old' | 'new',
  configuration: Configuration,
  ids: readonly string[],
): boolean =>
  String(tallies(configuration, ids).map(([count, size]) => count < majorityOf(size))) ===
  String([which === 'old', which === 'new']);

/** A leader and the followers that have replied to a request that it sent at this time in ms, or later. */
export function inContact(
  { was, is, input }: Scene,
  leader: string,
  since: number,
): readonly string[] {
  const replied = input?.leg === 'reply' ? [[input.to, input.sentAt] as const] : [];
  const known = [was, is].flatMap((node) =>
    Object.entries(node(leader).leadership?.beyond?.heardAt ?? {}),
  );
  return [
    ...new Set([
      leader,
      ...[...known, ...replied].filter(([, at]) => at >= since).map(([id]) => id),
    ]),
  ];
}

/** For each read that a leader may answer in this event, the servers that have confirmed it. */
export const confirmers = (scene: Scene, leader: string): readonly (readonly string[])[] =>
  [...(scene.was(leader).leadership?.beyond?.reads ?? []), { askedAt: scene.now }].map(
    ({ askedAt }) => inContact(scene, leader, askedAt),
  );

/** The pseudocode's comparison of these servers with each majority. */
export function compared(configuration: Configuration, ids: readonly string[]): string {
  const [first = '', second] = tallies(configuration, ids).map(
    ([count, size]) => `${count} ${2 * count > size ? '≥' : '<'} ${majorityOf(size)}`,
  );
  return second === undefined ? first : `old ${first}, new ${second}`;
}

export const comparedVotes = ({ was, actor, ballots }: Scene): string =>
  compared(configurationIn(was(actor)), ballots(actor));

import type { countOfVotersPhrase } from '../../src/i18n/describe/phrase-parts.js';
import type { Configuration } from '../../src/core/raft/configuration.js';
import { configurationIn, majorityOf, countPerVoterSet } from './paper-rules.js';
import type { Scene } from './scene.js';

/** True if `2 of 3 voters` or the like describes these servers. Only if all servers are voters may it say `nodes`. */
export function matchesVoterCount(
  { after }: Scene,
  countPhrase: ReturnType<typeof countOfVotersPhrase>,
  configuration: Configuration,
  ids: readonly string[],
): boolean {
  const { count, size } = countPhrase.values;
  const old =
    countPhrase.text === 'of-both' ? [countPhrase.values.oldCount, countPhrase.values.oldSize] : [];
  const isNamedRight = countPhrase.text !== 'of-nodes' || size === after.servers.length;
  return (
    isNamedRight && String(countPerVoterSet(configuration, ids)) === String([...old, count, size])
  );
}

/** True if these servers are a majority of one of two sets, and lack the other. */
export const lacksOnly = (
  which: 'old' | 'new',
  configuration: Configuration,
  ids: readonly string[],
): boolean =>
  String(countPerVoterSet(configuration, ids).map(([count, size]) => count < majorityOf(size))) ===
  String([which === 'old', which === 'new']);

/**
 * A leader and the followers that have replied to a request that it sent at this time in ms, or later. The time is by
 * the leader's own clock.
 */
export function serversInContact(
  { was, is, input, skippedMs }: Scene,
  leader: string,
  since: number,
): readonly string[] {
  const replied =
    input?.leg === 'reply' ? [[input.to, input.sentAt - (input.skippedMs ?? 0)] as const] : [];
  const [earlier = [], current = []] = [was, is].map((node) =>
    Object.entries(node(leader).leadership?.beyond?.heardAt ?? {}),
  );
  const contacts = [
    ...earlier.map(([id, at]) => [id, at - skippedMs] as const),
    ...current,
    ...replied,
  ];
  return [...new Set([leader, ...contacts.filter(([, at]) => at >= since).map(([id]) => id)])];
}

/** For each read that a leader may answer in this event, the servers that have confirmed it. */
export function readConfirmers(scene: Scene, leader: string): readonly (readonly string[])[] {
  const { leadership, currentTerm } = scene.was(leader);
  const waiting = (leadership?.beyond?.reads ?? []).map(({ call }) =>
    scene.history.reads.confirmersOf(leader, currentTerm, call),
  );
  // Only the leader itself can have confirmed a read that arrives in this event.
  return [...waiting, [leader]];
}

/** The pseudocode's comparison of these servers with each majority. */
export function formatMajorityComparison(
  configuration: Configuration,
  ids: readonly string[],
): string {
  const [first = '', second] = countPerVoterSet(configuration, ids).map(
    ([count, size]) => `${count} ${2 * count > size ? '≥' : '<'} ${majorityOf(size)}`,
  );
  return second === undefined ? first : `old ${first}, new ${second}`;
}

export const formatVoteComparison = ({ was, actor, countedVoters }: Scene): string =>
  formatMajorityComparison(configurationIn(was(actor)), countedVoters(actor));

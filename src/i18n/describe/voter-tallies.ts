import type { PendingEntryTally, VoterSetTally } from '../../teaching/explain/voter-tallies.js';
import { phrase } from '../phrases.js';
import { countOfVotersPhrase } from './phrase-parts.js';

export const isShortOfVoters = ({ count, needed }: VoterSetTally) => count < needed;

export const withVoterCount = <S extends { readonly counts: readonly VoterSetTally[] }>(
  situation: S,
) => {
  const [last, old] = situation.counts.toReversed();
  return {
    ...situation,
    share: countOfVotersPhrase(last?.count ?? 0, last?.size ?? 0, {
      ofVoters: true,
      ...(old && { old }),
    }),
  };
};

/** Names the voters that would complete a majority, such as `S4`, `S4 or S5`, or `2 of S2, S4 and S5`. */
const missingVotersPhrase = ({ lacking, count, needed }: VoterSetTally) => {
  const [one = '', other = ''] = lacking;
  const values = { lacking, one, other, more: needed - count };
  if (values.more === lacking.length) return phrase('all-of', values);
  return phrase(lacking.length === 2 ? 'either' : 'some-of', values);
};

/** Returns a phrase about the given servers, or no phrase if `ids` is empty. */
const phraseAboutServers = <const Key extends string, S>(
  key: Key,
  ids: readonly string[],
  situation: S,
) => (ids.length === 0 ? [] : [phrase(key, { ...situation, ids, count: ids.length })]);

/** Describes how many copies of an entry the leader has counted, and which servers are down or do not count. */
export const replicaCountPhrases = (situation: PendingEntryTally) => [
  phrase('confirmed-by', withVoterCount(situation)),
  ...phraseAboutServers('not-running', situation.down, { node: situation.leader }),
  ...phraseAboutServers('not-counted', situation.uncounted, situation),
];

/** Names the voters that a leader is waiting for. Returns null if it has every majority that it needs. */
export const awaitedVotersPhrase = (situation: PendingEntryTally) => {
  const [first, second] = situation.counts.filter(isShortOfVoters).map(missingVotersPhrase);
  if (first === undefined) return null;
  return second === undefined || JSON.stringify(first) === JSON.stringify(second)
    ? phrase('waits-for', { ...situation, first })
    : phrase('waits-for-both', { ...situation, first, second });
};

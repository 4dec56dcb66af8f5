import type { PendingEntryTally, VoterSetTally } from '../../teaching/explain/voter-tallies.js';
import type { CapabilitySituation } from '../../teaching/explain/situations/situation-types.js';
import { phrase } from '../phrases.js';
import { countOfVotersPhrase } from './phrase-parts.js';

type SituationOf<Kind extends CapabilitySituation['kind']> = Extract<
  CapabilitySituation,
  { kind: Kind }
>;

const lacksMajority = ({ count, needed }: VoterSetTally) => count < needed;

const withVoterCount = <S extends { readonly counts: readonly VoterSetTally[] }>(situation: S) => {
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
const awaitedVotersPhrase = (situation: PendingEntryTally) => {
  const [first, second] = situation.counts.filter(lacksMajority).map(missingVotersPhrase);
  if (first === undefined) return null;
  return second === undefined || JSON.stringify(first) === JSON.stringify(second)
    ? phrase('waits-for', { ...situation, first })
    : phrase('waits-for-both', { ...situation, first, second });
};

/** Phrases about the situations that only capabilities cause. */
export const capabilitySituationPhrases = {
  asking: (situation: SituationOf<'asking'>) => [
    phrase('asks-first', situation),
    phrase('stays-in-term', situation),
  ],
  'handing-over': (situation: SituationOf<'handing-over'>) => [
    phrase('hands-over', situation),
    phrase('takes-no-commands', situation),
  ],
  'catching-up': (situation: SituationOf<'catching-up'>) => [
    phrase('waits-for-learners', situation),
    phrase('learners-do-not-count', { node: situation.leader }),
  ],
  waiting: (situation: SituationOf<'waiting'>) => {
    const notYet = phrase('not-committed-yet', situation);
    return situation.entryTerm < situation.term
      ? [
          notYet,
          phrase('entry-from-earlier-term', situation),
          ...phraseAboutServers('not-running', situation.down, { node: situation.leader }),
        ]
      : [awaitedVotersPhrase(situation) ?? notYet, ...replicaCountPhrases(situation)];
  },
  leading: (situation: SituationOf<'leading'>) =>
    situation.counts.some(lacksMajority)
      ? [phrase('unheard', situation), phrase('reaches-voters', withVoterCount(situation))]
      : [
          phrase('is-leading', situation),
          ...phraseAboutServers('voters-are', situation.voters, situation),
          ...phraseAboutServers('learners-are', situation.learners, situation),
        ],
  'campaign-among-voters': (situation: SituationOf<'campaign-among-voters'>) => [
    phrase('campaign', { ...situation, count: situation.candidates.length }),
    phrase('supported-by', withVoterCount(situation)),
  ],
  'one-majority': (situation: SituationOf<'one-majority'>) => [
    phrase(situation.counts.findIndex(lacksMajority) === 0 ? 'lacks-old' : 'lacks-new', situation),
    ...phraseAboutServers('said-no', situation.refused, situation),
    ...phraseAboutServers('no-yes-from', situation.silent, situation),
    phrase('supported-by', withVoterCount(situation)),
  ],
  removed: (situation: SituationOf<'removed'>) => [
    phrase('removed-campaigns', situation),
    phrase('lacks-removal', situation),
  ],
  'change-undone': ({ nodes }: SituationOf<'change-undone'>) => [
    phrase('change-was-undone', { nodes, count: nodes.length }),
    phrase('still-use-change', { nodes, count: nodes.length }),
  ],
  'voters-down': (situation: SituationOf<'voters-down'>) => [
    phrase('too-few-voters', situation),
    ...phraseAboutServers('not-running', situation.down, situation),
  ],
};

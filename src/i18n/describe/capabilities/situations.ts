import type { Awaited, Count } from '../../../teaching/explain/counts.js';
import type { BeyondSituation } from '../../../teaching/explain/situation-types.js';
import { say } from '../../texts.js';
import { share } from './parts.js';

type Of<Kind extends BeyondSituation['kind']> = Extract<BeyondSituation, { kind: Kind }>;

const isShort = ({ count, needed }: Count) => count < needed;

const shared = <S extends { readonly counts: readonly Count[] }>(s: S) => {
  const [last, old] = s.counts.toReversed();
  return {
    ...s,
    share: share(last?.count ?? 0, last?.size ?? 0, { ofVoters: true, ...(old && { old }) }),
  };
};

/** The voters that would complete a majority: `S4`, `S4 or S5`, `2 of S2, S4 and S5`. */
const enough = ({ lacking, count, needed }: Count) => {
  const [one = '', other = ''] = lacking;
  const values = { lacking, one, other, more: needed - count };
  if (values.more === lacking.length) return say('all-of', values);
  return say(lacking.length === 2 ? 'either' : 'some-of', values);
};

/** A sentence about some servers, if there are any. */
const about = <const Key extends string, S>(key: Key, ids: readonly string[], s: S) =>
  ids.length === 0 ? [] : [say(key, { ...s, ids, count: ids.length })];

/** The leader's count of an entry's copies, and the servers that cannot add to it. */
export const counted = (s: Awaited) => [
  say('confirmed-by', shared(s)),
  ...about('not-running', s.down, { node: s.leader }),
  ...about('not-counted', s.uncounted, s),
];

/** The voters for which a leader waits; null if it has every majority. */
export const waitsFor = (s: Awaited) => {
  const [first, second] = s.counts.filter(isShort).map(enough);
  if (first === undefined) return null;
  return second === undefined || JSON.stringify(first) === JSON.stringify(second)
    ? say('waits-for', { ...s, first })
    : say('waits-for-both', { ...s, first, second });
};

/** Phrases about the situations that only capabilities cause. */
export const capabilitySituationPhrases = {
  asking: (s: Of<'asking'>) => [say('asks-first', s), say('stays-in-term', s)],
  'handing-over': (s: Of<'handing-over'>) => [say('hands-over', s), say('takes-no-commands', s)],
  'catching-up': (s: Of<'catching-up'>) => [
    say('waits-for-learners', s),
    say('learners-do-not-count', { node: s.leader }),
  ],
  waiting: (s: Of<'waiting'>) => {
    const title = waitsFor(s);
    if (title !== null) return [title, ...counted(s)];
    return [
      say('not-committed-yet', s),
      ...(s.entryTerm < s.term ? [say('entry-from-earlier-term', s)] : counted(s)),
    ];
  },
  leading: (s: Of<'leading'>) =>
    s.counts.some(isShort)
      ? [say('unheard', s), say('reaches-voters', shared(s))]
      : [
          say('is-leading', s),
          ...about('voters-are', s.voters, s),
          ...about('learners-are', s.learners, s),
        ],
  standing: (s: Of<'standing'>) => [
    say('campaign', { ...s, candidate: s.node }),
    say('supported-by', shared(s)),
  ],
  'one-majority': (s: Of<'one-majority'>) => [
    say(s.counts.findIndex(isShort) === 0 ? 'lacks-old' : 'lacks-new', s),
    ...about('said-no', s.refused, s),
    ...about('no-yes-from', s.silent, s),
    say('supported-by', shared(s)),
  ],
  removed: (s: Of<'removed'>) => [say('removed-campaigns', s), say('lacks-removal', s)],
  'voters-down': (s: Of<'voters-down'>) => [
    say('too-few-voters', s),
    ...about('not-running', s.down, s),
  ],
};

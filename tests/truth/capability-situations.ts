import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { configurationIn, hasSameIds, isQuorum } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';
import { matchesVoterCount, lacksOnly } from './quorum-counts.js';
import { doCopiesCount, reachableServers } from './situations.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

const grantedTo = ({ is }: Scene, id: string) => is(id).candidacy?.granted ?? [];
const capabilityState = ({ is }: Scene, id: string) => is(id).leadership?.beyond;
const idsIn = ({ after }: Scene) => after.servers.map(({ id }) => id);

type AwaitedVoters = Extract<HeadlinePhrase, { text: 'all-of' | 'either' | 'some-of' }>;

function isMet(
  { text, values: { lacking, one, other, more } }: AwaitedVoters,
  ids: readonly string[],
): boolean {
  if (text === 'either') return ids.includes(one) || ids.includes(other);
  return (
    lacking.filter((id) => ids.includes(id)).length >= (text === 'all-of' ? lacking.length : more)
  );
}

/** Tries every group of further servers: it must complete the majorities exactly if the sentence says so. */
function isAwaited(
  scene: Scene,
  { leader, index }: { readonly leader: string; readonly index: number },
  ...awaited: readonly AwaitedVoters[]
): boolean {
  if (!doCopiesCount(scene, { leader, index })) return false;
  const holders = scene.holders(leader, index);
  const configuration = configurationIn(scene.is(leader));
  const groups = idsIn(scene)
    .filter((id) => !holders.includes(id))
    .reduce<string[][]>((all, id) => [...all, ...all.map((group) => [...group, id])], [[]]);
  return groups.every(
    (group) =>
      isQuorum(configuration, [...holders, ...group]) === awaited.every((one) => isMet(one, group)),
  );
}

/** Claims about a leader's count of the copies of an entry. */
export const copyCountClaims: readonly Claim[] = [
  claim(
    'confirmed-by',
    (scene, { leader, index, share }) =>
      doCopiesCount(scene, { leader, index }) &&
      matchesVoterCount(
        scene,
        share,
        configurationIn(scene.is(leader)),
        scene.holders(leader, index),
      ),
  ),
  claim(
    'not-running',
    (scene, { node, ids }) =>
      ids.every((id) => scene.processIs(id).status !== 'up') &&
      !isQuorum(
        configurationIn(scene.is(node)),
        idsIn(scene).filter((id) => !ids.includes(id)),
      ),
  ),
];

/** Claims about the situations that only capabilities cause. */
export const capabilitySituationClaims: readonly Claim[] = [
  ...copyCountClaims,
  claim(
    'asks-first',
    ({ is }, { node, term }) => is(node).candidacy?.term === term && is(node).currentTerm < term,
  ),
  claim('stays-in-term', ({ is }, { node, currentTerm }) => is(node).currentTerm === currentTerm),
  claim('hands-over', (scene, { node, to }) => capabilityState(scene, node)?.transfer?.to === to),
  claim('waits-for-learners', (scene, { leader, learners }) =>
    hasSameIds(capabilityState(scene, leader)?.catchUp?.learners ?? [], learners),
  ),
  claim('learners-do-not-count', ({ after }) => after.capabilities.includes('learners')),
  claim('waits-for', (scene, values) => isAwaited(scene, values, values.first)),
  claim('waits-for-both', (scene, values) => isAwaited(scene, values, values.first, values.second)),
  claim('not-committed-yet', ({ is }, { leader, index }) => is(leader).commitIndex < index),
  claim('reaches-voters', (scene, { leader, share }) =>
    matchesVoterCount(
      scene,
      share,
      configurationIn(scene.is(leader)),
      reachableServers(scene, leader).map(({ id }) => id),
    ),
  ),
  claim('voters-are', ({ is }, { leader, ids }) =>
    hasSameIds(configurationIn(is(leader)).voters.flat(), ids),
  ),
  claim('supported-by', (scene, { node, share }) =>
    matchesVoterCount(scene, share, configurationIn(scene.is(node)), grantedTo(scene, node)),
  ),
  ...(['old', 'new'] as const).map((which) =>
    claim(`lacks-${which}`, (scene, { node }) =>
      lacksOnly(which, configurationIn(scene.is(node)), grantedTo(scene, node)),
    ),
  ),
  claim(
    'removed-campaigns',
    ({ is, after }, { node: id }) =>
      is(id).candidacy !== null &&
      after.servers.some(
        ({ node }) =>
          node.commitIndex > is(id).commitIndex &&
          !configurationIn({ ...node, log: node.log.truncate(node.commitIndex) })
            .voters.flat()
            .includes(id),
      ),
  ),
  claim('lacks-removal', ({ is }, { node }) =>
    configurationIn(is(node)).voters.flat().includes(node),
  ),
  claim('too-few-voters', (scene) => {
    const up = idsIn(scene).filter((id) => scene.processIs(id).status === 'up');
    return up.every(
      (id) => scene.is(id).electionTimer === null || !isQuorum(configurationIn(scene.is(id)), up),
    );
  }),
  claim('handover-rule', ({ after }) =>
    after.servers.some(({ node }) => node.leadership?.beyond?.transfer),
  ),
];

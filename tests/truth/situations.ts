import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { World } from '../../src/core/simulation/world.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { idsIn, leads, losesReplies, reachesMajority } from './outcomes.js';
import { configurationIn, isQuorum, majorityOf, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

const leadersIn = ({ after }: Scene) =>
  after.servers.filter(({ node }) => node.leadership !== null);

const isUp = ({ status }: RaftServer) => status === 'up';

/** The nodes that a leader's messages can reach, including itself. A frozen leader sends none. */
export const reachableServers = ({ after, processIs }: Scene, leader: string) =>
  isUp(processIs(leader))
    ? after.servers.filter((one) => isUp(one) && !after.cuts.includes(`${leader}>${one.id}`))
    : [];

const highestTerm = ({ after }: Scene) =>
  Math.max(...after.servers.map(({ node }) => node.currentTerm));

type LeaderEntry = { readonly leader: string; readonly index: number };

/** §5.4.2: copies commit only an entry from the leader's own term. */
export const doCopiesCount = ({ is }: Scene, { leader, index }: LeaderEntry): boolean =>
  is(leader).leadership !== null && is(leader).log.at(index).term >= is(leader).currentTerm;

const hasCopies = (scene: Scene, entry: LeaderEntry, copies: number): boolean =>
  doCopiesCount(scene, entry) && scene.holders(entry.leader, entry.index).length === copies;

const isCandidate = ({ is }: Scene, node: string, term: number) =>
  is(node).candidacy?.term === term && is(node).currentTerm === term;

/** Claims about the general situation, without recent events. */
export const situationClaims: readonly Claim[] = [
  ...(['one-node', 'three-nodes', 'nodes'] as const).map((text) =>
    claim(
      text,
      (scene, { nodes }) => scene.after.servers.length === nodes && highestTerm(scene) === 0,
    ),
  ),
  claim('need-leader', (scene) => scene.after.servers.length > 1 && leadersIn(scene).length === 0),
  claim('leaderless', (scene) => leadersIn(scene).length === 0),
  // A general rule, which needs a node that it can apply to.
  claim('timer-starts-election', hasTimer),
  claim('campaign', (scene, { candidates, term }) =>
    scene.after.servers.every((server) =>
      candidates.includes(server.id)
        ? isCandidate(scene, server.id, term)
        : !isUp(server) || !isCandidate(scene, server.id, term),
    ),
  ),
  claim(
    'needs',
    ({ after }, { needed, nodes: size }) =>
      size === after.servers.length && needed === majorityOf(after.servers.length),
  ),
  claim('replicating', (scene, { leader, index, command, needed, nodes: size }) => {
    return (
      doCopiesCount(scene, { leader, index }) &&
      isShortFormOf(scene.is(leader).log.at(index).command, command) &&
      size === scene.after.servers.length &&
      needed === majorityOf(size) &&
      // With more copies, something else prevents the commit.
      scene.holders(leader, index).length < needed
    );
  }),
  claim('own-copy', (scene, entry) => hasCopies(scene, entry, 1)),
  claim('copies', (scene, entry) => hasCopies(scene, entry, entry.copies)),
  claim(
    'is-leading',
    ({ is }, { leader: node, term }) =>
      is(node).leadership !== null && is(node).currentTerm === term,
  ),
  claim('only-node', ({ after }) => after.servers.length === 1),
  claim(
    'hears-too-few',
    (scene, { leader }) => leads(scene, leader) && losesReplies(scene, leader),
  ),
  claim('heartbeats-prevent-election', (scene, { leader }) =>
    isQuorum(
      configurationIn(scene.is(leader)),
      reachableServers(scene, leader)
        .filter(({ node }) => node.currentTerm <= scene.is(leader).currentTerm)
        .map(({ id }) => id),
    ),
  ),
  claim('change-was-undone', (scene, { nodes }) =>
    nodes.every((id) => {
      const { log } = scene.is(id);
      const index = log.configured?.index ?? 0;
      return scene.after.servers.some(
        ({ node }) => node.commitIndex >= index && termIn(node.log, index) !== termIn(log, index),
      );
    }),
  ),
  claim('still-use-change', ({ is }, { nodes }) =>
    nodes.every(
      (id) => configurationIn(is(id)).voters.flat().includes(id) && is(id).electionTimer !== null,
    ),
  ),
  claim('heartbeats', (scene, { leader }) => scene.is(leader).leadership !== null),
  claim(
    'withheld',
    (scene, { leader, index, command }) =>
      scene.is(leader).commitIndex < index &&
      !doCopiesCount(scene, { leader, index }) &&
      scene.holders(leader, index).length >= majorityOf(scene.after.servers.length) &&
      isShortFormOf(scene.is(leader).log.at(index).command, command),
  ),
  claim('committed-before', (scene, { leader, index }) =>
    scene.isCommitted(index, scene.is(leader).log.at(index).term),
  ),
  claim(
    'entry-from-earlier-term',
    (scene, { entryTerm: term, leader, term: its, index }) =>
      scene.is(leader).log.at(index).term === term &&
      scene.is(leader).currentTerm === its &&
      scene.is(leader).leadership !== null &&
      term < its,
  ),
  claim(
    'unheard',
    (scene, { leader: node, term }) =>
      scene.is(node).leadership !== null &&
      scene.is(node).currentTerm === term &&
      !isQuorum(
        configurationIn(scene.is(node)),
        reachableServers(scene, node).map(({ id }) => id),
      ),
  ),
  claim('leader-frozen', ({ processIs }, { leader }) => !isUp(processIs(leader))),
  claim(
    'reached',
    (scene, { nodes: size, reached }) =>
      size === scene.after.servers.length &&
      reachableServers(scene, scene.titleNode).length === reached,
  ),
  claim(
    'no-majority',
    ({ after }) => after.servers.filter(isUp).length < majorityOf(after.servers.length),
  ),
  claim(
    'up-and-needed',
    ({ after }, { up, needed }) =>
      after.servers.filter(isUp).length === up &&
      needed === majorityOf(after.servers.length) &&
      up < needed &&
      !canRemoveOne(after),
  ),
  claim(
    'up-and-removable',
    ({ after }, { up, needed }) =>
      after.servers.filter(isUp).length === up && up < needed && canRemoveOne(after),
  ),
  claim('no-connected-majority', (scene) => !hasConnectedMajority(scene)),
  claim('waits-for-links', (scene) =>
    idsIn(scene).every(
      (id) =>
        !reachesMajority(scene, id) || !configurationIn(scene.is(id)).voters.flat().includes(id),
    ),
  ),
];

export function hasTimer({ after }: Scene): boolean {
  return after.servers.some((one) => isUp(one) && one.node.electionTimer !== null);
}

/** True if a leader could commit a configuration with one server less. */
function canRemoveOne({ servers, capabilities }: World): boolean {
  const up = servers.filter(isUp);
  return (
    capabilities.includes('single-server') &&
    up.some(({ node }) => node.leadership !== null) &&
    up.length >= majorityOf(servers.length - 1)
  );
}

function hasConnectedMajority(scene: Scene): boolean {
  const { servers, cuts } = scene.after;
  return servers.some(
    ({ id }) =>
      reachableServers(scene, id).filter((other) => !cuts.includes(`${other.id}>${id}`)).length >=
      majorityOf(servers.length),
  );
}

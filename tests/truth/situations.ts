import type { SituationPhrase } from '../../src/i18n/format-headlines.js';
import type { Log } from '../../src/core/raft/node.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import type { World } from '../../src/core/simulation/world.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { canCommit, leads } from './outcomes.js';
import { configurationIn, isQuorum, majorityOf, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<SituationPhrase>();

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

/** True if no candidate of a term can still get a majority without some servers. */
const isUnwinnable = ({ after }: Scene, term: number, without: readonly string[] = []) => {
  const free = after.servers
    .filter(({ id }) => !without.includes(id))
    .filter(
      ({ node }) =>
        node.currentTerm < term || (node.currentTerm === term && node.votedFor === null),
    ).length;
  const votesFor = (candidate: string) =>
    after.servers.filter(({ node }) => node.currentTerm === term && node.votedFor === candidate)
      .length;
  return after.servers.every(
    ({ id, node }) =>
      node.candidacy?.term !== term ||
      node.currentTerm !== term ||
      votesFor(id) + free < majorityOf(after.servers.length),
  );
};

/** The first uncommitted entry of a leader, and the number of its known copies, including the leader's own. */
const nextToCommit = (scene: Scene) => {
  const [leader] = leadersIn(scene).toSorted((a, b) => b.node.currentTerm - a.node.currentTerm);
  if (leader === undefined) return null;
  const { log, commitIndex, leadership, currentTerm } = leader.node;
  const entry = entryAfter(log, commitIndex);
  const matches = Object.values(leadership?.matchIndex ?? {});
  const copies = 1 + matches.filter((match) => match > commitIndex).length;
  return entry === null ? null : { entry, copies, currentTerm };
};

/** The last uncommitted entry from an earlier term that the leader knows to be on a majority. */
const lastWithheld = (scene: Scene, leader: string) => {
  const { log, commitIndex, leadership, currentTerm } = scene.is(leader);
  const matches = [log.length, ...Object.values(leadership?.matchIndex ?? {})];
  const held = matches.toSorted((a, b) => b - a)[majorityOf(scene.after.servers.length) - 1] ?? 0;
  for (let index = Math.min(held, log.length); index > commitIndex; index--)
    if (log.at(index).term < currentTerm) return { index, ...log.at(index) };
  return null;
};

const entryAfter = (log: Log, index: number) => (index < log.length ? log.at(index + 1) : null);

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
  claim(
    'campaign',
    ({ is }, { candidate: node, term }) =>
      is(node).candidacy?.term === term && is(node).currentTerm === term,
  ),
  claim(
    'needs',
    ({ after }, { needed, nodes: size }) =>
      size === after.servers.length && needed === majorityOf(after.servers.length),
  ),
  claim('one-vote-each', () => true),
  ...(['split', 'no-winner'] as const).map((text) =>
    claim(
      text,
      (scene, { term, needed, nodes: size }) =>
        size === scene.after.servers.length &&
        needed === majorityOf(size) &&
        leadersIn(scene).every(({ node }) => node.currentTerm !== term) &&
        isUnwinnable(scene, term),
    ),
  ),
  claim(
    'split-without',
    (scene, { term, needed, without }) =>
      needed === majorityOf(scene.after.servers.length) &&
      without.every((id) => scene.processIs(id).status === 'down') &&
      isUnwinnable(scene, term, without),
  ),
  claim('one-left', (scene, { candidate, term }) => {
    const others = scene.after.servers.filter(({ id }) => id !== candidate);
    return (
      isCandidate(scene, candidate, term) &&
      others.every(({ id }) => !isCandidate(scene, id, term)) &&
      isUnwinnable(scene, term)
    );
  }),
  claim('votes-split', (scene, { candidates, term, without }) => {
    return (
      candidates.every((node) => isCandidate(scene, node, term)) &&
      isUnwinnable(scene, term, without)
    );
  }),
  claim('next-timer', hasTimer),
  claim('replicating', (scene, { command, needed, nodes: size }) => {
    const next = nextToCommit(scene);
    return (
      next !== null &&
      isShortFormOf(next.entry.command, command) &&
      size === scene.after.servers.length &&
      needed === majorityOf(size) &&
      // With more copies, something else prevents the commit.
      next.copies < needed
    );
  }),
  claim('too-few-reached', (scene) => {
    const [leader] = leadersIn(scene).toSorted((a, b) => b.node.currentTerm - a.node.currentTerm);
    const reached = reachableServers(scene, leader?.id ?? '');
    return reached.length < majorityOf(scene.after.servers.length);
  }),
  claim('own-copy', (scene) => nextToCommit(scene)?.copies === 1),
  claim('copies', (scene, { copies }) => nextToCommit(scene)?.copies === copies),
  claim(
    'is-leading',
    ({ is }, { leader: node, term }) =>
      is(node).leadership !== null && is(node).currentTerm === term,
  ),
  claim('only-node', ({ after }) => after.servers.length === 1),
  claim('hears-too-few', (scene, { leader }) => leads(scene, leader) && !canCommit(scene, leader)),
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
  claim('heartbeats', (scene) => scene.is(scene.subject).leadership !== null),
  claim('withheld', (scene, { leader, command }) => {
    const last = lastWithheld(scene, leader);
    return last !== null && isShortFormOf(last.command, command);
  }),
  claim('committed-before', (scene, { leader }) => {
    const last = lastWithheld(scene, leader);
    return last !== null && scene.isCommitted(last.index, last.term);
  }),
  claim(
    'entry-from-earlier-term',
    (scene, { entryTerm: term, leader, term: its, ...situation }) =>
      ('index' in situation
        ? scene.is(leader).log.at(situation.index).term
        : lastWithheld(scene, leader)?.term) === term &&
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
  claim('leader-frozen', ({ subject, processIs }) => !isUp(processIs(subject))),
  claim(
    'reached',
    (scene, { nodes: size, reached }) =>
      size === scene.after.servers.length &&
      reachableServers(scene, scene.subject).length === reached,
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
  claim(
    'waits-for-links',
    (scene) => !hasConnectedMajority(scene) && leadersIn(scene).length === 0,
  ),
];

function hasTimer({ after }: Scene): boolean {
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

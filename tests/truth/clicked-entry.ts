import type { ClickedEntryPhrase } from '../../src/i18n/describe/clicked-entry.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import type { NodeId } from '../../src/core/raft/node.js';
import type { Claim } from './claims.js';
import { hasLeftovers } from './events/log-repair.js';
import { countKnownCopies, isShortFormOf } from './events/replication.js';
import { configurationIn, majorityOf, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';
import { doCopiesCount } from './situations.js';

const claim = createPhraseClaimer<ClickedEntryPhrase | Phrase<'risk-holds-later', object>>();

interface Stored {
  readonly node: NodeId;
  readonly index: number;
}

const termOf = ({ is }: Scene, { node, index }: Stored) => is(node).log.at(index).term;

const isCommitted = (scene: Scene, entry: Stored) =>
  scene.isCommitted(entry.index, termOf(scene, entry));

const keyOf = (scene: Scene, entry: Stored) => `${entry.index} ${termOf(scene, entry)}`;

const holds = ({ is }: Scene, id: NodeId, index: number, term: number) =>
  index <= is(id).log.start || termIn(is(id).log, index) === term;

const lacks = (scene: Scene, id: NodeId, entry: Stored) =>
  !holds(scene, id, entry.index, termOf(scene, entry));

const idsOf = ({ after }: Scene) => after.servers.map(({ id }) => id);

/** No server without the entry can win now. `risk-holds-later` checks the later elections. */
function isSafe(scene: Scene, entry: Stored): boolean {
  scene.history.calledSafe.add(keyOf(scene, entry));
  return idsOf(scene).every((id) => !lacks(scene, id, entry) || !scene.couldWin(id));
}

/** A rival can win now, or after a leader has overwritten the end of a voter's log. */
function isAtRisk(scene: Scene, entry: Stored & { readonly rival: NodeId }): boolean {
  const ids = idsOf(scene);
  const endConflicts = (id: NodeId) => {
    const last = { node: id, index: scene.is(id).log.length };
    return (
      scene.is(id).log.has(last.index) &&
      ids.some((other) => scene.couldWin(other) && lacks(scene, other, last))
    );
  };
  return (
    !isCommitted(scene, entry) &&
    lacks(scene, entry.rival, entry) &&
    (scene.couldWin(entry.rival) || ids.some(endConflicts))
  );
}

/** A promise about an entry lasts as long as the disks keep their data and the servers follow Raft. */
export function riskChecksOf({ after, history }: Scene): readonly (readonly Phrase[])[] {
  const isBroken = after.event.facts.some(
    (fact) =>
      ['wiped', 'mistake-set', 'lines-edited', 'cluster-begun', 'configured'].includes(fact.kind) ||
      (fact.kind === 'killed' && fact.loses.length > 0),
  );
  if (isBroken) for (const called of [history.calledSafe, history.calledLost]) called.clear();
  return [[{ text: 'risk-holds-later', values: {} }]];
}

const entriesIn = (keys: ReadonlySet<string>) =>
  [...keys].map((key) => key.split(' ').map(Number) as [index: number, term: number]);

const isStored = ({ is }: Scene, { node, index, command }: Stored & { readonly command: string }) =>
  is(node).commitIndex < index && isShortFormOf(is(node).log.at(index).command, command);

const leads = ({ is }: Scene, leader: NodeId) => is(leader).leadership !== null;

const hasLeader = ({ after }: Scene) => after.servers.some(({ node }) => node.leadership !== null);

const hasSame = (scene: Scene, leader: NodeId, stored: Stored) => {
  const { log } = scene.is(leader);
  return stored.index <= log.length && log.at(stored.index).term === termOf(scene, stored);
};

type StoredWithLeader = Stored & { readonly leader: NodeId };

const leaderKnows = (scene: Scene, entry: StoredWithLeader): boolean =>
  leads(scene, entry.leader) &&
  hasSame(scene, entry.leader, entry) &&
  scene.is(entry.leader).commitIndex >= entry.index;

/** Claims about an entry in a node's log. */
export const clickedEntryClaims: readonly Claim[] = [
  claim('uncommitted', (scene, entry) => isStored(scene, entry) && !isCommitted(scene, entry)),
  claim(
    'withheld',
    (scene, entry) =>
      isStored(scene, entry) &&
      !isCommitted(scene, entry) &&
      'leader' in entry &&
      countKnownCopies(scene, entry.leader, entry.index) >= majorityOf(scene.after.servers.length),
  ),
  claim('unaware', (scene, entry) => isStored(scene, entry) && isCommitted(scene, entry)),
  claim('aware', ({ is }, { node, index }) => index <= is(node).commitIndex),
  claim('unsure', isStored),
  claim('is-down', ({ processIs }, { node }) => processIs(node).status === 'down'),
  claim('safe', (scene, entry) => isCommitted(scene, entry) && isSafe(scene, entry)),
  claim('safe-already', isSafe),
  claim('can-be-lost', isAtRisk),
  claim('can-be-lost-to', isAtRisk),
  claim('will-be-lost', (scene, entry) => {
    scene.history.calledLost.add(keyOf(scene, entry));
    const winners = idsOf(scene).filter((id) => scene.couldWin(id));
    return (
      !isCommitted(scene, entry) &&
      winners.every((id) => lacks(scene, id, entry) || scene.is(id).log.start >= entry.index)
    );
  }),
  claim('risk-holds-later', (scene) => {
    const { calledSafe, calledLost } = scene.history;
    const elected = idsOf(scene).filter(
      (id) => leads(scene, id) && scene.is(id).currentTerm > scene.history.lastLedTerm,
    );
    return (
      elected.every((id) => entriesIn(calledSafe).every((entry) => holds(scene, id, ...entry))) &&
      entriesIn(calledLost).every((entry) => !scene.isCommitted(...entry))
    );
  }),
  // knowledge.test.ts sends a real heartbeat to check whether the leader's news arrives and is accepted.
  claim('leader-tells', leaderKnows),
  claim(
    'leader-cannot-tell',
    (scene, entry) =>
      leaderKnows(scene, entry) &&
      (scene.after.cuts.includes(`${entry.leader}>${entry.node}`) ||
        [entry.leader, entry.node].some((id) => scene.processIs(id).status !== 'up')),
  ),
  claim(
    'rejects-old-leader',
    ({ is }, { node, leader, term, ownTerm }) =>
      is(leader).currentTerm === term && is(node).currentTerm === ownTerm && term < ownTerm,
  ),
  claim('nobody-tells', (scene) => !hasLeader(scene)),
  claim(
    'in-snapshot',
    (scene, { leader, index }) => leads(scene, leader) && index <= scene.is(leader).log.start,
  ),
  claim(
    'not-a-member',
    (scene, entry) =>
      isCommitted(scene, entry) &&
      scene.is(entry.leader).leadership?.nextIndex[entry.node] === undefined,
  ),
  claim('needs-voters', ({ is }, { leader }) => configurationIn(is(leader)).voters.length === 1),
  claim('needs-both', ({ is }, { leader }) => configurationIn(is(leader)).voters.length === 2),
  claim('leader-needed', (scene) => !hasLeader(scene)),
  claim('other-entry', (scene, entry) => {
    const { log, currentTerm } = scene.is(entry.leader);
    return (
      leads(scene, entry.leader) &&
      currentTerm === entry.term &&
      entry.index <= log.length &&
      !hasSame(scene, entry.leader, entry)
    );
  }),
  claim('no-entry', (scene, { leader, term, index }) => {
    const { log, currentTerm } = scene.is(leader);
    return leads(scene, leader) && currentTerm === term && log.length < index;
  }),
  claim(
    'stays-until-write',
    (scene, { leader, node, index }) =>
      hasLeftovers(scene, leader, node) && index > scene.is(leader).log.length,
  ),
  claim(
    'must-be-on',
    (scene, { needed, nodes, ...entry }) =>
      doCopiesCount(scene, entry) &&
      nodes === scene.after.servers.length &&
      needed === majorityOf(nodes),
  ),
  claim('own-copy', (scene, { leader, index }) => countKnownCopies(scene, leader, index) === 1),
  claim(
    'copies',
    (scene, { leader, index, copies, needed }) =>
      countKnownCopies(scene, leader, index) === copies && copies < needed,
  ),
  claim(
    'from-earlier-term',
    (scene, entry) =>
      termOf(scene, entry) === entry.entryTerm &&
      scene.is(entry.leader).currentTerm === entry.term &&
      entry.entryTerm < entry.term,
  ),
  claim('not-counted', ({ is, holders }, { leader, index, ids }) =>
    ids.every(
      (id) =>
        holders(leader, index).includes(id) &&
        !configurationIn(is(leader)).voters.flat().includes(id),
    ),
  ),
];

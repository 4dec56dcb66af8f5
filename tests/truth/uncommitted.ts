import type { UncommittedEntryPhrase } from '../../src/i18n/describe/uncommitted-entry.js';
import type { NodeId } from '../../src/core/raft/node.js';
import type { Claim } from './claims.js';
import { countKnownCopies, isShortFormOf } from './events/replication.js';
import { configurationIn, majorityOf, termIn } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<UncommittedEntryPhrase>();

interface Stored {
  readonly node: NodeId;
  readonly index: number;
}

const termOf = ({ is }: Scene, { node, index }: Stored) => is(node).log.at(index).term;

/** True if any node has ever committed an entry of this term at an index, up to this event. */
export const hasCommitted = ({ after, history }: Scene, index: number, term: number): boolean =>
  history.hasCommitted(index, term) ||
  after.servers.some(
    ({ node: { log, commitIndex } }) => index <= commitIndex && termIn(log, index) === term,
  );

const isCommitted = (scene: Scene, entry: Stored) =>
  hasCommitted(scene, entry.index, termOf(scene, entry));

const isStored = ({ is }: Scene, { node, index, command }: Stored & { readonly command: string }) =>
  is(node).commitIndex < index && isShortFormOf(is(node).log.at(index).command, command);

const leads = ({ is }: Scene, leader: NodeId) => is(leader).leadership !== null;

const hasLeader = ({ after }: Scene) => after.servers.some(({ node }) => node.leadership !== null);

const hasSame = (scene: Scene, leader: NodeId, stored: Stored) => {
  const { log } = scene.is(leader);
  return stored.index <= log.length && log.at(stored.index).term === termOf(scene, stored);
};

/** Claims about an entry that a node does not know to be committed. */
export const uncommittedEntryClaims: readonly Claim[] = [
  claim('uncommitted', (scene, entry) => isStored(scene, entry) && !isCommitted(scene, entry)),
  claim(
    'withheld',
    (scene, entry) =>
      isStored(scene, entry) &&
      !isCommitted(scene, entry) &&
      countKnownCopies(scene, entry.leader, entry.index) >= majorityOf(scene.after.servers.length),
  ),
  claim('unaware', (scene, entry) => isStored(scene, entry) && isCommitted(scene, entry)),
  claim(
    'leader-tells',
    (scene, entry) =>
      leads(scene, entry.leader) &&
      hasSame(scene, entry.leader, entry) &&
      scene.is(entry.leader).commitIndex >= entry.index,
  ),
  claim('nobody-tells', (scene, entry) => !hasLeader(scene) && isCommitted(scene, entry)),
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
    'must-be-on',
    ({ after }, { needed, nodes }) =>
      nodes === after.servers.length && needed === majorityOf(nodes),
  ),
  claim('own-copy', (scene, { leader, index }) => countKnownCopies(scene, leader, index) === 1),
  claim(
    'copies',
    (scene, { leader, index, copies, needed }) =>
      countKnownCopies(scene, leader, index) === copies && copies < needed,
  ),
  claim(
    'committed-before',
    (scene, entry) => isCommitted(scene, entry) && leads(scene, entry.leader),
  ),
  claim(
    'from-earlier-term',
    (scene, entry) =>
      termOf(scene, entry) === entry.entryTerm &&
      scene.is(entry.leader).currentTerm === entry.term &&
      entry.entryTerm < entry.term,
  ),
];

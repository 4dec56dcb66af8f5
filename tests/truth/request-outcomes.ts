import type { NodeId } from '../../src/core/raft/node.js';
import type { OutcomePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { canCommit, entriesOf, leads } from './outcomes.js';
import { configurationIn, majorityOf } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<OutcomePhrase>();

/** A server's last entry, even if a snapshot has replaced it. */
const lastEntryOf = ({ is, history }: Scene, id: NodeId) =>
  [...history.logsOf(id), is(id).log]
    .flatMap(entriesOf)
    .findLast(({ index }) => index === is(id).log.length);

const hasCommittedAll = ({ is }: Scene, id: NodeId) => is(id).commitIndex === is(id).log.length;

const isLoggedRead = (scene: Scene, { node, key }: { node: NodeId; key: string }) =>
  hasCommittedAll(scene, node) && lastEntryOf(scene, node)?.command === `GET ${key}`;

const isCutOff = (scene: Scene, { leader }: { readonly leader: NodeId }) =>
  leads(scene, leader) && !canCommit(scene, leader);

/** Claims about the result of a write, a read or a change of members. */
export const requestOutcomeClaims: readonly Claim[] = [
  ...(['write-committed', 'writes-committed'] as const).map((text) =>
    claim(
      text,
      (scene, { leader, command }) =>
        hasCommittedAll(scene, leader) &&
        isShortFormOf(lastEntryOf(scene, leader)?.command ?? '', command),
    ),
  ),
  claim(
    'write-is-safe',
    ({ is, history, after }, { leader }) =>
      history.commitment.has(is(leader).log.length, is(leader).currentTerm) &&
      after.preset !== 'memory-only' &&
      Object.keys({ ...after.edits, ...after.oddities.mistakes }).length === 0,
  ),
  claim(
    'write-blocked',
    (scene, { leader, command }) =>
      !hasCommittedAll(scene, leader) &&
      isShortFormOf(lastEntryOf(scene, leader)?.command ?? '', command),
  ),
  claim('read-blocked', isCutOff),
  claim('majority-out-of-reach', isCutOff),
  claim('read-answered', (scene, read) => {
    const { node, command } = scene.history.changes.lastRead ?? {};
    return isLoggedRead(scene, read) || (node === read.node && command === `GET ${read.key}`);
  }),
  claim('read-was-logged', isLoggedRead),
  claim('read-was-confirmed', ({ history }) => history.changes.lastRead?.kind === 'read-confirmed'),
  claim('read-had-lease', ({ history }) => history.changes.lastRead?.kind === 'read-by-lease'),
  claim('read-was-local', ({ history }) => history.changes.lastRead?.kind === 'read-locally'),
  claim(
    'change-committed',
    (scene, { leader, voters }) =>
      hasCommittedAll(scene, leader) &&
      JSON.stringify(configurationIn(scene.is(leader)).voters) === JSON.stringify([voters]),
  ),
  claim(
    'majority-is-now',
    ({ is }, { leader, needed, count }) =>
      configurationIn(is(leader)).voters[0]?.length === count && needed === majorityOf(count),
  ),
  claim(
    'learners-only-copy',
    ({ is }, { leader, learners }) =>
      String(configurationIn(is(leader)).learners) === String(learners),
  ),
];

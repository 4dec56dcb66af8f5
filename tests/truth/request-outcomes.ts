import type { NodeId } from '../../src/core/raft/node.js';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { isShortFormOf } from './events/replication.js';
import { canCommit, entriesOf, leads, losesReplies, sendsToMajority } from './outcomes.js';
import { configurationIn, majorityOf } from './paper-rules.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

/** A server's last entry, even if a snapshot has replaced it. */
const lastEntryOf = ({ is, history }: Scene, id: NodeId) =>
  [...history.logsOf(id), is(id).log]
    .flatMap(entriesOf)
    .findLast(({ index }) => index === is(id).log.length);

const hasCommittedAll = ({ is }: Scene, id: NodeId) => is(id).commitIndex === is(id).log.length;

const hasDropped = ({ history }: Scene) =>
  history.changes.commands.some(
    ({ after: { event } }) => event.kind === 'command' && event.command.do === 'drop',
  );

/** True if a read is the last entry that a server has committed. A later request may follow it. */
function isLoggedRead(scene: Scene, { node, key }: { node: NodeId; key: string }): boolean {
  const { log, commitIndex } = scene.is(node);
  return [...scene.history.logsOf(node), log]
    .flatMap(entriesOf)
    .some(({ index, command }) => index <= commitIndex && command === `GET ${key}`);
}

const unquoted = (text: string): string => text.replace(/^“(.*)”$/, '$1');

const wasReturned = ({ history }: Scene, key: string, value: string | null): boolean =>
  history.changes.answers.some(
    ({ command, answer }) =>
      command === `GET ${unquoted(key)}` && 'result' in answer && answer.result === value,
  );

/** True if a server holds a read with this command, in its log or among the reads that wait for ReadIndex. */
const isHeldRead = ({ is }: Scene, id: NodeId, short: string): boolean =>
  [...is(id).log, ...(is(id).leadership?.beyond?.reads ?? [])].some(
    ({ command }) => command.startsWith('GET ') && isShortFormOf(command, short),
  );

const wasServed =
  (kind: string) =>
  ({ history }: Scene, { node }: { readonly node: NodeId }): boolean =>
    history.changes.lastRead?.kind === kind && history.changes.lastRead.node === node;

const isCutOff = (scene: Scene, { leader }: { readonly leader: NodeId }) =>
  leads(scene, leader) && !canCommit(scene, leader);

/** Claims about the result of a write, a read or a change of members. */
export const requestOutcomeClaims: readonly Claim[] = [
  ...(['write-committed', 'writes-committed'] as const).map((text) =>
    claim(
      text,
      (scene, { leader, command, index, term }) =>
        scene.isMarked(index, term) &&
        [...scene.history.logsOf(leader), scene.is(leader).log]
          .flatMap(entriesOf)
          .some(
            (one) =>
              one.index === index && one.term === term && isShortFormOf(one.command, command),
          ),
    ),
  ),
  claim(
    'outlasts-drop',
    (scene, { index, term }) => scene.isMarked(index, term) && hasDropped(scene),
  ),
  claim(
    'heartbeats-go-on',
    (scene, { leader }) => scene.is(leader).leadership !== null && hasDropped(scene),
  ),
  claim(
    'had-to-step-down',
    ({ history, is }, { node }) =>
      history.changes.has('saw a higher term', node) && is(node).leadership === null,
  ),
  claim(
    'write-is-safe',
    ({ history, after }, { leader, index, term }) =>
      history.commitment.has(index, term) &&
      history.leadersOf(term).includes(leader) &&
      after.preset !== 'memory-only' &&
      Object.keys({ ...after.edits, ...after.oddities.mistakes }).length === 0,
  ),
  claim(
    'write-blocked',
    (scene, { leader, command }) =>
      !hasCommittedAll(scene, leader) &&
      isShortFormOf(lastEntryOf(scene, leader)?.command ?? '', command),
  ),
  claim(
    'read-blocked',
    (scene, read) => isCutOff(scene, read) && isHeldRead(scene, read.leader, read.command),
  ),
  claim(
    'majority-out-of-reach',
    (scene, { leader }) => leads(scene, leader) && !sendsToMajority(scene, leader),
  ),
  claim(
    'replies-are-lost',
    (scene, { leader }) => leads(scene, leader) && losesReplies(scene, leader),
  ),
  claim('read-answered', (scene, read) => {
    const { node, command } = scene.history.changes.lastRead ?? {};
    const isServed =
      isLoggedRead(scene, read) || (node === read.node && command === `GET ${read.key}`);
    return isServed && isShortFormOf(`GET ${read.key}`, read.command);
  }),
  claim('read-returned', (scene, { key, value }) => wasReturned(scene, key, unquoted(value))),
  claim('read-returned-nothing', (scene, { key }) => wasReturned(scene, key, null)),
  claim('read-was-logged', (scene, { node }) =>
    [...scene.history.logsOf(node), scene.is(node).log]
      .flatMap(entriesOf)
      .some(
        ({ command, index, term }) => command.startsWith('GET ') && scene.isMarked(index, term),
      ),
  ),
  claim('read-was-confirmed', wasServed('read-confirmed')),
  claim('read-had-lease', wasServed('read-by-lease')),
  claim('read-was-local', wasServed('read-locally')),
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

import { isDeepStrictEqual } from 'node:util';
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';
import type { Claim } from './claims.js';
import { canCatchUp } from './openings.js';
import {
  allEntries,
  entriesOf,
  hasEntry,
  hasWholeLog,
  leads,
  losesReplies,
  sendsToMajority,
  idsIn,
} from './outcomes.js';
import { createPhraseClaimer } from './phrase-claims.js';
import type { Scene } from './scene.js';

const claim = createPhraseClaimer<HeadlinePhrase>();

type Deletions = Pick<
  Extract<HeadlinePhrase, { text: 'deleted-entry' }>['values'],
  'servers' | 'index' | 'fromTerm' | 'count' | 'deletions'
>;

/** One of the server's logs had the entries, and the next one did not. */
function hasDeleted(
  { history, is }: Scene,
  node: string,
  index: number,
  term: number,
  count: number,
) {
  const logs = [...history.logsOf(node), is(node).log];
  return logs.some((log, i) => {
    const next = logs[i + 1];
    const had = log.has(index) && log.at(index).term === term && log.length >= index + count - 1;
    return had && next !== undefined && next !== log;
  });
}

const haveDeletedSame = (scene: Scene, { servers, index, fromTerm, count }: Deletions) =>
  servers.every((node) => hasDeleted(scene, node, index, fromTerm, count));

const haveEachDeleted = (scene: Scene, { servers, deletions }: Deletions) =>
  servers.every((id) =>
    deletions.some(
      ({ node, first, count }) =>
        node === id && hasDeleted(scene, id, first.index, first.term, count),
    ),
  );

const areUncommitted = (scene: Scene, { deletions }: Deletions) =>
  deletions.every(({ first }) => !scene.isCommitted(first.index, first.term));

/** “Lost” is final, so no server that has the entry may be able to win. */
const isLost = (scene: Scene, lost: { index: number; term: number; command: string }) =>
  !scene.isCommitted(lost.index, lost.term) &&
  idsIn(scene).every((id) => !hasEntry(scene, id, lost) || !scene.couldWin(id)) &&
  allEntries(scene).some(
    ({ index, term }) =>
      scene.isMarked(index, term) &&
      (term > lost.term || (index === lost.index && term !== lost.term)),
  );

type Fate = Extract<HeadlinePhrase, { text: 'fate-lost' }>;

const fateClaim = (
  text: `fate-${'committed' | 'safe' | 'waiting' | 'inherited' | 'missing' | 'lost'}`,
  holds: (scene: Scene, write: Fate['values']['writes'][number], leader: string) => boolean,
) =>
  claim(text, (scene, { writes, leader }) =>
    writes.every(
      (write) =>
        holds(scene, write, leader) &&
        allEntries(scene).some(
          (one) =>
            one.index === write.index && one.term === write.term && one.command === write.command,
        ),
    ),
  );

/** Claims about what has followed an action. */
export const shownOutcomeClaims: readonly Claim[] = [
  claim('retry-was-skipped', (scene, { node, index }) => {
    const { history, is } = scene;
    const entries = [...history.logsOf(node), is(node).log].flatMap(entriesOf);
    const retry = entries.findLast((entry) => entry.index === index);
    return allEntries(scene).some(
      (entry) =>
        entry.index < index &&
        entry.session !== undefined &&
        isDeepStrictEqual(entry.session, retry?.session),
    );
  }),
  claim(
    'gave-way',
    (scene, { node }) =>
      !leads(scene, node) && scene.history.changes.has('saw a higher term', node),
  ),
  claim(
    'heard-too-few',
    (scene, { node }) =>
      !leads(scene, node) &&
      scene.after.capabilities.includes('check-quorum') &&
      scene.history.changes.has('gave up at a heartbeat', node),
  ),
  claim(
    'has-stepped-down',
    (scene, { node }) => !leads(scene, node) && scene.history.changes.has('stepped down', node),
  ),
  ...(['entry', 'entries', 'various'] as const).flatMap((entries) => {
    const haveDeleted = entries === 'various' ? haveEachDeleted : haveDeletedSame;
    return [
      claim(`deleted-${entries}`, haveDeleted),
      claim(
        `deleted-uncommitted-${entries}`,
        (scene, values) => haveDeleted(scene, values) && areUncommitted(scene, values),
      ),
    ];
  }),
  // The server then stored an entry from another term at that index.
  claim('conflicted-with-leader', ({ history, is }, { deletions }) =>
    deletions.every(({ node, first: { index, term } }) =>
      [...history.logsOf(node), is(node).log].some(
        (log) => index <= log.start || (log.has(index) && log.at(index).term !== term),
      ),
    ),
  ),
  ...(['write', 'writes'] as const).flatMap((writes) => [
    claim(`older-${writes}-committed`, (scene, { entries }) =>
      entries.every(({ index, term }) => scene.isMarked(index, term)),
    ),
    claim(`older-${writes}-lost`, (scene, { entries }) =>
      entries.every((entry) => isLost(scene, entry)),
    ),
  ]),
  fateClaim('fate-committed', (scene, { index, term }) => scene.isMarked(index, term)),
  fateClaim('fate-lost', isLost),
  fateClaim(
    'fate-safe',
    (scene, write) =>
      scene.isCommitted(write.index, write.term) &&
      !scene.isMarked(write.index, write.term) &&
      idsIn(scene).every((id) => hasEntry(scene, id, write) || !scene.couldWin(id)),
  ),
  fateClaim('fate-waiting', (scene, { index, term }) => !scene.isMarked(index, term)),
  fateClaim(
    'fate-inherited',
    (scene, write, leader) =>
      leads(scene, leader) &&
      hasEntry(scene, leader, write) &&
      !scene.isMarked(write.index, write.term) &&
      scene.is(leader).log.last()!.term < scene.is(leader).currentTerm,
  ),
  fateClaim(
    'fate-missing',
    (scene, write, leader) => leads(scene, leader) && !hasEntry(scene, leader, write),
  ),
  claim('overruled', (scene, { leader, writes }) =>
    writes.every((write) => isLost(scene, write) && !hasEntry(scene, leader, write)),
  ),
  claim(
    'searches-backwards',
    (scene, { node }) =>
      leads(scene, node) &&
      scene.history.changes.has('was rejected', node) &&
      idsIn(scene).some((id) => canCatchUp(scene, id)),
  ),
  claim('campaigns-in-vain', (scene, { node }) => !sendsToMajority(scene, node)),
  claim('keeps-campaigning', (scene, { node }) => scene.is(node).candidacy !== null),
  claim('campaigns-unanswered', (scene, { node }) => losesReplies(scene, node)),
  claim('has-caught-up', (scene, { nodes }) =>
    idsIn(scene).some(
      (id) => leads(scene, id) && nodes.every((node) => hasWholeLog(scene, node, id)),
    ),
  ),
  claim(
    'deleted-to-catch-up',
    (scene, values) => haveDeletedSame(scene, values) && areUncommitted(scene, values),
  ),
  claim(
    'deleted-several-to-catch-up',
    (scene, values) => haveEachDeleted(scene, values) && areUncommitted(scene, values),
  ),
  // General rules, after a step-down.
  claim('new-term-rule', (scene) =>
    scene.history.changes.has('saw a higher term', scene.titleNode),
  ),
  claim('could-not-commit', (scene) =>
    scene.history.changes.has('gave up at a heartbeat', scene.titleNode),
  ),
  claim('removed-leader-rule', (scene) =>
    scene.history.changes.has('stepped down', scene.titleNode),
  ),
];

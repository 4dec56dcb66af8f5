import { enNodeInspector } from '../../src/i18n/en/node-inspector.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import { step } from '../../src/core/raft/step.js';
import { rulesOf, findServer, stepClockAndTimeoutsFor } from '../../src/core/simulation/world.js';
import {
  describePendingRead,
  describeSnapshotStorage,
  describeCapabilityStatus,
} from '../../src/app/features/panels/inspect/describe-capability-status.js';
import { claimSentence, splitSentences, type Claim } from './claims.js';
import { configurationIn, isQuorum, termIn } from './paper-rules.js';
import type { Scene } from './scene.js';

/** The inspector's texts about the capabilities of the acting node. */
export function inspectorTexts({ after, actor, now }: Scene): readonly string[] {
  const node = findServer(after, actor)?.node;
  if (node === undefined || after.capabilities.length === 0) return [];
  return [
    ...Object.values(describeCapabilityStatus(enNodeInspector, after, node, now)).filter(
      (text) => text !== null,
    ),
    ...(node.leadership?.beyond?.reads ?? []).map((read) =>
      describePendingRead(enNodeInspector, read),
    ),
    describeSnapshotStorage(enNodeInspector, after, node),
  ];
}

const actorNode = ({ is, actor }: Scene) => is(actor);

export const hasOwnCommit = ({ log, commitIndex, currentTerm }: RaftNode): boolean =>
  commitIndex > 0 && termIn(log, Math.min(commitIndex, log.length)) === currentTerm;

function heardWithin(scene: Scene, ms: number): readonly string[] {
  const heard = Object.entries(actorNode(scene).leadership?.beyond?.heardAt ?? {});
  return [scene.actor, ...heard.filter(([, at]) => scene.now - at <= ms).map(([id]) => id)];
}

/** The rest of the lease in ms that a read would find now. */
function leaseOf({ after, is, actor, now }: Scene): number {
  const at = stepClockAndTimeoutsFor(
    after.seed,
    after.settings,
    0,
    now,
    after.oddities.clocks[actor] ?? 1,
  );
  const read = { kind: 'read', call: 0, command: 'GET x', by: 'lease' } as const;
  const { facts } = step(is(actor), read, at, rulesOf(after, actor));
  return Math.ceil(facts.find((fact) => fact.kind === 'read-by-lease')?.left ?? 0);
}

const keepsSnapshot = (scene: Scene) =>
  rulesOf(scene.after, scene.actor).stateAfterCrash(actorNode(scene)).log.snapshot !== null;

const { preVote, transfer, contact, noOp, reads, snapshot, persistentMemory } = enNodeInspector;

/** A sentence of a text, with these placeholders for the sample values S8, S9 and 7. */
const pattern = <Placeholders extends string>(
  _placeholders: Placeholders,
  text: string,
  sentence = 0,
) =>
  (splitSentences(text)[sentence] ?? '')
    .replace('S8, S9', '{nodes}')
    .replace('S9', '{node}')
    .replaceAll('7', '{number}') as Placeholders;

export const inspectorClaims: readonly Claim[] = [
  claimSentence(
    pattern('{number}{number}', preVote.asks(7, 7)),
    (scene, preVoteTerm, term) =>
      actorNode(scene).candidacy?.term === preVoteTerm &&
      actorNode(scene).currentTerm === term &&
      term < preVoteTerm,
  ),
  claimSentence(
    pattern('{node}', transfer.to('S9', 7)),
    (scene, to) => actorNode(scene).leadership?.beyond?.transfer?.to === to,
  ),
  claimSentence(
    pattern('{number}', transfer.to('S9', 7), 1),
    (scene, ms) =>
      ms ===
      Math.max(
        0,
        Math.ceil((actorNode(scene).leadership?.beyond?.transfer?.until ?? NaN) - scene.now),
      ),
  ),
  claimSentence(
    pattern('{nodes}{number}', contact.heard(['S8', 'S9'], 7)),
    (scene, ids, ms) =>
      // A buggy node uses its own idea of a majority.
      (isQuorum(configurationIn(actorNode(scene)), ids) ||
        scene.actor in scene.after.oddities.mistakes) &&
      ids.every((id) => heardWithin(scene, ms).includes(id)),
  ),
  claimSentence(
    contact.never,
    (scene) => !isQuorum(configurationIn(actorNode(scene)), heardWithin(scene, Infinity)),
  ),
  claimSentence(pattern('{number}', contact.lease(7)), (scene, ms) => leaseOf(scene) === ms),
  claimSentence(contact.lease(0), (scene) => leaseOf(scene) === 0),
  claimSentence(
    contact.leaseGivenUp,
    (scene) => leaseOf(scene) === 0 && actorNode(scene).leadership?.beyond?.hasYielded === true,
  ),
  claimSentence(
    pattern('{number}', noOp.open(7)),
    (scene, index) => actorNode(scene).commitIndex === index,
  ),
  claimSentence(pattern('', noOp.open(7), 1), (scene) => !hasOwnCommit(actorNode(scene))),
  claimSentence(
    pattern('{number}', noOp.done(7)),
    (scene, index) => actorNode(scene).commitIndex === index && hasOwnCommit(actorNode(scene)),
  ),
  claimSentence(reads.unknown, (scene) => !hasOwnCommit(actorNode(scene))),
  claimSentence('readIndex {number}', (scene, index) => index <= actorNode(scene).commitIndex),
  claimSentence(snapshot.none, (scene) => actorNode(scene).log.start === 0),
  claimSentence(snapshot.note, keepsSnapshot),
  claimSentence(persistentMemory, (scene) => !keepsSnapshot(scene)),
];

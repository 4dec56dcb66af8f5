import { enInspector } from '../../src/i18n/en/inspector.js';
import type { RaftNode } from '../../src/core/raft/node.js';
import { step } from '../../src/core/raft/step.js';
import { rulesOf, serverOf, timing } from '../../src/core/simulation/world.js';
import { readNote, snapshotNote, workOf } from '../../src/app/features/inspector/beyond-texts.js';
import { claim, sentencesOf, type Claim } from './claims.js';
import { configurationIn, isQuorum, termIn } from './paper.js';
import type { Scene } from './scene.js';

/** The inspector's texts about the capabilities of the acting node. */
export function inspected({ after, actor, now }: Scene): readonly string[] {
  const node = serverOf(after, actor)?.node;
  if (node === undefined || after.capabilities.length === 0) return [];
  return [
    ...Object.values(workOf(enInspector, after, node, now)).filter((text) => text !== null),
    ...(node.leadership?.beyond?.reads ?? []).map((read) => readNote(enInspector, read)),
    snapshotNote(enInspector, after, node),
  ];
}

const own = ({ is, actor }: Scene) => is(actor);

export const hasOwnCommit = ({ log, commitIndex, currentTerm }: RaftNode): boolean =>
  commitIndex > 0 && termIn(log, Math.min(commitIndex, log.length)) === currentTerm;

function heardWithin(scene: Scene, ms: number): readonly string[] {
  const heard = Object.entries(own(scene).leadership?.beyond?.heardAt ?? {});
  return [scene.actor, ...heard.filter(([, at]) => scene.now - at <= ms).map(([id]) => id)];
}

/** The rest of the lease in ms that a read would find now. */
function leaseOf({ after, is, actor, now }: Scene): number {
  const at = timing(after.seed, after.settings, 0, now, after.oddities.clocks[actor] ?? 1);
  const read = { kind: 'read', call: 0, command: 'GET x', by: 'lease' } as const;
  const { facts } = step(is(actor), read, at, rulesOf(after, actor));
  return Math.ceil(facts.find((fact) => fact.kind === 'read-by-lease')?.left ?? 0);
}

const keepsSnapshot = (scene: Scene) =>
  rulesOf(scene.after, scene.actor).stateAfterCrash(own(scene)).log.snapshot !== null;

const { preVote, transfer, contact, noOp, reads, snapshot, persistentMemory } = enInspector;

/** A sentence of a text, with these placeholders for the sample values S8, S9 and 7. */
const pattern = <Places extends string>(_places: Places, text: string, sentence = 0) =>
  (sentencesOf(text)[sentence] ?? '')
    .replace('S8, S9', '{nodes}')
    .replace('S9', '{node}')
    .replaceAll('7', '{number}') as Places;

export const inspector: readonly Claim[] = [
  claim(
    pattern('{number}{number}', preVote.asks(7, 7)),
    (scene, asked, term) =>
      own(scene).candidacy?.term === asked && own(scene).currentTerm === term && term < asked,
  ),
  claim(
    pattern('{node}', transfer.to('S9', 7)),
    (scene, to) => own(scene).leadership?.beyond?.transfer?.to === to,
  ),
  claim(
    pattern('{number}', transfer.to('S9', 7), 1),
    (scene, ms) =>
      ms ===
      Math.max(0, Math.ceil((own(scene).leadership?.beyond?.transfer?.until ?? NaN) - scene.now)),
  ),
  claim(
    pattern('{nodes}{number}', contact.heard(['S8', 'S9'], 7)),
    (scene, ids, ms) =>
      // A buggy node uses its own idea of a majority.
      (isQuorum(configurationIn(own(scene)), ids) ||
        scene.actor in scene.after.oddities.mistakes) &&
      ids.every((id) => heardWithin(scene, ms).includes(id)),
  ),
  claim(
    contact.never,
    (scene) => !isQuorum(configurationIn(own(scene)), heardWithin(scene, Infinity)),
  ),
  claim(pattern('{number}', contact.lease(7)), (scene, ms) => leaseOf(scene) === ms),
  claim(contact.lease(0), (scene) => leaseOf(scene) === 0),
  claim(pattern('{number}', noOp.open(7)), (scene, index) => own(scene).commitIndex === index),
  claim(pattern('', noOp.open(7), 1), (scene) => !hasOwnCommit(own(scene))),
  claim(
    pattern('{number}', noOp.done(7)),
    (scene, index) => own(scene).commitIndex === index && hasOwnCommit(own(scene)),
  ),
  claim(reads.unknown, (scene) => !hasOwnCommit(own(scene))),
  claim('readIndex {number}', (scene, index) => index <= own(scene).commitIndex),
  claim(snapshot.none, (scene) => own(scene).log.start === 0),
  claim(snapshot.note, keepsSnapshot),
  claim(persistentMemory, (scene) => !keepsSnapshot(scene)),
];

import { NO_OP_COMMAND } from '../../../src/core/raft/leader.js';
import { replayEvent, withoutEdits } from '../../../src/core/simulation/replay-event.js';
import type { Claim } from '../claims.js';
import { claim } from '../phrase-claims.js';
import { Scene } from '../scene.js';

const nodeOf = (scene: Scene) => scene.was(scene.titleNode);
const requestOf = (scene: Scene) => scene.received('/append_entries', 'request')?.request;

/** The error with which the server went down in this event. The list that holds the entries writes most of these. */
const errorOf = ({ titleNode, processWas, processIs }: Scene) =>
  processWas(titleNode).status === 'down' ? null : processIs(titleNode).panic;

function failedToRead(scene: Scene, index: number, last = nodeOf(scene).log.length): boolean {
  const { start } = nodeOf(scene).log;
  return errorOf(scene) === `no position ${index - start} in a sequence of ${last - start}`;
}

/** The same event in correct Raft. */
const unedited = ({ before, after, history }: Scene) =>
  new Scene(before, replayEvent(withoutEdits(before), after), history);

const survivesUnedited = (scene: Scene) =>
  unedited(scene).processIs(scene.titleNode).status === 'up';

/** True if the event does not end in the same error once these lines are replaced. */
function isCuredBy(scene: Scene, edits: Scene['before']['edits']): boolean {
  const { before, after, titleNode } = scene;
  const { servers } = replayEvent({ ...before, edits: { ...before.edits, ...edits } }, after);
  return servers.find(({ id }) => id === titleNode)?.panic !== errorOf(scene);
}

/** Claims about a server that an edited rule crashes. */
export const panicClaims: readonly Claim[] = [
  claim(
    'panics-on-empty-log',
    (scene, { index }) => nodeOf(scene).log.length === 0 && failedToRead(scene, index),
  ),
  claim(
    'panics-past-end',
    (scene, { index, lastLogIndex }) =>
      nodeOf(scene).log.length === lastLogIndex &&
      index > lastLogIndex &&
      failedToRead(scene, index),
  ),
  claim(
    'panics-past-new-end',
    (scene, { index, lastLogIndex }) =>
      index > lastLogIndex && failedToRead(scene, index, lastLogIndex),
  ),
  claim(
    'panics-in-snapshot',
    (scene, { index, lastLogIndex }) =>
      index >= 1 && index <= nodeOf(scene).log.start && failedToRead(scene, index, lastLogIndex),
  ),
  claim(
    'panics-on-bad-index',
    (scene, { index }) => errorOf(scene) !== null && !/^[1-9]\d*$/.test(`${index}`),
  ),
  claim('panics-outside-request', (scene, { index }) => {
    const { entries, prevLogIndex } = requestOf(scene)!;
    return errorOf(scene) !== null && entries.every((_, i) => prevLogIndex + 1 + i !== index);
  }),
  claim(
    'panics-on-no-op',
    (scene, { node, index }) =>
      errorOf(scene) !== null && unedited(scene).is(node).log.at(index).command === NO_OP_COMMAND,
  ),

  claim(
    'was-checking-request',
    (scene, { leader, prevLogIndex }) =>
      scene.input?.from === leader &&
      requestOf(scene)?.prevLogIndex === prevLogIndex &&
      isCuredBy(scene, { 'log-matches': 'false' }),
  ),
  claim('was-finding-conflicts', (scene) => isCuredBy(scene, { conflict: 'false' })),
  claim('was-committing', (scene) => isCuredBy(scene, { commit: 'false' })),
  claim(
    'was-applying',
    (scene, { index, commitIndex }) =>
      nodeOf(scene).lastApplied < index &&
      index <= commitIndex &&
      isCuredBy(scene, { commit: 'false', 'follower-commit': 'commitIndex' }),
  ),
  claim(
    'was-sending',
    (scene, { follower, nextIndex, index }) =>
      nodeOf(scene).leadership?.nextIndex[follower] === nextIndex &&
      index === nextIndex - 1 &&
      !isCuredBy(scene, { commit: 'false' }),
  ),

  claim(
    'raft-checks-length',
    (scene) => requestOf(scene)!.prevLogIndex > nodeOf(scene).log.length && survivesUnedited(scene),
  ),
  claim('raft-checks-previous', survivesUnedited),
  claim('raft-compares-shared', survivesUnedited),
  claim('raft-skips-no-op', survivesUnedited),
  claim('raft-bounds-commit', (scene) => {
    const { commitIndex, log } = unedited(scene).is(scene.titleNode);
    // An earlier faulty step can have left commitIndex too high already.
    return commitIndex <= Math.max(log.length, nodeOf(scene).commitIndex);
  }),
  claim('raft-commits-own', (scene) => {
    const { leadership, log } = nodeOf(scene);
    return (
      survivesUnedited(scene) ||
      Object.values(leadership!.matchIndex).some((match) => match > log.length)
    );
  }),
  claim('raft-bounds-next', (scene) => {
    const { leadership, log } = nodeOf(scene);
    return Object.values(leadership!.nextIndex).some((next) => next > log.length + 1);
  }),
];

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
    'raft-checks-length',
    (scene, { prevLogIndex }) =>
      requestOf(scene)!.prevLogIndex === prevLogIndex &&
      prevLogIndex > nodeOf(scene).log.length &&
      survivesUnedited(scene),
  ),
  claim(
    'raft-checks-previous',
    (scene, { prevLogIndex }) =>
      requestOf(scene)!.prevLogIndex === prevLogIndex && survivesUnedited(scene),
  ),
  claim(
    'raft-compares-shared',
    (scene) => requestOf(scene) !== undefined && survivesUnedited(scene),
  ),
  claim('raft-skips-no-op', survivesUnedited),
  claim('raft-bounds-commit', (scene, values) => {
    const { commitIndex, log } = unedited(scene).is(scene.titleNode);
    // An earlier faulty step can have left commitIndex too high already.
    return (
      values.index <= values.commitIndex &&
      commitIndex <= Math.max(log.length, nodeOf(scene).commitIndex)
    );
  }),
  claim('raft-commits-own', (scene) => {
    const { leadership, log } = nodeOf(scene);
    return (
      survivesUnedited(scene) ||
      Object.values(leadership!.matchIndex).some((match) => match > log.length)
    );
  }),
  claim('raft-bounds-next', (scene, { nextIndex }) => {
    const { leadership, log } = nodeOf(scene);
    return (
      nextIndex > log.length + 1 &&
      Object.values(leadership!.nextIndex).some((next) => next > log.length + 1)
    );
  }),
];

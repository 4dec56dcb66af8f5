import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import type { Stall } from '../../../src/teaching/model-check/confirm-stall.js';
import {
  verdictOf,
  type ModelCheckResult,
} from '../../../src/teaching/model-check/find-counterexample.js';

type Answer = Exclude<ReturnType<typeof verdictOf>, 'stall'> | Stall['kind'];

export const answerOf = (result: ModelCheckResult): string =>
  result.stall?.kind ?? verdictOf(result);

const commitIf = (term: string) => ({ commit: `count(matchIndex[i] ≥ N) ≥ majority and ${term}` });

/** Edits of the kind that exams ask about, with the right answer and the size of the cluster on the screen. */
export const EXAM_EDITS: readonly (readonly [edits: LineEdits, answer: Answer, size: number])[] = [
  [{ 'up-to-date': '(lastLogTerm, lastLogIndex) > (myLastTerm, myLastIndex)' }, 'no-leader', 3],
  [commitIf('log[N].term ≥ currentTerm - 1'), 'nothing-found', 3],
  [commitIf('log[N].term ≥ currentTerm - 2'), 'unsafe', 3],
  [{ 'disk-log': 'commitIndex' }, 'unsafe', 3],
  [{ 'match-index': 'lastLogIndex' }, 'unsafe', 3],
  [{ 'newer-request': 'term ≥ currentTerm' }, 'unsafe', 3],
  [{ 'vote-after-yielding': 'null' }, 'nothing-found', 3],
  [{ 'next-index': '1' }, 'nothing-found', 3],
  [{ 'up-to-date': 'lastLogTerm ≥ myLastTerm and lastLogIndex ≥ myLastIndex' }, 'no-leader', 3],
  [{ 'vote-reply': 'requestTerm < currentTerm' }, 'unsafe', 3],
  [{ majority: '3' }, 'unsafe', 7],
  [{ commit: 'count(matchIndex[i] ≥ N) ≥ n and log[N].term = currentTerm' }, 'no-commit', 3],
  [{ 'log-matches': 'log[prevLogIndex].term = prevLogTerm' }, 'crash', 3],
];

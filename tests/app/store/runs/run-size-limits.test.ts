// @module-tag slow
import { expect, it } from 'vitest';
import { RUN_FILE_LIMITS } from '../../../../src/core/history/run-file-limits.js';
import { findReopenProblems, formatRunFile } from '../../../../src/formats/run-file.js';
import { toRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

it('A run with too many branches to reopen is detected before it is saved', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  /** Acts in the past, which starts a branch each time. */
  const addBranches = (count: number) => {
    for (let i = 0; i < count; i++) {
      raftarium.dispatch({ do: 'cut', from: 'S1', to: 'S2', both: true });
      raftarium.stepBackEvent();
    }
    return findReopenProblems(formatRunFile(toRunDocument(raftarium)));
  };
  raftarium.stepEvent();
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.stepBackEvent();
  expect(addBranches(RUN_FILE_LIMITS.branches - 1)).toEqual([]);
  expect(addBranches(1)).toMatchObject([
    { kind: 'outgrown' },
    { kind: 'too-many', of: 'items', count: RUN_FILE_LIMITS.branches + 1 },
  ]);
});

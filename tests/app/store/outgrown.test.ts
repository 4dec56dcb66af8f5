import { expect, it } from 'vitest';
import { bounds } from '../../../src/core/history/run-schema.js';
import { outgrown, toFile } from '../../../src/formats/run-file.js';
import { documentOf } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { preferences } from '../../support/preferences.js';

it('A run with too many branches to reopen is detected before it is saved', () => {
  const raftarium = createRaftarium({ seed: 1 }, preferences);
  /** Acts in the past, which starts a branch each time. */
  const branches = (count: number) => {
    for (let i = 0; i < count; i++) {
      raftarium.dispatch({ do: 'cut', from: 'S1', to: 'S2', both: true });
      raftarium.stepBack();
    }
    return outgrown(toFile(documentOf(raftarium)));
  };
  raftarium.step();
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.stepBack();
  expect(branches(bounds.branches - 1)).toEqual([]);
  expect(branches(1)).toMatchObject([
    { kind: 'outgrown' },
    { kind: 'too-many', of: 'items', count: bounds.branches + 1 },
  ]);
});

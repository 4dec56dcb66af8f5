import { expect, it } from 'vitest';
import { panelTabFromStored } from '../../../../src/app/navigation/stored-detour.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

it('The user’s tab returns when the inspected server is deselected', () => {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  raftarium.selectTab('votes');
  raftarium.inspect({ kind: 'node', id: 'S1' });
  raftarium.inspect({ kind: 'node', id: 'S2' });
  expect(raftarium.store.getState().tab).toBe('inspect');
  raftarium.select(null);
  expect(raftarium.store.getState().tab).toBe('votes');
});

it('A tab name stored by an earlier release maps to a current tab', () => {
  const names = ['log', 'subject', 'tool', 'events', 'state', 'causes', 'votes', 'code'];
  expect(names.map(panelTabFromStored).join(' ')).toBe(
    'story story story story inspect inspect votes rules',
  );
});

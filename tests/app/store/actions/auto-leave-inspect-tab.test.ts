import { expect, it } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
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

/** Returns a paused run in which the user has chosen Votes, and a write is on its way to the followers. */
function pageWithVotes(): Raftarium {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  page.seekBy(260);
  page.sendClientRequest('SET x = 1');
  page.selectTab('votes');
  return page;
}

it.each<[SimulationCommand, string]>([
  [{ do: 'kill', node: 'S3' }, 'votes'],
  [{ do: 'kill', node: 'S1' }, 'votes'],
  [{ do: 'set-timer', node: 'S1', ms: 50 }, 'inspect'],
])('After a click on a server and the command %j, the tab is %s', (command, tab) => {
  const page = pageWithVotes();
  page.inspect({ kind: 'node', id: 'S1' });
  page.dispatch(command);
  expect(page.store.getState().tab).toBe(tab);
});

it.each<[string, (page: Raftarium, frame: number) => void]>([
  ['steps on', (page) => page.stepOver(1)],
  [
    'plays on',
    (page, frame) => {
      page.play();
      page.tick(2000, frame * 2000);
    },
  ],
])('The user’s tab returns once the run %s past the clicked message', (_, advance) => {
  const page = pageWithVotes();
  const exchange = page.playhead().moment.world.exchanges.at(-1)!;
  page.inspect({ kind: 'message', exchange, hasEnded: false });
  const tabs = [1, 2, 3, 4, 5].map((frame) => {
    const { tab } = page.store.getState();
    advance(page, frame);
    return tab;
  });
  expect([tabs[0], page.store.getState().tab]).toEqual(['inspect', 'votes']);
});

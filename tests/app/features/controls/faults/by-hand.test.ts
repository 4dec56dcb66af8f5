import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deliverMessages } from '../../../../../src/app/features/controls/faults/deliver-messages.js';
import {
  startManualMode,
  startPartitionTool,
} from '../../../../../src/app/features/controls/faults/fault-tools.js';
import { listOrderedChoices } from '../../../../../src/teaching/explain/ordered-choices.js';
import { startAddServerDraft } from '../../../../../src/app/features/controls/members/draft-actions.js';
import { toggleNodeView } from '../../../../../src/app/features/panels/server-knowledge/toggle-node-view.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { arbitraryMixedScript, playMixedScript } from '../../../../support/mixed-runs.js';

const startElection = () => playMixedScript({ seed: 1, nodes: 5, moves: [] });
const worldOf = (page: Raftarium) => page.playhead().moment.world;
const choicesOf = (page: Raftarium) => listOrderedChoices(worldOf(page));
const routesOf = (page: Raftarium) =>
  choicesOf(page).messages.map(({ phase, to }) => `${phase} ${to}`);
const deliverAll = (page: Raftarium) => deliverMessages(page, choicesOf(page).messages);

it('Deliver all elects a candidate in two actions, and Undo takes back one of them', () => {
  const page = startElection();
  deliverAll(page);
  deliverAll(page);
  expect(findLeader(worldOf(page))?.id).toBe('S1');
  page.undo();
  expect(routesOf(page)).toEqual(['reply S2', 'reply S3', 'reply S4', 'reply S5']);
});

it('A request to a crashed server leaves nothing to deliver', () => {
  const page = startElection();
  page.dispatch({ do: 'kill', node: 'S3' });
  deliverAll(page);
  expect(routesOf(page)).toEqual(['reply S2', 'reply S4', 'reply S5']);
});

it(
  'New messages join the end of the list, and timers are listed by server',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(arbitraryMixedScript, fc.nat(), (script, n) => {
        const page = playMixedScript(script);
        const { messages, timers } = choicesOf(page);
        const servers = timers.map(({ node }) => node);
        expect(servers).toEqual(servers.toSorted());
        const chosen = messages.filter((_, i) => i === n % messages.length);
        const others = messages.filter((message) => !chosen.includes(message));
        deliverMessages(page, chosen);
        expect(choicesOf(page).messages.slice(0, others.length)).toEqual(others);
      }),
      { numRuns: 100 },
    );
  },
);

it.each<[string, (page: Raftarium) => void]>([
  ['a partition', startPartitionTool],
  ['a membership change', startAddServerDraft],
  ['what a server knows', (page) => toggleNodeView(page, 'S1')],
])('Exit returns from %s to By hand, and then ends it', (_, open) => {
  const page = startElection();
  startManualMode(page);
  open(page);
  page.exit();
  expect(page.store.getState()).toMatchObject({ tool: { name: 'by-hand' }, viewpoint: null });
  page.exit();
  expect(page.store.getState().tool).toBeNull();
});

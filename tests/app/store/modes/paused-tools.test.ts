import { expect, it } from 'vitest';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

const openPage = () => createRaftarium({ seed: 1 }, returningVisitorPreferences);

it('Make leader completes immediately in By hand mode', () => {
  const page = openPage();
  page.setTool({ name: 'by-hand' });
  page.makeLeader('S2');
  const { tool, playing, moment } = page.store.getState();
  expect([tool?.name, playing, findLeader(moment.world)?.id]).toEqual(['by-hand', false, 'S2']);
});

it('Inspect follows the steps again once the selected exchange has ended', () => {
  const page = openPage();
  page.stepOver(1);
  page.select({
    kind: 'message',
    exchange: page.playhead().moment.world.exchanges[0]!,
    hasEnded: false,
  });
  page.selectTab('inspect');
  page.stepOver(1);
  expect(page.store.getState().selection?.kind).toBe('message');
  for (let i = 0; i < 6; i++) page.stepOver(1);
  expect(page.store.getState()).toMatchObject({ selection: null, tab: 'inspect' });
});

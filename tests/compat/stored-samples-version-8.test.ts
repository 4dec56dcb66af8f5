import { expect, it } from 'vitest';
import { readSavedBrowserTab } from '../../src/app/store/runs/saved-browser-tab.js';
import { findLeader } from '../../src/core/simulation/world.js';
import { parseRunFile } from '../../src/formats/run-file.js';
import { write } from '../support/short-runs.js';
import { documentOf, installSamplesOf, openWithoutNotes } from './stored-samples.js';

/* Files and browser storage of release 61d3fd85. Every later release must read them in the same way. */

const readSample = installSamplesOf('61d3fd85');
const open = (text: string) => openWithoutNotes(documentOf(parseRunFile(text, 0)));

it.each([
  ['a file', '14', () => readSample('run-version-8.json')],
  ['a browser tab', '14', () => readSavedBrowserTab()?.run as string],
  ['a file with uneditedReplay', '11', () => readSample('run-unedited-replay.json')],
])(
  'opens the run of version 8 from %s, where the restarted S1 has x = %s',
  { tags: 'slow' },
  (_, x, readText) => {
    const { world } = open(readText()).playhead().moment;
    expect([world.events, world.time, findLeader(world)?.id]).toEqual([156, 1838, 'S2']);
    for (const { node } of world.servers)
      expect(node).toMatchObject({ currentTerm: 1, commitIndex: 14 });
    expect(world.servers.map(({ machine }) => machine)).toEqual([{ x }, { x: '14' }, { x: '14' }]);
  },
);

it('gives a generated run ordinary timers when the user sends a request', () => {
  const page = open(readSample('run-generated.json'));
  const world = () => page.playhead().moment.world;
  expect([world().events, world().settings.electionTimeout]).toEqual([0, [60_000, 60_000]]);
  page.seekBy(110);
  expect(findLeader(world())).toMatchObject({ id: 'S1', node: { currentTerm: 1 } });
  page.dispatch(write(1));
  expect(world().settings.electionTimeout).toEqual([150, 300]);
});

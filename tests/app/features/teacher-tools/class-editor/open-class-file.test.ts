import { expect, it } from 'vitest';
import {
  openPastedText,
  openUserFiles,
} from '../../../../../src/app/features/explore/open-files/open-files.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const RUN = '{ "raftarium": 17, "seed": 5 }';
const open = (text: string) => (page: Raftarium) => openUserFiles(page, [new File([text], 'file')]);

it.each(
  Object.entries({
    'a run’s file': open(RUN),
    'a file of another program': open('{"node":"a"}\n{"node":"b"}'),
    'a pasted run': (page: Raftarium) => openPastedText(page, RUN),
  }),
)('Plan a class refuses %s, and keeps the run behind it', { tags: 'slow' }, async (_, openIn) => {
  const page = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  const run = page.run();
  page.toggleSheet('class');
  expect(await openIn(page)).toBe(false);
  expect(page.store.getState()).toMatchObject({
    sheet: 'class',
    problems: [{ kind: 'not-a-class' }],
  });
  expect(page.run()).toBe(run);
});
